//! What the page shows for each block: the attributes `show=`, `mark=`, `pace=`, `clock=`, `setup=`, `drag=`,
//! `label=`, `handle=`, `outcome=`, `opening=`, `invite=`, `play=`, `judge=` and `expect-error` of a fence, and a challenge's `goal:` lines.
//!
//! They affect no result. They are therefore kept apart from the [`Lesson`](crate::Lesson), and changing them
//! never invalidates a learner's work.

use serde::{Deserialize, Serialize};

use super::EXPECT_ERROR;
use super::document::{Document, Fence, KINDS, unquoted};
use super::fields::Fields;
use crate::diagnostic::Diagnostics;
use crate::experiment::PLOT_SUFFIX;
use crate::lesson::{Block, Lesson, Predict};
use crate::slider::Slider;

mod sliders;

/// The value of `show=` that selects the stage's complete drawing.
const ALL: &str = "all";

/// The most panels that fit on the stage.
const PANELS_MAX: usize = 2;

/// Sliders with at most this many combinations are no more than a menu.
const FEW_CHOICES: usize = 12;

/// The focus of each cell, prediction, challenge and experiment of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Staging {
    blocks: Vec<Focus>,
}

/// What the stage shows for one block.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Focus {
    /// The block's id.
    pub block: String,
    /// The line of its fence.
    pub line: usize,
    /// The panels of the latest `show=`, the subject first. Empty for the complete drawing.
    pub panels: Vec<String>,
    /// The ids of the elements to highlight.
    pub marks: Vec<String>,
    /// Whether its film may take longer.
    pub is_slow: bool,
    /// Whether a command of the block is meant to fail, so that an error is no reason to withhold a challenge's verdict.
    #[serde(default)]
    pub expects_error: bool,
    /// How many of its first commands only set it up, so that the page folds them.
    #[serde(default)]
    pub setup: usize,
    /// The first value that the learner can drag.
    #[serde(default)]
    pub slider: Option<Slider>,
    #[serde(default)]
    more_sliders: Vec<Slider>,
    /// The names after a prediction's `outcome=`.
    #[serde(default)]
    outcome: Vec<String>,
    #[serde(default)]
    has_clock: bool,
    #[serde(default)]
    is_opening: bool,
    /// The ID after `invite=`, or nothing.
    #[serde(default)]
    invited: String,
    #[serde(default)]
    wording: Vec<(usize, [String; 2])>,
    #[serde(default)]
    is_played_in_picture: bool,
    #[serde(default)]
    asks_for_button: bool,
}

/// What a prediction shows once it is answered, if its author has chosen that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NamedOutcome<'a> {
    /// The film of this cell, instead of the probes.
    Cell(&'a str),
    /// The probes, in these panels. None stands for the complete drawing.
    Panels(&'a [String]),
}

impl Focus {
    /// Whether time goes on passing in the block's figure: `clock=runs`.
    #[must_use]
    pub fn has_clock(&self) -> bool {
        self.has_clock
    }

    /// Whether the page opens on the cell's figure: `opening=yes`.
    #[must_use]
    pub fn is_opening(&self) -> bool {
        self.is_opening
    }

    /// The ID after the cell's `invite=`.
    #[must_use]
    pub fn invited(&self) -> Option<&str> {
        Some(self.invited.as_str()).filter(|id| !id.is_empty())
    }

    /// A challenge's `goal:` lines.
    #[must_use]
    pub fn wording(&self) -> &crate::goal::Wording {
        &self.wording
    }

    /// Whether the picture's own controls solve the challenge: `play=picture`.
    #[must_use]
    pub fn is_played_in_picture(&self) -> bool {
        self.is_played_in_picture
    }

    /// Whether a changed answer is judged only on request. An author asks for that with
    /// `judge=button`, and a few choices get it because you could try them in turn.
    #[must_use]
    pub fn is_judged_on_request(&self) -> bool {
        let choices: usize = self.sliders().map(|it| it.values.len()).product();
        let is_menu = self.sliders().all(Slider::has_words) || choices <= FEW_CHOICES;
        self.asks_for_button || self.slider.is_some() && is_menu && !self.is_played_in_picture
    }

    /// All values that the learner can drag.
    pub fn sliders(&self) -> impl Iterator<Item = &Slider> {
        self.slider.iter().chain(&self.more_sliders)
    }

    /// The value of `outcome=`.
    #[must_use]
    pub fn outcome(&self) -> Option<NamedOutcome<'_>> {
        Some(match self.outcome.first()?.as_str() {
            ALL => NamedOutcome::Panels(&[]),
            name => match name.strip_prefix('#') {
                Some(cell) => NamedOutcome::Cell(cell),
                None => NamedOutcome::Panels(&self.outcome),
            },
        })
    }
}

impl Staging {
    /// Reads the attributes from a lesson's main file. [`Lesson::parse`](crate::Lesson::parse) reports their errors.
    #[must_use]
    pub fn parse(source: &str) -> Staging {
        Staging::of_document(&Document::read(source, &mut Diagnostics::in_file("")))
    }

    pub(super) fn of_document(document: &Document) -> Staging {
        let mut ignored = Diagnostics::in_file("");
        let mut blocks: Vec<Focus> = Vec::new();
        for fence in document.fences().filter(|fence| has_focus(fence)) {
            let inherited = blocks.last().map(|it| it.panels.clone());
            blocks.push(focus(fence, inherited.unwrap_or_default(), &mut ignored));
        }
        Staging { blocks }
    }

    /// The staging of a generated lesson, whose blocks all show one panel.
    #[must_use]
    pub fn with_panel(lesson: &crate::Lesson, panel: &str) -> Staging {
        let focus = |block: &str| Focus {
            block: block.to_owned(),
            panels: vec![panel.to_owned()],
            ..Focus::default()
        };
        let ids = lesson.blocks.iter().filter_map(crate::Block::id);
        Staging {
            blocks: ids.map(focus).collect(),
        }
    }

    /// The ID of the object that the lesson invites you to touch: `invite=`.
    #[must_use]
    pub fn invited(&self) -> Option<&str> {
        self.blocks.iter().find_map(Focus::invited)
    }

    /// The focus of each block, in the lesson's order.
    #[must_use]
    pub fn blocks(&self) -> &[Focus] {
        &self.blocks
    }

    /// Every slider, after the ID of its block.
    pub fn sliders_mut(&mut self) -> impl Iterator<Item = (&str, &mut Slider)> {
        self.blocks.iter_mut().flat_map(|focus| {
            let sliders = focus.slider.iter_mut().chain(&mut focus.more_sliders);
            sliders.map(|slider| (focus.block.as_str(), slider))
        })
    }

    /// The focus of the block with this id. The experiment of a cell's sliders has that of the cell.
    #[must_use]
    pub fn of(&self, block: &str) -> Option<&Focus> {
        let block = block.strip_suffix(PLOT_SUFFIX).unwrap_or(block);
        self.blocks.iter().find(|focus| focus.block == block)
    }
}

fn is_cell(fence: &Fence) -> bool {
    !KINDS.contains(&fence.kind.as_str())
}

/// The question right above the cell that the page opens on. That cell's figure would answer it before it is asked.
#[must_use]
pub fn question_above_opening<'a>(lesson: &'a Lesson, staging: &Staging) -> Option<&'a Predict> {
    let named = staging.blocks().iter().find(|it| it.is_opening());
    let opening = lesson.blocks.iter().position(
        |block| matches!(block, Block::Cell(cell) if named.is_none_or(|it| it.block == cell.id)),
    )?;
    let above = lesson.blocks[..opening].iter().rev();
    // Text in between leads on to something else.
    let mut above = above.take_while(|block| !matches!(block, Block::Cell(_) | Block::Prose(_)));
    above.find_map(|block| match block {
        Block::Predict(question) => Some(question),
        _ => None,
    })
}

fn has_focus(fence: &Fence) -> bool {
    is_cell(fence) || ["predict", "challenge", "experiment"].contains(&fence.kind.as_str())
}

/// The key and value of an attribute that belongs to this module.
fn attribute(word: &str) -> Option<(&str, &str)> {
    const KEYS: [&str; 13] = [
        "show", "mark", "pace", "clock", "setup", "drag", "label", "handle", "outcome", "opening",
        "invite", "play", "judge",
    ];
    word.split_once('=').filter(|(key, _)| KEYS.contains(key))
}

/// Checks a fence's staging attributes, and returns the fence without them.
pub(super) fn without_staging(fence: &Fence, diagnostics: &mut Diagnostics) -> Fence {
    let mut rest = fence.clone();
    if has_focus(fence) {
        focus(fence, Vec::new(), diagnostics);
        rest.attributes.retain(|word| attribute(word).is_none());
    }
    rest
}

fn focus(fence: &Fence, inherited: Vec<String>, diagnostics: &mut Diagnostics) -> Focus {
    let mut focus = Focus {
        block: fence.id.clone(),
        line: fence.line,
        panels: inherited,
        expects_error: fence.attributes.iter().any(|word| word == EXPECT_ERROR),
        ..Focus::default()
    };
    if fence.kind == "challenge" {
        focus.wording = super::challenge::wording(fence);
    }
    let mut seen = Vec::new();
    for (key, value) in fence.attributes.iter().filter_map(|word| attribute(word)) {
        let names: Vec<String> = value.split(',').map(str::to_owned).collect();
        let is_repeated = seen.contains(&key);
        seen.push(key);
        let problem = match (key, value) {
            ("drag" | "label" | "handle", _) if is_cell(fence) => continue,
            ("drag" | "label" | "handle", _) if fence.kind == "challenge" => continue,
            ("drag" | "label" | "handle", _) => {
                format!("`{key}=` belongs to a cell or a challenge")
            }
            ("outcome", _) if fence.kind != "predict" => {
                "`outcome=` belongs to a prediction".to_owned()
            }
            _ if is_repeated => format!("`{key}=` appears twice"),
            ("play" | "judge", _) if fence.kind != "challenge" => {
                format!("`{key}=` belongs to a challenge")
            }
            ("play", "picture") => {
                focus.is_played_in_picture = true;
                continue;
            }
            ("judge", "button") => {
                focus.asks_for_button = true;
                continue;
            }
            ("play", _) => format!("expected `play=picture`, got `play={value}`"),
            ("judge", _) => format!("expected `judge=button`, got `judge={value}`"),
            ("clock", "runs") if fence.kind == "challenge" => {
                focus.has_clock = true;
                let mut fields = Fields::read(&fence.body, fence.line);
                if fields.in_order(&["then", "probe", "over"]).is_empty() {
                    continue;
                }
                "with `clock=runs` the goals are those of the running picture, so `then:`, `probe:` and `over:` do not go with it".to_owned()
            }
            ("mark" | "pace" | "clock" | "setup" | "opening" | "invite", _) if !is_cell(fence) => {
                format!("`{key}=` belongs to a cell, and this is a {}", fence.kind)
            }
            ("setup", _) => {
                let lines = fence
                    .body
                    .lines()
                    .take_while(|line| line.trim() != "---")
                    .count();
                focus.setup = value.parse().unwrap_or(0);
                if (1..=lines).contains(&focus.setup) {
                    continue;
                }
                format!(
                    "expected the number of commands to fold, from 1 to {lines}, got `setup={value}`"
                )
            }
            ("pace", "slow") => {
                focus.is_slow = true;
                continue;
            }
            ("clock", "runs") => {
                focus.has_clock = true;
                continue;
            }
            ("opening", "yes") => {
                focus.is_opening = true;
                continue;
            }
            ("opening", _) => format!("expected `opening=yes`, got `opening={value}`"),
            ("clock", _) => format!("expected `clock=runs`, got `clock={value}`"),
            ("pace", _) => format!("expected `pace=slow`, got `pace={value}`"),
            _ if names.iter().any(String::is_empty) => {
                format!("expected names after `{key}=`, separated by commas without spaces")
            }
            ("mark", _) => {
                focus.marks = names;
                continue;
            }
            ("invite", _) if names.len() == 1 && !unquoted(value).is_empty() => {
                focus.invited = unquoted(value).to_owned();
                continue;
            }
            ("invite", _) => "`invite=` takes one object".to_owned(),
            ("outcome", _) if names.len() == 1 => {
                focus.outcome = names;
                continue;
            }
            ("outcome", _) => "`outcome=` takes one panel, or one cell as `#id`".to_owned(),
            (_, ALL) => {
                focus.panels.clear();
                continue;
            }
            _ if names.iter().any(|name| name == ALL) => {
                format!("`show={ALL}` takes no other panel")
            }
            _ if names.len() > PANELS_MAX => format!("the stage fits at most {PANELS_MAX} panels"),
            _ if names.first() == names.get(1) => format!("`show=` names `{}` twice", names[0]),
            _ => {
                focus.panels = names;
                continue;
            }
        };
        diagnostics.add(fence.line, problem);
    }
    match sliders::parse(fence) {
        Ok(sliders) => {
            let mut sliders = sliders.into_iter();
            focus.slider = sliders.next();
            focus.more_sliders = sliders.collect();
        }
        Err(problem) => diagnostics.add(fence.line, problem),
    }
    focus
}
