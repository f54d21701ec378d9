//! Reads through a lesson without a browser. It reports the picture at each reading position, the
//! figure of each prediction and challenge, and what the goals say about each of a challenge's sample answers.

use lesson::{Block, Challenge, ChallengeKind, Focus, Lang};
use page_model::{
    ChallengeEvent, FigureEvent, GoalState, PageEvent, QuestionEvent, ReaderEvent, ReadingPlace,
    Session,
};
use stage_kit::Still;

use super::SharedSession;
use super::headless::HeadlessPage;

/// What the stage shows in a lesson.
pub struct Survey {
    /// The picture at each place that a reader can scroll to, with the name of that place.
    pub places: Vec<(String, Still)>,
    /// The cells whose figure, in either layout, is the start of a game below them, in which a move would not count.
    pub doubles: Vec<String>,
    /// Those of the predictions and challenges.
    pub figures: Vec<SurveyedFigure>,
}

/// What the stage shows for a block.
pub struct SurveyedFigure {
    /// The block's ID.
    pub block: String,
    /// The steps of the run that it starts from, if that run ends with a whole step.
    pub steps: Option<Vec<String>>,
    /// What a prediction asks about, or a challenge's starting state.
    pub start: Still,
    /// A prediction's outcome.
    pub outcome: Option<Still>,
    /// The answers to a challenge of commands: its `rejects:`, its `accepts:` and its solution.
    pub answers: Vec<SurveyedAnswer>,
    /// The answers that win without a button, although they only have one slider at one of its ends.
    pub winning_sweeps: Vec<String>,
    /// The answer that the work has as accepted after them.
    pub accepted: String,
}

/// An answer that was given as a slider gives it, and handed in if the page asked for that.
pub struct SurveyedAnswer {
    /// Its commands.
    pub text: String,
    /// Whether every goal then held.
    pub is_reached: bool,
    /// Whether the challenge was then marked as solved, by this answer or an earlier one.
    pub is_solved: bool,
}

pub(crate) fn survey(page: &HeadlessPage) -> Survey {
    let shared = &page.0;
    let lesson = shared.own().page_state.lesson.clone();
    let show = |event: PageEvent| {
        page.send(event);
        page.picture(Lang::En)
    };
    let (mut places, mut doubles) = (Vec::new(), Vec::new());
    for cell in lesson.cells() {
        for (is_ahead, place) in [(true, "above"), (false, "at")] {
            let reading = ReadingPlace {
                block: cell.id.clone(),
                is_ahead,
                visible: String::new(),
                has_moved: true,
            };
            let still = show(ReaderEvent::Scrolled(reading, false).into());
            places.push((format!("{place} #{}", cell.id), still));
        }
        let model = shared.model();
        let has_figure = model.slot_of(&cell.id) == cell.id || model.staged_challenge().is_none();
        if has_figure && starts_game(model.own(), &cell.id) {
            doubles.push(cell.id.clone());
        }
    }
    let mut figures = Vec::new();
    for block in &lesson.blocks {
        let (Block::Predict(_) | Block::Challenge(_), Some(id)) = (block, block.id()) else {
            continue;
        };
        let start = show(ReaderEvent::Show(id.to_owned()).into());
        places.push((format!("at #{id}"), start.clone()));
        let shown = shared.shown();
        let position = shown.player.position();
        let mut steps: Vec<String> = shown.steps_begun().map(str::to_owned).collect();
        steps.reverse();
        let steps = (position == 0 || shown.step_ends().contains(&position)).then_some(steps);
        drop(shown);
        let is_question = matches!(block, Block::Predict(_));
        let outcome = is_question.then(|| show(QuestionEvent::Reveal(id.to_owned()).into()));
        let winning_sweeps = winning_sweeps(shared, id);
        let answers = match block {
            Block::Challenge(challenge) => answers(page, challenge),
            _ => Vec::new(),
        };
        let accepted = shared
            .own()
            .page_state
            .work
            .attempts
            .get(id)
            .map(|it| it.accepted.clone());
        figures.push(SurveyedFigure {
            answers,
            winning_sweeps,
            accepted: accepted.unwrap_or_default(),
            block: id.to_owned(),
            steps,
            start,
            outcome,
        });
    }
    Survey {
        places,
        doubles,
        figures,
    }
}

/// Whether a game between a cell and the next one starts from that cell's world, in the same panels.
fn starts_game(session: &Session, cell: &str) -> bool {
    let panels = |id: &str| session.staging().of(id).map(|it| &it.panels);
    let is_game = |id: &str| {
        session
            .staging()
            .of(id)
            .is_some_and(Focus::is_played_in_picture)
    };
    let mut below = session
        .page_state
        .lesson
        .blocks
        .iter()
        .skip_while(|it| it.id() != Some(cell))
        .skip(1)
        .take_while(|it| !matches!(it, Block::Cell(_)));
    below.any(|block| {
        matches!(block, Block::Challenge(game)
            if is_game(&game.id) && panels(&game.id) == panels(cell) && session.start_of(game) == session.end_of(cell))
    })
}

fn is_reached(shared: &SharedSession) -> bool {
    let goals = shared.model().goals(false);
    let goals = goals.expect("a challenge has goals");
    goals.entries.iter().all(|it| it.state == GoalState::Met)
}

/// These drags never rest, so they leave the challenge unsolved.
fn winning_sweeps(shared: &SharedSession, id: &str) -> Vec<String> {
    if !shared.model().is_judged_live(id) {
        return Vec::new();
    }
    let own = shared.own();
    let draft = &own.page_state.work.attempts[id].start;
    let mut sweeps = Vec::new();
    for slider in own.staging().of(id).into_iter().flat_map(Focus::sliders) {
        let ends = slider
            .values
            .first()
            .into_iter()
            .chain(slider.values.last());
        sweeps.extend(ends.map(|value| slider.with_value(draft, value)));
    }
    drop(own);
    sweeps.retain(|text| {
        shared.update(FigureEvent::DragAnswer(id.to_owned(), text.clone()).into());
        is_reached(shared)
    });
    sweeps
}

fn answers(page: &HeadlessPage, challenge: &Challenge) -> Vec<SurveyedAnswer> {
    let shared = &page.0;
    let ChallengeKind::Commands { solution, .. } = &challenge.work else {
        return Vec::new();
    };
    let id = &challenge.id;
    let examples = challenge.rejects.iter().chain(&challenge.accepts);
    let give = |text: &String| {
        let text = text.trim_end().to_owned();
        // No picture is needed, so its run is left unfinished.
        shared.update(FigureEvent::DragAnswer(id.clone(), text.clone()).into());
        shared.update(FigureEvent::Rested(id.clone()).into());
        if !shared.model().is_judged_live(id) {
            page.send(ChallengeEvent::Try(id.clone()));
        }
        let model = shared.model();
        SurveyedAnswer {
            text,
            is_reached: is_reached(shared),
            is_solved: model.own().page_state.work.attempts[id].solved,
        }
    };
    examples
        .map(|it| &it.text)
        .chain([solution])
        .map(give)
        .collect()
}
