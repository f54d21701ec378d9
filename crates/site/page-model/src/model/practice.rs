//! A practice case. It becomes a lesson, with a cell for its set-up and a prediction for each step,
//! so grading, figures and outcomes are the lessons' own.
//!
//! Its *moves* are what an address keeps of it: the answer to each step, separated by spaces, and
//! then `shown` if the learner has asked for the answer instead.

use std::rc::Rc;

use lesson::practice::{Case, Input, Step};
use lesson::{Answer, Block, Cell, Deferred, Lesson, Predict, Probe, Sentence, Value};

use super::{Cue, Model};
use crate::effect::{Change, Effect};
use crate::event::{PracticeEvent, QuestionEvent, SessionEvent};
use crate::session::{Figure, Moment, goals_at_start};

/// The move that stands for "Show me".
const SHOWN: &str = "shown";

/// The case of a practice page.
#[derive(Clone, Debug)]
pub struct Practice {
    /// Its ID, as an address has it.
    pub id: String,
    /// The problem.
    pub case: Rc<Case>,
    /// What has been entered for each item of the open step: a number as it was typed, or "1" for a pick.
    pub draft: Vec<String>,
    /// Whether the picture shows what a wrong answer does. The right one is not given away meanwhile.
    pub shows_mistake: bool,
    /// Whether a wrong answer was taken back. Only that one counts.
    pub is_retried: bool,
    /// Whether it has ended on an earlier visit, and so no longer counts.
    pub is_repeated: bool,
}

/// How far the learner has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// The step is asked.
    Open,
    /// It was answered, rightly or not, and that has ended the case.
    Answered(bool),
    /// Its answer was shown.
    Shown,
}

type Handler = fn(&mut Model, PracticeEvent);

static HANDLER: Deferred<Handler> = Deferred::new(Model::practise);

/// Only the entry point of the optional part `review` may call this.
pub fn link_practice() {
    HANDLER.link(Model::practise);
}

/// The ID of a step's prediction.
#[must_use]
pub fn step_id(step: usize) -> String {
    format!("step-{step}")
}

/// An answer as a prediction stores it.
fn written(values: &[i64]) -> String {
    Vec::from_iter(values.iter().map(i64::to_string)).join(";")
}

impl Practice {
    /// A case that has not begun.
    #[must_use]
    pub fn new(id: String, case: Case) -> Practice {
        Practice {
            id,
            draft: vec![String::new(); case.steps[0].items.len()],
            case: Rc::new(case),
            shows_mistake: false,
            is_retried: false,
            is_repeated: false,
        }
    }

    /// The lesson that asks it, given the one that its page was built with.
    #[must_use]
    pub fn lesson(&self, placeholder: &Lesson) -> Lesson {
        let mut lesson = placeholder.with_seed(Case::SEED);
        let mut commands = &self.case.setup;
        for (number, step) in self.case.steps.iter().enumerate() {
            lesson.blocks.push(Block::Cell(Cell {
                id: format!("before-{number}"),
                line: 0,
                language: lesson.world.clone(),
                input: commands.clone(),
                output: None,
                whole: false,
            }));
            lesson.blocks.push(Block::Predict(Predict {
                id: step_id(number),
                line: 0,
                question: Vec::new(),
                answer: Answer::Choice {
                    choices: Vec::new(),
                    right: written(&step.answer()),
                },
                probes: vec![Probe {
                    line: 0,
                    command: step.probe.clone(),
                    prints: None,
                }],
                at: None,
                look: None,
                why: Vec::new(),
            }));
            commands = &step.probe;
        }
        lesson
    }

    /// Whether a step is one of a run of small moves, in which a pick is the answer.
    #[must_use]
    pub fn is_move(&self, step: &Step) -> bool {
        step.input == Input::One && self.case.steps.len() > 1
    }

    /// The answer in the draft, if that is complete.
    #[must_use]
    pub fn values(&self, step: &Step) -> Option<Vec<i64>> {
        let texts = self.draft.iter();
        if step.input == Input::Numbers {
            return texts.map(|text| Practice::number(text)).collect();
        }
        let picks = Vec::from_iter(texts.map(|text| i64::from(!text.is_empty())));
        picks.contains(&1).then_some(picks)
    }

    /// A whole number, as a Latin or a Chinese keyboard types it.
    #[must_use]
    pub fn number(text: &str) -> Option<i64> {
        let digit = |it: char| match it {
            ',' | '，' => None,
            '０'..='９' => char::from_digit(it as u32 - '０' as u32, 10),
            _ => Some(it),
        };
        let digits = String::from_iter(text.trim().chars().filter_map(digit));
        digits.parse().ok()
    }
}

impl Model {
    /// The page's case, the number of the step that is asked or has ended it, and its standing.
    pub fn practice(&self) -> Option<(&Practice, usize, Standing)> {
        let practice = self.practice.as_ref()?;
        let state = &self.own.page_state;
        let is_right = |step| Some(state.work.predictions.get(&step_id(step))?.right);
        let last = practice.case.steps.len() - 1;
        let step = (0..last).find(|step| is_right(*step) != Some(true));
        let step = step.unwrap_or(last);
        let standing = match is_right(step) {
            Some(is_right) => Standing::Answered(is_right),
            None if state.work.revealed.contains(&step_id(step)) => Standing::Shown,
            None => Standing::Open,
        };
        Some((practice, step, standing))
    }

    /// Gives a click on the picture to an open case, whose item it may pick. Returns whether the
    /// case has taken it. An investigation leaves the other objects to the page.
    pub(super) fn point_in_case(&mut self, object: &str) -> bool {
        let Some((practice, step, Standing::Open)) = self.practice() else {
            return false;
        };
        let mut items = practice.case.steps[step].items.iter();
        let item = items.position(|item| item.targets.iter().any(|it| it == object));
        match (item, self.is_investigating()) {
            (Some(item), false) => self.on_practice(PracticeEvent::Pick(item)),
            // There, an item's object is a button that says what it does.
            (Some(item), true) => {
                self.on_practice(PracticeEvent::Pick(item));
                self.on_practice(PracticeEvent::Check);
            }
            (None, is_investigating) => return !is_investigating,
        }
        true
    }

    /// Whether the page's case lets you look around in the picture before you answer.
    pub fn is_investigating(&self) -> bool {
        (self.practice.as_ref()).is_some_and(|it| !it.case.inspections.is_empty())
    }

    pub(super) fn on_practice(&mut self, event: PracticeEvent) {
        let handler = HANDLER.get();
        handler.expect("a practice page loads its part before it starts")(self, event);
    }

    fn practise(&mut self, event: PracticeEvent) {
        if let PracticeEvent::Begin(moves) = &event {
            self.on_session(SessionEvent::Question(QuestionEvent::Review(step_id(0))));
            return moves.split_whitespace().for_each(|it| self.make_move(it));
        }
        if let PracticeEvent::Retry | PracticeEvent::ShowRight = event {
            return self.leave_mistake(event == PracticeEvent::Retry);
        }
        let Some((practice, number, Standing::Open)) = self.practice() else {
            return;
        };
        let mut practice = practice.clone();
        let case = practice.case.clone();
        let step = &case.steps[number];
        let mut is_submitted = false;
        match event {
            PracticeEvent::Begin(_) | PracticeEvent::Retry | PracticeEvent::ShowRight => {}
            PracticeEvent::Pick(item) => {
                let is_picked = step.input == Input::One || practice.draft[item].is_empty();
                if step.input == Input::One {
                    practice.draft.fill(String::new());
                }
                practice.draft[item] = if is_picked { "1" } else { "" }.to_owned();
                is_submitted = practice.is_move(step);
            }
            PracticeEvent::Type(item, text) => practice.draft[item] = text,
            PracticeEvent::Check => is_submitted = true,
            PracticeEvent::ShowMe => return self.submit(SHOWN),
        }
        let values = practice.values(step).filter(|_| is_submitted);
        self.practice = Some(practice);
        match values {
            Some(values) => self.submit(&written(&values)),
            None => self.render(Change::Page),
        }
    }

    /// Answers the open step, or has its answer shown.
    fn make_move(&mut self, answer: &str) {
        let Some((_, step, Standing::Open)) = self.practice() else {
            return;
        };
        self.on_session(SessionEvent::Question(match answer {
            SHOWN => QuestionEvent::Reveal(step_id(step)),
            answer => QuestionEvent::Answer(step_id(step), answer.to_owned()),
        }));
        if let Some((practice, next, Standing::Open)) = self.practice() {
            let draft = vec![String::new(); practice.case.steps[next].items.len()];
            self.practice = Some(Practice {
                draft,
                ..practice.clone()
            });
        }
        self.play_mistake(step, answer);
    }

    /// Carries a wrong answer out, if it is more than a prediction.
    fn play_mistake(&mut self, step: usize, answer: &str) {
        let Some((practice, _, Standing::Answered(false))) = self.practice() else {
            return;
        };
        let given = Vec::from_iter(answer.split(';').filter_map(Practice::number));
        let script = practice.case.steps[step].script_of(&given);
        let count = self.own.world_type().commands(&script).len();
        if count == 0 {
            return;
        }
        let mut figure = Figure::of(&step_id(step), Moment::Before);
        figure.changes.actions.push(script);
        self.show_for_learner(Some(figure));
        self.practice
            .iter_mut()
            .for_each(|it| it.shows_mistake = true);
        self.render(Change::Page);
        let (cue, is_judged) = (Cue::Last(count), true);
        self.effects.push(Effect::Film { cue, is_judged });
    }

    /// Why the world has not carried out the wrong answer on the stage.
    pub fn refused_answer(&self) -> Option<Sentence> {
        self.practice.as_ref().filter(|it| it.shows_mistake)?;
        let drawing = self.drawing()?;
        let script = drawing.figure.changes.actions.first()?;
        if let Err(error) = self.own.world_type().parse_script(script) {
            return Some(error.error.message);
        }
        let player = &self.shown().player;
        let mut entries = player.branch().log().range(drawing.origin..player.len());
        entries
            .find_map(|entry| Some(entry.refusal()?.message.clone()))
            .filter(|_| !drawing.is_plain)
    }

    fn leave_mistake(&mut self, retries: bool) {
        let Some((_, step, _)) = self.practice().filter(|it| it.0.shows_mistake) else {
            return;
        };
        let practice = self.practice.as_mut().expect("it has a step");
        practice.shows_mistake = false;
        practice.is_retried |= retries;
        if practice.case.steps[step].input != Input::Numbers {
            practice.draft.fill(String::new());
        }
        self.on_session(SessionEvent::Question(match retries {
            true => QuestionEvent::Forget(step_id(step)),
            false => QuestionEvent::Reveal(step_id(step)),
        }));
    }

    /// Whether the open step is answered by dragging in the picture.
    pub fn is_answered_by_dragging(&self) -> bool {
        self.practice().is_some_and(|(practice, step, standing)| {
            let mut items = practice.case.steps[step].items.iter();
            standing == Standing::Open && items.any(|it| it.metric.is_some())
        })
    }

    /// Fills the fields of such a step in from the picture.
    pub(super) fn read_draft(&mut self) {
        let Some((practice, step, Standing::Open)) = self.practice() else {
            return;
        };
        let (world, mut practice) = (self.shown().player.world(), practice.clone());
        let log = world.world_type().empty_judged_log();
        for (item, text) in practice.case.steps[step]
            .items
            .iter()
            .zip(&mut practice.draft)
        {
            let measured = item.metric.and_then(|it| log.measure(it, world, world));
            if let Some(Value::Number(number, _)) = measured.map(|it| it.value) {
                *text = (number as i64).to_string();
            }
        }
        self.practice = Some(practice);
    }

    /// Judges the picture by the case's goals.
    pub(super) fn follow_case(&mut self) {
        let (practice, _, standing) = self.practice().expect("the caller has seen the case");
        let (challenge, wording) = practice.case.challenge();
        // Until you have answered, a mark in the picture would do the arithmetic for you.
        let is_drawn = standing != Standing::Open || practice.is_retried;
        self.state_goals.targets = challenge.targets();
        self.state_goals.targets.retain(|_| is_drawn);
        let script = self.own.script.branch();
        let position = script.step_range(0).end;
        let start = script.world_at(position);
        self.state_goals.start = goals_at_start(&challenge, &start, &wording);
        let judgement = self
            .shown()
            .judge_state(&challenge, (position, start), &wording);
        // After a refusal, the picture still has the set-up's values.
        let judgement = judgement.filter(|_| self.refused_answer().is_none());
        self.state_goals.now = judgement.map(|it| it.goals);
    }

    /// Makes a new move, which a reload must repeat. Only the first answer that ends the case counts.
    fn submit(&mut self, answer: &str) {
        self.make_move(answer);
        let (practice, last, standing) = self.practice().expect("the move is a case's");
        if practice.is_retried {
            return;
        }
        let answers = &self.own.page_state.work.predictions;
        let moves = (0..=last).filter_map(|step| Some(&*answers.get(&step_id(step))?.answer));
        let shown = (standing == Standing::Shown).then_some(SHOWN);
        let moves = Vec::from_iter(moves.chain(shown)).join(" ");
        self.effects.push(Effect::KeepMoves(moves.clone()));
        match standing {
            Standing::Open => {}
            Standing::Answered(is_right) => {
                self.effects.push(Effect::RecordCase(moves, Some(is_right)))
            }
            Standing::Shown => self.effects.push(Effect::RecordCase(moves, None)),
        }
    }
}
