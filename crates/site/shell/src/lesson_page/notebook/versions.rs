//! The earlier versions of your notebook.

use lesson::say;
use notebook::library::{self, Version};
use yew::prelude::*;

use super::desk::{Controls, Popup, desk, on};
use crate::components::button;
use crate::site::notebooks::when;
use crate::site::work::Browser;

const QUOTED_MAX: usize = 40;

pub(super) fn view(controls: &Controls) -> Html {
    let lang = desk().lang();
    let is_open = controls.popup == Some(Popup::Versions);
    let toggle = on(move |desk| {
        desk.save();
        desk.change(|controls| controls.popup = (!is_open).then_some(Popup::Versions));
    });
    let versions = desk()
        .key()
        .filter(|_| is_open)
        .map(|key| library::versions(&Browser, &key));
    let versions = versions.unwrap_or_default();
    let present = if is_open {
        desk().writer.borrow().draft().text()
    } else {
        String::new()
    };
    html! {
        <div class="notebook-versions no-print">
            <button type="button" class="btn text small" aria-expanded={is_open.to_string()} onclick={toggle}>{ lang.say("Earlier versions", "历史版本") }</button>
            if is_open {
                <p>{ lang.say(
                    "A version is kept before you delete or undo anything, and every five minutes while you write.",
                    "每次删除或撤销之前，以及编写期间每隔五分钟，都会保留一个版本。",
                ) }</p>
                { for versions.into_iter().rev().map(|it| row(it, &present)) }
            }
        </div>
    }
}

fn row(Version { saved, text }: Version, present: &str) -> Html {
    let lang = desk().lang();
    let (time, lines) = (when(saved, lang), text.lines().count());
    // Its first line that the notebook no longer has.
    let lost = text.lines().find(|line| !present.contains(line));
    let lost =
        lost.map(|line| format!(" · “{}”", String::from_iter(line.chars().take(QUOTED_MAX))));
    let text = AttrValue::from(text);
    let restored = text.clone();
    let restore = on(move |desk| {
        desk.edit(|writer| writer.restore(&restored));
        desk.focus(".writing .title");
    });
    html! {
        <details>
            <summary>{ say!(lang, "{time} · {lines} lines", "{time} · {lines} 行") }{ lost }</summary>
            <pre class="code" tabindex="0"><code>{ text }</code></pre>
            { button("btn small", lang.say("Go back to this version", "恢复到这个版本"), restore) }
        </details>
    }
}
