//! Converts between a page of the site and the shell's view of it, which has no laboratories.

use std::rc::Rc;

use shell::internal::{self as shell_page, Crumb};

use super::{Page, Route, playground_path};
use crate::site::laboratories;

impl Page {
    /// The page as the header and the lesson page take it.
    pub(crate) fn for_shell(&self) -> shell_page::Page {
        let place = match &self.place {
            Route::Home { .. } => shell_page::Route::Home,
            Route::Lesson { lesson } if self.place.path() != lesson.id => {
                shell_page::Route::Lesson {
                    lesson: lesson.clone(),
                }
            }
            Route::Playground { lesson, starters } => shell_page::Route::Playground {
                lesson: lesson.clone(),
                starters: starters.clone(),
                has_workshop: self.place.tries_every_order(),
            },
            route => shell_page::Route::Other {
                path: route.path().into(),
            },
        };
        shell_page::Page {
            lang: self.lang,
            place,
            summary: self.summary.clone(),
            crumb: self.crumb().map(Rc::new),
        }
    }

    /// The lesson page or playground that the shell passes to a workshop or a judge.
    pub(crate) fn of_shell(page: &shell_page::Page) -> Page {
        let lesson = page.lesson().clone();
        let place = match &page.place {
            shell_page::Route::Playground { starters, .. } => Route::Playground {
                lesson,
                starters: starters.clone(),
            },
            _ => Route::Lesson { lesson },
        };
        Page {
            lang: page.lang,
            place,
            summary: page.summary.clone(),
        }
    }

    fn crumb(&self) -> Option<Crumb> {
        let lang = self.lang;
        let laboratory = |name: &str| Some(Crumb::of_laboratory(name, &self.summary, lang));
        let top_level = |name: &str| {
            Some(Crumb {
                name: name.to_owned(),
                ..Crumb::default()
            })
        };
        match &self.place {
            Route::Home { .. } | Route::NotFound => None,
            Route::Glossary { .. } => top_level(lang.say("Glossary", "术语表")),
            Route::Laboratories => top_level(self.laboratories_title()),
            Route::Laboratory => laboratory(lang.say("Shuffle laboratory", "洗牌实验室")),
            Route::LoadLaboratory { .. } => laboratory(lang.say("Load laboratory", "负载实验室")),
            Route::TraceLaboratory => laboratory(lang.say("Trace laboratory", "链路追踪实验室")),
            route if route.is_history_laboratory() => {
                laboratory(lang.say("History laboratory", "历史检查实验室"))
            }
            route if route.is_raft_laboratory() => {
                laboratory(lang.say("Raft laboratory", "Raft 实验室"))
            }
            route if route.is_client_laboratory() => {
                laboratory(lang.say("Client laboratory", "客户端实验室"))
            }
            route @ Route::Lesson { lesson } if route.is_curriculum() || route.is_review() => {
                top_level(&lesson.title)
            }
            Route::Playground { lesson, .. } if lesson.is_blank() => laboratory(&lesson.title),
            Route::Playground { lesson, .. } => {
                laboratory(lang.of::<&str>(&laboratories::named(&lesson.id)))
            }
            Route::Reference { manual } => Some(Crumb {
                section: manual.playground.clone(),
                section_path: Some(playground_path(&manual.world)),
                name: lang.say("Command reference", "命令参考").to_owned(),
            }),
            Route::Lesson { lesson } => Crumb::of_lesson(&lesson.id, &self.summary, lang),
        }
    }
}
