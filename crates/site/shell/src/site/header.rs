//! The header of every page: the logo, breadcrumb, the site's sections, search, and the language and theme switches.

use yew::prelude::*;

use super::language::{LanguageOffer, language_switch};
use super::search::dialog::Search;
use super::theme::theme_switch;
use super::{notebooks, practice};
use crate::page::{Assets, CURRICULUM_PATH, PLAY_PATH, Page, Route};

/// The page header. `own` is the page's own content, such as a lesson's steps, placed between the breadcrumb and the
/// search.
pub fn page_header(page: &Page, assets: &Assets, own: Html) -> Html {
    let lang = page.lang;
    let home = matches!(page.place, Route::Home);
    let is_bilingual = page.summary.only_language().is_none();
    html! {
        <>
            <a class="skip" href="#main">{ lang.say("Skip to content", "跳到正文") }</a>
            <header class={classes!("site-head", home.then_some("home-head"))}>
                <a class="mark" href={page.link("")} aria-current={home.then_some("page")}>
                    { logo(page) }
                    <span class="name">{ page.site_name() }</span>
                </a>
                { breadcrumb(page) }
                <span class="grow"></span>
                { own }
                if page.summary.course.is_none() { { sections(page) } }
                <Search page={page.clone()} assets={assets.clone()} />
                if is_bilingual { { language_switch(page) } }
                { theme_switch(lang) }
            </header>
            if is_bilingual { <LanguageOffer page={page.clone()} /> }
        </>
    }
}

/// The links to the site's sections. The style sheet shows the row where it fits, and else the
/// menu, which needs no script.
fn sections(page: &Page) -> Html {
    let lang = page.lang;
    let here = page.place.path();
    let sections = [
        (CURRICULUM_PATH, lang.say("Lessons", "课程")),
        (PLAY_PATH, lang.say("Playgrounds", "演练场")),
        (practice::PATH, lang.say("Practice", "练习")),
        (notebooks::PATH, *lang.of(&notebooks::TITLE)),
        ("lab/", lang.say("Laboratories", "实验室")),
    ];
    let link = |(path, name): &(&str, &str)| {
        let current = (here == *path).then_some("page");
        html! { <a class="switch" href={page.link(path)} aria-current={current}>{ *name }</a> }
    };
    html! {
        <nav class="sections" aria-label={lang.say("Site", "站点导航")}>
            { for sections.iter().map(link) }
            <details>
                <summary class="switch">{ lang.say("Menu", "菜单") }</summary>
                <div>{ for sections.iter().map(link) }</div>
            </details>
        </nav>
    }
}

/// The course's logo, or else Lockstep's.
fn logo(page: &Page) -> Html {
    match &page.summary.course {
        Some(course) if !course.logo.is_empty() => {
            html! { <img src={format!("{}{}", page.to_root(), course.logo)} alt="" /> }
        }
        _ => html! {
            <svg viewBox="0 0 26 18" aria-hidden="true">
                <path d="M0 6H26M0 12H26" /><path class="n" d="M17 0V18" />
            </svg>
        },
    }
}

/// The breadcrumb: the section of the site, and the page.
fn breadcrumb(page: &Page) -> Html {
    let Some(crumb) = &page.crumb else {
        return html! {};
    };
    let section = match &crumb.section_path {
        Some(path) => html! { <a href={page.link(path)}>{ &crumb.section }</a> },
        None if crumb.section.is_empty() => html! {},
        None => html! { { &crumb.section } },
    };
    html! { <span class="crumb"><span>{ section }</span>{ " " }<b>{ &crumb.name }</b></span> }
}
