//! The six core algorithms on the home page: a card each, with a picture from its lessons and one sentence.

use lesson::{Lang, Summary, SummaryEntry, Track, say};
use shell::practice::one_of_each;
use shell::{
    ALGORITHM_NAMES, ALGORITHM_PATHS, CORE_LESSONS, CORE_TRACK, HOUR_TRACK, Page, SYSTEM_LESSON,
    taught_by,
};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::card_picture::CardPicture;
use super::learner::Learner;
use super::tools::{self, Tool};
use super::tracks;
use crate::components::{Icon, ProgressState, Tone, chip};
use crate::page::{RAFT_PATH, card_film_path, card_picture_path, lesson_path};

/// A core algorithm. Each text is in English and in Chinese.
struct Algorithm {
    idea: [&'static str; 2],
    /// The cell of its first lesson that draws its picture.
    #[cfg_attr(
        target_arch = "wasm32",
        expect(dead_code, reason = "only the pre-renderer draws")
    )]
    cell: &'static str,
    /// The path of the laboratory that tests your own version, if there is one.
    laboratory: Option<&'static str>,
}

/// In the order of [`CORE_LESSONS`].
const ALL: [Algorithm; 6] = [
    Algorithm {
        idea: [
            "A write adds a version and overwrites nothing, so you can read the past.",
            "写入只追加新版本，不覆盖旧值，所以你能读到过去。",
        ],
        cell: "past",
        laboratory: None,
    },
    Algorithm {
        idea: [
            "A majority elects at most one leader per term, which copies its log to the others.",
            "多数派在每个任期最多选出一个领导者，再由它把日志复制给其他节点。",
        ],
        cell: "killed",
        laboratory: Some(RAFT_PATH),
    },
    Algorithm {
        idea: [
            "A timestamp, a worker ID and a counter make 64 unique bits, with no coordination per ID.",
            "时间戳、机器 ID 加序列号，拼出唯一的 64 位 ID，生成时无需协调。",
        ],
        cell: "first",
        laboratory: None,
    },
    Algorithm {
        idea: [
            "A timer goes into the slot of its deadline, so adding one takes constant time.",
            "定时器按到期时间放进槽位，所以添加一个只需常数时间。",
        ],
        cell: "wheel",
        laboratory: None,
    },
    Algorithm {
        idea: [
            "Each term lists its documents in order, so an AND query intersects sorted lists.",
            "每个词项按顺序列出它的文档，所以 AND 查询就是对有序列表求交集。",
        ],
        cell: "pick",
        laboratory: None,
    },
    Algorithm {
        idea: [
            "Random swaps favour one server. Fisher–Yates makes every order equally likely.",
            "随意交换会偏向某台服务器；Fisher–Yates 让每种顺序的概率都相等。",
        ],
        cell: "million",
        laboratory: Some("lab/shuffle/"),
    },
];

/// The name of the algorithm with this index. The index after the last stands for all six together.
pub(crate) fn name(index: usize, lang: Lang) -> &'static str {
    match ALGORITHM_NAMES.get(index) {
        Some(name) => lang.of::<&str>(name),
        None => lang.say("All six in one search engine", "六个算法合成的搜索引擎"),
    }
}

/// Its idea, in one sentence.
pub(crate) fn idea(index: usize, lang: Lang) -> &'static str {
    lang.of::<&str>(&ALL[index].idea)
}

/// The tool that tests your own version of it.
pub(super) fn tool(index: usize) -> Option<&'static Tool> {
    let path = ALL[index].laboratory?;
    tools::ALL.iter().find(|tool| tool.path == path)
}

/// Its lessons, in the order of the core track.
pub(super) fn lessons_of(index: usize, curriculum: &Summary) -> Vec<&SummaryEntry> {
    let mut lessons = super::track::route(curriculum, curriculum.track(Some(CORE_TRACK)));
    lessons.retain(|it| taught_by(it.id.as_deref().unwrap_or_default(), curriculum) == Some(index));
    lessons
}

/// The click handler of links that put you on the core track, or of an element that has such links.
pub(super) fn follow_long_track() -> Callback<MouseEvent> {
    Callback::from(|event: MouseEvent| {
        let target = event.target().and_then(|it| it.dyn_into::<Element>().ok());
        if target.is_some_and(|it| matches!(it.closest("a"), Ok(Some(_)))) {
            super::track::choose(Some(CORE_TRACK));
        }
    })
}

/// Their track, which only Lockstep's own site has.
fn track(curriculum: &Summary) -> Option<&Track> {
    curriculum
        .track(Some(HOUR_TRACK))
        .filter(|_| curriculum.course.is_none())
}

/// The lesson and the cell of each card's picture.
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) fn pictures(curriculum: &Summary) -> impl Iterator<Item = (&'static str, &'static str)> {
    let algorithms = track(curriculum).into_iter().flat_map(|_| &ALL);
    algorithms
        .zip(CORE_LESSONS)
        .map(|(algorithm, [first, _])| (first, algorithm.cell))
}

/// The section. `choose` is called with the track's id when you follow a card.
pub(super) fn view(page: &Page, learner: &Learner, choose: &Callback<Option<String>>) -> Html {
    let Some(track) = track(&page.summary) else {
        return html! {};
    };
    let lang = page.lang;
    let follow = tracks::follow(track, choose);
    let states = CORE_LESSONS.map(|[first, _]| {
        learner
            .progress
            .get(first)
            .copied()
            .unwrap_or_default()
            .state()
    });
    let card = |index: usize| {
        let ([first, _], name) = (CORE_LESSONS[index], name(index, lang));
        let mark = match states[index] {
            ProgressState::Done => chip(Tone::Ok, Some(Icon::Check), states[index].words(lang)),
            ProgressState::UnderWay => chip(Tone::Plain, None, states[index].words(lang)),
            ProgressState::NotBegun => Html::default(),
        };
        html! {
            <div class="algorithm">
                <a href={page.link(&lesson_path(first))} onclick={follow.clone()} onauxclick={follow.clone()}>
                    <CardPicture still={page.link(&card_picture_path(first))} film={page.link(&card_film_path(first))} />
                    <h3>{ name }</h3>
                    { mark }
                </a>
                <p>{ idea(index, lang) }</p>
                <p class="algorithm-links">
                    <a href={page.link(ALGORITHM_PATHS[index])}>{ say!(lang, "More on {name}", "{name}：更多内容") }</a>
                </p>
            </div>
        }
    };
    let done = states
        .iter()
        .filter(|it| **it == ProgressState::Done)
        .count();
    html! {
        <section class="six" aria-labelledby="six">
            <h2 id="six">{ lang.say("Start with these six", "从这六个算法开始") }</h2>
            <p>
                if done == states.len() {
                    <b>{ lang.say("You have finished all six. ", "六个都学完了。") }</b>
                    <a href={page.link(&one_of_each().path(&page.summary))}>{ lang.say("Test yourself on one case of each.", "每个算法做一道题，检验一下。") }</a>
                } else {
                    if done > 0 { <b>{ say!(lang, "{done} of 6 done. ", "已完成 {done}/6。") }</b> }
                    { lang.say("Each takes ten minutes, needs no other lesson, and works on a phone.", "每个十分钟，不需要先修课，用手机也能学完。") }
                }
            </p>
            <div>{ for (0..ALL.len()).map(card) }</div>
        </section>
    }
}

/// The section that shows what follows the six.
pub(super) fn next_steps(page: &Page) -> Html {
    let lang = page.lang;
    let card = |lesson: &str, title: &str, about: &str| {
        html! {
            <div class="tool-card">
                <h3><a href={page.link(&lesson_path(lesson))}>{ title }</a></h3>
                <p>{ about }</p>
            </div>
        }
    };
    html! {
        <section class="own-tools" aria-labelledby="after-six">
            <h2 id="after-six">{ lang.say("After the six", "学完之后") }</h2>
            <div>
                { card(SYSTEM_LESSON, lang.say("See all six in a search engine", "看六个算法组成搜索引擎"), lang.say(
                    "Follow an edit from a web page to the search results, and find the part with a bug.",
                    "跟着一次修改从网页走到搜索结果，再找出有 bug 的组件。",
                )) }
                { card(CORE_LESSONS[3][1], lang.say("Write a timing wheel in Go", "用 Go 亲手写一个时间轮"), lang.say(
                    "Your code runs in the browser, and its data is drawn as you step through it. Each of the six has such a lesson.",
                    "你的代码在浏览器里运行，单步执行时会画出它的数据结构。六个算法各有这样一课。",
                )) }
            </div>
        </section>
    }
}
