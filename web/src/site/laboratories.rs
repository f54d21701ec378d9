//! The laboratories there are.

use yew::prelude::*;

use super::foot::foot;
use crate::page::{LOAD_PATH, Page, Place};

/// The title of the shuffle laboratory, in English and in Chinese.
pub const SHUFFLE: [&str; 2] = ["The shuffle laboratory", "洗牌实验室"];

/// Its summary.
pub const SHUFFLE_ABOUT: [&str; 2] = [
    "Shuffle up to a billion times, two shuffles side by side on one seed, ours or your own: bias matrix, first position, \
     chi-squared, servers.",
    "洗牌多达十亿次，两种洗法用同一个种子并排比较，可以用现成的，也可以自己写：偏差矩阵、首位分布、卡方检验、服务器负载。",
];

/// The title of the etcd playground, in English and in Chinese.
pub const ETCD: [&str; 2] = ["The etcd playground", "etcd 演练场"];

/// Its summary.
pub const ETCD_ABOUT: [&str; 2] = [
    "A whole etcd cluster with etcdctl, in your browser: follow one write to the disks, kill the leader, cut the power, and see \
     what is left.",
    "浏览器里的一整个 etcd 集群，带 etcdctl：跟着一次写入走到磁盘，杀掉领导者，断电，再看看还剩下什么。",
];

/// Where it is.
pub const ETCD_PATH: &str = "lab/etcd/";

/// The title of the load laboratory, in English and in Chinese.
pub const LOAD: [&str; 2] = ["The load laboratory", "负载实验室"];

/// Its summary.
pub const LOAD_ABOUT: [&str; 2] = [
    "Two services with the same million requests, side by side: who gets a request, how long the slowest wait, and why a short \
     fault can last for ever.",
    "两个服务，同样的一百万个请求，并排比较：请求发给谁，最慢的要等多久，以及一次短暂的故障为什么会没完没了。",
];

/// The name of a laboratory that has a guide.
#[must_use]
pub fn named(id: &str) -> [&'static str; 2] {
    match id {
        "etcd" => ETCD,
        _ => ["Laboratory", "实验室"],
    }
}

/// The list.
pub fn laboratories_page(page: &Page) -> Html {
    let lang = page.lang;
    html! {
        <>
            <main class="terms">
                <h1>{ lang.say("Laboratories", "实验室") }</h1>
                <p class="lead">{ lang.say(
                    "For what takes longer, or leads further, than a lesson. All of it runs in your browser.",
                    "课文里等不起的长实验、走不到的地方，都在这里。全部在你的浏览器里运行。",
                ) }</p>
                <h2><a href={page.link(&Place::Laboratory.path())}>{ lang.of(&SHUFFLE) }</a></h2>
                <p>{ lang.of(&SHUFFLE_ABOUT) }</p>
                <h2><a href={page.link(LOAD_PATH)}>{ lang.of(&LOAD) }</a></h2>
                <p>{ lang.of(&LOAD_ABOUT) }</p>
                <h2><a href={page.link(ETCD_PATH)}>{ lang.of(&ETCD) }</a></h2>
                <p>{ lang.of(&ETCD_ABOUT) }</p>
            </main>
            { foot(page) }
        </>
    }
}
