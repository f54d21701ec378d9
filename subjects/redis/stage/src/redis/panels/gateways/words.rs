//! The phrase above the panel, and its caption.

use redis_world::redis::{Event, seconds};
use yew::Html;

use super::tally::{Tally, first_reply};
use crate::redis::panels::Frame;
use crate::redis::panels::clients::head;

pub(super) fn verdict(frame: &Frame, tally: &Tally) -> Html {
    let (lang, limit, count, counted) = (
        frame.lang,
        tally.limiter.policy.limit,
        tally.admitted.len(),
        tally.counted,
    );
    let is_script = tally.limiter.policy.script.is_some();
    let (class, words) = match tally.pair(frame) {
        [one, other]
            if count > limit
                && !is_script
                && one.is_admitted == Some(true)
                && other.is_admitted == Some(true) =>
        {
            let read = first_reply(one);
            (
                "bad",
                lang.say(
                    format!("Both read {read}, so {count} requests got through"),
                    format!("两个网关都读到 {read}，共放行了 {count} 个"),
                ),
            )
        }
        _ if count > limit && counted < count => (
            "bad",
            lang.say(
                format!("{count} got through, but Redis counts {counted}"),
                format!("放行了 {count} 个，Redis 只记下 {counted} 个"),
            ),
        ),
        _ if count > limit => (
            "bad",
            lang.say(
                format!("{count} got through, over the limit of {limit}"),
                format!("放行了 {count} 个，超过上限 {limit}"),
            ),
        ),
        _ if is_script => (
            "ink",
            lang.say(
                format!("One script at a time: {count} of {limit} admitted"),
                format!("脚本逐个执行：已放行 {count} 个，上限 {limit}"),
            ),
        ),
        _ => (
            "ink",
            lang.say(
                format!("GET, then INCR: {count} of {limit} admitted"),
                format!("先 GET 再 INCR：已放行 {count} 个，上限 {limit}"),
            ),
        ),
    };
    head(frame, class, &words)
}

pub(super) fn caption(frame: &Frame, tally: &Tally) -> String {
    let (lang, policy) = (frame.lang, &tally.limiter.policy);
    let (count, window) = (tally.admitted.len(), seconds(policy.window));
    match (
        frame.beat().map(|it| it.kind),
        tally.requests.last(),
        frame.last.first(),
    ) {
        (Some("read"), Some(last), _) => {
            let read = first_reply(last);
            match tally.pair(frame).len() {
                _ if last.is_admitted == Some(false) => lang.say(
                    format!("The counter reads {read}, so the limit has been reached."),
                    format!("计数器读数是 {read}，已达到上限。"),
                ),
                1 => lang.say(
                    format!("Gateway 1 reads {read} from the counter."),
                    format!("网关 1 从计数器读到 {read}。"),
                ),
                _ => lang.say(
                    format!("Both gateways read {read} before either can increment the counter."),
                    format!("两个网关都读到 {read}，此时还没有网关递增计数器。"),
                ),
            }
        }
        (Some(kind), Some(last), _) if policy.script.is_some() => {
            let gateway = last.gateway;
            let outcome = match kind {
                "admitted" => lang.say("admits the request", "放行了请求"),
                "rejected" => lang.say("rejects the request", "拒绝了请求"),
                _ => lang.say("ends in an error", "以错误结束"),
            };
            lang.say(
                format!("Gateway {gateway}'s script runs alone, and {outcome}."),
                format!("网关 {gateway} 的脚本独占执行，{outcome}。"),
            )
        }
        (Some("admitted"), ..) => lang
            .say(
                "The value was below the limit, so each gateway sends INCR and admits its request.",
                "读到的值低于上限，网关各自发送 INCR 并放行请求。",
            )
            .into(),
        (Some(_), ..) => lang
            .say(
                "The gateways admit neither request.",
                "两个请求都没有被放行。",
            )
            .into(),
        (_, _, Some(Event::Burst(burst, _))) => {
            let summary = burst.summary(lang);
            lang.say(
                format!("{summary}, which makes {count} admitted in the last {window} s."),
                format!("{summary}，最近 {window} 秒共放行 {count} 个。"),
            )
        }
        (_, _, Some(Event::Limited(_))) => {
            let rate = policy.rate(lang);
            lang.say(
                format!("The gateways start from an empty key, with a limit of {rate}."),
                format!("网关从空的键开始计数，限额是{rate}。"),
            )
        }
        _ => {
            let counted = tally.counted;
            lang.say(format!("The gateways admitted {count} in the last {window} s, and Redis counts {counted}."), format!("最近 {window} 秒网关放行了 {count} 个，Redis 的计数是 {counted}。"))
        }
    }
}
