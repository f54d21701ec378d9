//! The sentence under a discovery panel.

use discovery::{EventKind, Phase};
use lesson::Lang;
use operations_world::discovery::{Event, MIDWAY, words};

use super::{Frame, of_service};

pub(super) fn caption(frame: &Frame) -> String {
    let lang = frame.lang;
    if frame.refusal().is_some() {
        return lang
            .say(
                "The command was refused, so nothing changed.",
                "命令被拒绝，没有任何变化。",
            )
            .into();
    }
    if let Some(Event::Slept {
        from_ms,
        until_ms,
        tally,
    }) = frame.last.last()
    {
        let time = words::time(until_ms - from_ms);
        let (time, ok, failed) = (time.trim_end_matches('s'), tally.ok, tally.failed());
        return match tally.retries {
            0 => lang.say(
                format!("In {time} s, {ok} requests succeeded and {failed} failed."),
                format!("{time} 秒内，{ok} 个请求成功，{failed} 个失败。"),
            ),
            retries => lang.say(
                format!("In {time} s, the clients retried {retries} refused connections, and {failed} requests failed."),
                format!("{time} 秒内，客户端对被拒绝的连接重试了 {retries} 次，{failed} 个请求失败。"),
            ),
        };
    }
    let events: Vec<_> = frame.last.iter().filter_map(of_service).collect();
    let latest = events
        .iter()
        .filter(|it| Some(it.at_ms) == events.last().map(|it| it.at_ms));
    let kinds: Vec<EventKind> = latest.map(|it| it.kind).collect();
    match frame.beat().is_some_and(|beat| beat.kind == MIDWAY) || kinds.is_empty() {
        true => state(frame),
        false => happened(&kinds, lang),
    }
}

/// Events of one instant, of which the first caused the others.
fn happened(kinds: &[EventKind], lang: Lang) -> String {
    use EventKind::*;
    let count = kinds.len();
    match *kinds {
        [Deregistered(id), Entered(_, Phase::Waiting), ..] => lang.say(
            format!("On SIGTERM, s{id} deregisters but keeps accepting requests."),
            format!("s{id} 收到 SIGTERM 后注销，但继续接收请求。"),
        ),
        [Deregistered(id), Entered(_, Phase::Draining), ..] => lang.say(
            format!("On SIGTERM, s{id} deregisters, closes its listener and drains."),
            format!("s{id} 收到 SIGTERM 后注销、停止监听，排空在途请求。"),
        ),
        [Deregistered(id), Entered(..), Reset(_, reset), ..] => lang.say(
            format!("On SIGTERM, s{id} deregisters and exits at once, which resets {reset} in flight."),
            format!("s{id} 收到 SIGTERM 后注销并立即退出，{reset} 个在途请求被重置。"),
        ),
        [Expired(_), .., Expired(_)] if kinds.iter().all(|it| matches!(it, Expired(_))) => lang.say(
            format!("{count} leases expire, and the registry deletes their keys."),
            format!("{count} 个租约过期，注册中心删除了对应的键。"),
        ),
        [Expired(id), ..] => lang.say(
            format!("s{id}'s lease expires, and the registry deletes its key."),
            format!("s{id} 的租约过期，注册中心删除了它的键。"),
        ),
        [Partitioned(_), _, ..] => lang.say(
            format!("{count} nodes are partitioned from the registry; requests still reach the instances."),
            format!("{count} 个节点与注册中心的网络中断，请求仍能到达实例。"),
        ),
        [RegistryDown, Listed(..), ..] => lang
            .say("The registry goes down, and the clients clear their lists.", "注册中心宕机，客户端清空了列表。")
            .into(),
        [Listed(id, list), ..] if list.is_empty() => lang.say(
            format!("c{id}'s list is now empty, so it has nowhere to send requests."),
            format!("c{id} 的列表空了，请求无处可发。"),
        ),
        [Listed(id, list), ..] => lang.say(
            format!("c{id} updates its list to {}.", words::members(list, lang)),
            format!("c{id} 把列表更新为 {}。", words::members(list, lang)),
        ),
        [Protected(id, list), ..] => lang.say(
            format!("c{id} distrusts the shrunken list, and keeps using {}.", words::members(list, lang)),
            format!("c{id} 不信任骤减的列表，继续使用 {}。", words::members(list, lang)),
        ),
        _ => {
            let words = words::happened(kinds[0], lang) + lang.say(".", "。");
            words.strip_prefix("the ").map_or(words.clone(), |rest| format!("The {rest}"))
        }
    }
}

/// The most important disagreement between the registry, the instances and the clients.
fn state(frame: &Frame) -> String {
    let (service, lang) = (frame.world.service(), frame.lang);
    let (instances, clients) = (service.instances(), service.clients());
    let is_listed = |id| clients.iter().any(|client| client.list.contains(id));
    if let Some(it) = instances
        .iter()
        .find(|it| !it.phase.accepts() && is_listed(it.id))
    {
        return lang.say(
            format!(
                "s{} is not listening, but it is still listed, so it keeps getting requests.",
                it.id
            ),
            format!("s{} 没有在监听，却仍在列表里，所以还会收到请求。", it.id),
        );
    }
    let serving = instances.iter().filter(|it| it.phase.accepts()).count();
    let (total, registered) = (instances.len(), service.registered().len());
    if clients.iter().all(|client| client.list.is_empty()) {
        lang.say(
            format!("With empty lists, the clients fail every request, while {serving} of {total} instances are up."),
            format!("列表为空，请求全部失败，而 {total} 个实例中有 {serving} 个在线。"),
        )
    } else if !service.is_registry_up() {
        lang.say(
            "The registry is down, and the clients go on using their last lists.",
            "注册中心宕机，客户端继续使用上一份列表。",
        )
        .into()
    } else {
        lang.say(
            format!(
                "{serving} of {total} instances are serving, and the registry lists {registered}."
            ),
            format!("{total} 个实例中有 {serving} 个在服务，注册中心里有 {registered} 个。"),
        )
    }
}
