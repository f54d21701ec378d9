//! The header of every page: the logo, breadcrumb, the links to the lessons and the tools, search, and the language and theme switches.

use yew::prelude::*;

use super::language::{LanguageOffer, language_switch};
use super::search::dialog::Search;
use super::theme::theme_switch;
use crate::page::{Assets, Page, Route};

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
                if page.summary.course.is_none() {
                    <a class="switch" href={page.curriculum_link()}>{ lang.say("Lessons", "课程") }</a>
                    <a class="switch tools" href={page.link("lab/")}>{ lang.say("Tools", "工具") }</a>
                }
                <Search page={page.clone()} assets={assets.clone()} />
                if is_bilingual { { language_switch(page) } }
                { theme_switch(lang) }
            </header>
            if is_bilingual { <LanguageOffer page={page.clone()} /> }
        </>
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
