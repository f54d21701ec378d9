//! The work behind an attempt at a challenge: it is judged, and then played on a copy of the page's run.

use std::rc::Rc;

use lesson::{
    AnyCommand, AnyJudging, AnyPlayer, Challenge, Evidence, Lesson, Refusal, Sentence, Verdict,
};

use super::background_run::Steps;
use super::cells::{self, CommandOutput};

/// An attempt in progress.
#[derive(Clone, Debug)]
pub(super) struct AttemptRun {
    lesson: Rc<Lesson>,
    challenge: Challenge,
    commands: Vec<AnyCommand>,
    /// The page's run, at the challenge's start.
    player: AnyPlayer,
    judging: AnyJudging,
    playing: Option<Playing>,
}

/// A judged attempt whose commands are being played.
#[derive(Clone, Debug)]
struct Playing {
    verdict: Verdict,
    evidence: Evidence,
    is_looking: bool,
    /// The number of commands, with those of the judge.
    length: usize,
    steps: Steps,
}

/// A finished attempt.
pub(super) struct Played {
    /// `None` if the commands only look.
    pub verdict: Option<Verdict>,
    pub commands: usize,
    pub printed: Vec<CommandOutput>,
    /// The run that the stage shows next.
    pub player: AnyPlayer,
}

impl AttemptRun {
    pub(super) fn new(
        lesson: Rc<Lesson>,
        challenge: Challenge,
        commands: Vec<AnyCommand>,
        player: AnyPlayer,
    ) -> Self {
        let judging = AnyJudging::new(player.world_type(), &challenge, &lesson, &commands);
        Self {
            judging: judging.expect("the lesson's own test has read its cells and probes"),
            lesson,
            challenge,
            commands,
            player,
            playing: None,
        }
    }

    pub(super) fn cost(&self) -> u64 {
        self.judging.cost()
    }

    pub(super) fn progress(&self) -> Option<Sentence> {
        match &self.playing {
            Some(playing) => playing.steps.progress(),
            None => self.judging.progress(),
        }
    }

    /// Returns `false` if no work was left.
    pub(super) fn advance(&mut self) -> bool {
        if let Some(playing) = &mut self.playing {
            return !playing.evidence.is_cut_short && playing.steps.advance();
        }
        if !self.judging.advance() {
            self.playing = Some(self.play());
        }
        true
    }

    /// Commands run on their own branch from the challenge's start, followed by the judge's commands, on the seed that the verdict
    /// describes. Commands that only look run on a copy of that start.
    fn play(&mut self) -> Playing {
        let (verdict, evidence) = self.judging.finish();
        let (challenge, mut commands) = (&self.challenge, self.commands.clone());
        let world_type = self.player.world_type();
        let is_looking = !verdict.solved && world_type.is_only_looking(challenge, &commands);
        let mut player = match is_looking {
            true => AnyPlayer::starting_at(self.player.world().boxed()),
            false => {
                commands.extend(world_type.follow_up(challenge, &verdict));
                self.player.clone()
            }
        };
        let (length, mut steps) = (commands.len(), Vec::new());
        let is_reseeded = !is_looking && length > 0 && evidence.seed != self.lesson.seed;
        if is_reseeded {
            steps = lesson_so_far(&player);
            player.fork_with_seed(evidence.seed);
        }
        if length > 0 {
            steps.push((challenge.id.clone(), commands));
        }
        Playing {
            verdict,
            evidence,
            is_looking,
            length,
            steps: Steps::new(player, steps, !is_reseeded),
        }
    }

    /// The result, or `None` if the judge gave up or has not finished.
    pub(super) fn end(self) -> Option<Played> {
        let playing = self.playing.filter(|it| !it.evidence.is_cut_short)?;
        let mut player = playing.steps.end();
        let played = player.position() - playing.length..player.position();
        let entries = player.branch().log().range(played);
        let mut printed: Vec<CommandOutput> = entries.map(cells::output_of).collect();
        // The system's own error reply is ordinary output, which a verdict would fold away.
        if let Some(at) = playing
            .evidence
            .first_error
            .filter(|_| !playing.verdict.solved && !playing.is_looking)
            && let CommandOutput::Events(reply) = &printed[at]
        {
            printed[at] = CommandOutput::Refused(Refusal::new(reply.clone()));
        }
        if playing.is_looking {
            player = self.player;
        } else if let Some(commands) = playing.evidence.broken_after {
            player.seek(self.player.position() + commands);
        }
        Some(Played {
            verdict: (!playing.is_looking).then_some(playing.verdict),
            commands: self.commands.len(),
            printed,
            player,
        })
    }
}

/// The lesson's steps before the player's position.
pub(super) fn lesson_so_far(player: &AnyPlayer) -> Vec<(String, Vec<AnyCommand>)> {
    let script = &player.branches()[0];
    let step = |step: usize| {
        let entries = script.log().range(script.step_range(step));
        let commands = entries.map(|entry| entry.command().boxed()).collect();
        (script.steps()[step].name.clone(), commands)
    };
    (0..script.steps_begun(player.position()))
        .map(step)
        .collect()
}
