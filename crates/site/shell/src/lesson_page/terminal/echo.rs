//! Echoes commands as they were typed, also after a reload.
//!
//! Saved work holds canonical spellings, so the typed ones are stored beside it. Where one is missing, as in a shared run, the
//! terminal shows the canonical spelling.

use std::rc::Rc;

use page_model::Echo;
use yew::prelude::*;

use crate::storage;

#[derive(PartialEq, Properties)]
pub(super) struct StoredEchoesProps {
    /// The playground's id.
    pub lesson: String,
    /// What was typed since the page was opened.
    pub typed: Rc<Vec<Echo>>,
    /// Receives what was typed on earlier visits.
    pub on_load: Callback<Rc<Vec<Echo>>>,
}

/// Loads and stores the typed spellings. It renders nothing.
#[component]
pub(super) fn StoredEchoes(props: &StoredEchoesProps) -> Html {
    let key = format!("lockstep.typed.{}", props.lesson);
    use_effect_with((), {
        let (key, on_load) = (key.clone(), props.on_load.clone());
        move |()| {
            if let Some(earlier) = storage::get(&key) {
                on_load.emit(Rc::new(earlier));
            }
        }
    });
    use_effect_with(props.typed.clone(), move |typed| {
        if typed.is_empty() {
            return;
        }
        let stored: Vec<Echo> = storage::get(&key).unwrap_or_default();
        let merged = merged(stored.clone(), typed);
        if merged != stored {
            // If this fails, the next visit shows the canonical spellings.
            storage::set(&key, &merged);
        }
    });
    html! {}
}

/// The latest spellings that differ from the canonical ones, within a size that leaves the storage to the work itself.
fn merged(mut echoes: Vec<Echo>, typed: &[Echo]) -> Vec<Echo> {
    const BYTES_MAX: usize = 40_000;
    for echo in typed {
        echoes.retain(|it| it.position != echo.position || it.line != echo.line);
        echoes.extend((echo.text != echo.line).then(|| echo.clone()));
    }
    let mut bytes = 0;
    let too_old = echoes.iter().rposition(|it| {
        bytes += it.line.len() + it.text.len();
        bytes > BYTES_MAX
    });
    echoes.split_off(too_old.map_or(0, |at| at + 1))
}

/// The text to echo for the command `line` before `position`. `echoes` has the latest first.
pub(super) fn text<'a>(
    mut echoes: impl Iterator<Item = &'a Echo>,
    position: usize,
    line: &str,
    world: &str,
) -> String {
    let typed = echoes.find(|it| it.position == position && it.line == line);
    let text = typed.map_or(line, |it| &it.text);
    // A canonical spelling omits the program, so it can begin with a flag, which no shell would run.
    let program = match world {
        "redis" => "redis-cli ",
        "etcd" | "cluster" | "config" | "discovery" => "etcdctl ",
        _ => "",
    };
    let client = text.split_once(' ').filter(|_| text.starts_with('@'));
    let (client, command) = text.split_at(client.map_or(0, |it| it.0.len() + 1));
    let program = if command.starts_with('-') {
        program
    } else {
        ""
    };
    format!("{client}{program}{command}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn echo(position: usize, line: &str, text: &str) -> Echo {
        let (line, text) = (line.to_owned(), text.to_owned());
        Echo {
            position,
            line,
            text,
        }
    }

    #[test]
    fn a_command_is_echoed_as_typed_or_else_as_a_valid_command() {
        let typed = [echo(2, "get a", "etcdctl get a")];
        let shown = |position, line: &str| text(typed.iter(), position, line, "etcd");
        assert_eq!(shown(2, "get a"), "etcdctl get a");
        assert_eq!(shown(2, "get b"), "get b");
        assert_eq!(
            shown(1, "@m2 -w table member list"),
            "@m2 etcdctl -w table member list"
        );
        assert_eq!(
            text(typed.iter(), 1, "--eval a", "redis"),
            "redis-cli --eval a"
        );
        assert_eq!(merged(typed.to_vec(), &[echo(2, "get a", "get a")]), []);
    }
}
