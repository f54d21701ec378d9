//! The conversions of a page: to the released types, and through its data block.

use std::rc::Rc;

use lesson::{Block, Lang, Prose};
use serde::Serialize;
use serde::de::DeserializeOwned;
use shell::internal::{self as shell_page, rendered};

use super::data_block::{DataBlock, OneVariant, part_of};
use super::*;
use crate::app::{AppProps, ClientLaboratoryApp, SiteApp};
use crate::lab::clients::Snippet;
use crate::page_data::{read, write};
use crate::prerender::document::without_stage;
use crate::site::reference::gather::{blank, playground_content};
use crate::site::review::{Catalogue, LessonQuestions, Question};

fn page_of(content: Content) -> PageData {
    PageData {
        lang: Lang::Zh,
        summary: Rc::default(),
        content,
    }
}

fn review() -> Content {
    let question = |id: &str, is_about_its_picture| Question {
        id: id.to_owned(),
        is_about_its_picture,
        words: "Who wins?".to_owned(),
    };
    let catalogue = Catalogue(vec![LessonQuestions {
        lesson: "election".to_owned(),
        questions: vec![question("p1", true), question("p2", false)],
    }]);
    Content::Site(SiteContent::Review(Rc::new(catalogue)))
}

fn clients() -> Content {
    Content::ClientLaboratory(Rc::new(vec![Snippet {
        lesson: "fencing".to_owned(),
        code: "import \"time\"\n".to_owned(),
    }]))
}

/// The pages whose data takes no time to compute.
fn samples() -> impl Iterator<Item = PageData> {
    let lesson = blank("transactions", Lang::Zh);
    let contents = [
        Content::Site(SiteContent::Home(Rc::default())),
        Content::Site(SiteContent::Curriculum),
        Content::Site(SiteContent::Laboratories),
        Content::Site(SiteContent::Play(Rc::default())),
        Content::Site(SiteContent::Algorithm(Rc::default())),
        Content::Site(SiteContent::NotFound),
        review(),
        Content::Stage(StageContent::Lesson(Rc::new(lesson.clone()))),
        Content::Stage(playground_content(lesson, Lang::Zh)),
        Content::ShuffleLaboratory,
        Content::TraceLaboratory,
        Content::HistoryLaboratory,
        Content::RaftLaboratory,
        clients(),
    ];
    contents.into_iter().map(page_of)
}

#[test]
fn a_page_survives_its_data_block_and_the_released_types() {
    for page in samples() {
        let block = write(&DataBlock::from(page));
        let released = Page::from(PageData::from(read::<DataBlock>(&block).unwrap()));
        assert_eq!(write(&DataBlock::from(PageData::from(&released))), block);
    }
}

#[test]
fn a_part_reads_the_page_that_was_rendered() {
    fn read_like<T: Serialize + DeserializeOwned>(data: &T, block: &str) -> OneVariant<T> {
        let variant: OneVariant<T> = read(block).unwrap();
        assert_eq!(write(&variant.data), write(data));
        variant
    }
    for (page, copy) in samples().zip(samples()) {
        let block = write(&DataBlock::from(copy));
        assert_eq!(part_of(&block), Some(page.content.part()));
        let in_browser: shell_page::Page = match &page.content {
            Content::Stage(stage) => read_like(stage, &block).into(),
            Content::Site(site) => read_like(site, &block).common.into(),
            Content::LoadLaboratory(known) => read_like(known, &block).common.into(),
            Content::ClientLaboratory(snippets) => read_like(snippets, &block).common.into(),
            Content::ShuffleLaboratory
            | Content::TraceLaboratory
            | Content::HistoryLaboratory
            | Content::RaftLaboratory => read_like(&(), &block).common.into(),
        };
        assert_eq!(write(&in_browser), write(&page.for_shell()));
    }
}

#[test]
fn the_released_route_of_the_review_is_a_lesson_with_a_line_per_question() {
    let page = Page::from(page_of(review()));
    assert_eq!(page.path(), "zh/review/");
    assert_eq!(page.place.part(), "home");
    assert_eq!(page.lesson().title, "复习");
    let block = Block::Prose(Prose::Code {
        language: "election".to_owned(),
        text: "p1 + Who wins?\np2 - Who wins?\n".to_owned(),
    });
    assert_eq!(page.lesson().blocks, [block]);
}

#[test]
fn a_released_root_renders_the_tree_that_it_must_hydrate() {
    fn check<Root: yew::BaseComponent<Properties = AppProps>>(content: Content) {
        // The outermost comments may name the root component.
        let inside =
            |html: String| html[html.find("-->").unwrap()..html.rfind("<!--").unwrap()].to_owned();
        let page = Page::from(page_of(content));
        let assets = Assets::default();
        let expected = inside(without_stage(&(&page).into(), &assets).body);
        assert_eq!(
            inside(rendered::<Root>(AppProps { page, assets })),
            expected
        );
    }
    check::<SiteApp>(review());
    check::<ClientLaboratoryApp>(clients());
}

#[test]
fn links_climb_to_the_root_and_down_again() {
    let page = |lang, position| Page {
        lang,
        place: position,
        summary: Rc::default(),
    };
    let swatches = Rc::default();
    let home = page(Lang::En, Route::Home { swatches });
    assert_eq!(home.to_root(), "./");
    assert_eq!(home.link("glossary/"), "./glossary/");
    let lab = page(Lang::Zh, Route::Laboratory);
    assert_eq!(lab.path(), "zh/lab/shuffle/");
    assert_eq!(lab.link(""), "../../../zh/");
    assert_eq!(
        lab.link_in(Lang::En, "lab/shuffle/"),
        "../../../lab/shuffle/"
    );
}
