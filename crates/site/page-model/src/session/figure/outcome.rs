//! What a prediction plays once it is answered: its probes, which prove the answer.

use lesson::{Answer, AnyCommand, Block, NamedOutcome, Predict, Prose};

use crate::session::Session;

/// The verbs with which a probe only prints what the picture already shows. Their caption would replace that of the result.
const PRINTS_STATE: [&str; 6] = [
    "show",
    "counts",
    "hashed",
    "status",
    "stats",
    "endpoint status",
];

pub(super) struct Outcome {
    /// The position of the lesson's run at which it begins.
    pub start: usize,
    pub commands: Vec<AnyCommand>,
    /// How many of them only set up the case, and so stay out of the film.
    pub setup: usize,
    pub panels: Vec<String>,
}

impl Session {
    pub(super) fn outcome(&self, question: &Predict) -> Outcome {
        let staging = self.staging();
        let panels = |id: &str| {
            staging
                .of(id)
                .map(|it| it.panels.clone())
                .unwrap_or_default()
        };
        let logged = |range| {
            let entries = self.script.branch().log().range(range);
            Vec::from_iter(entries.map(|entry| entry.command().boxed()))
        };
        let named = staging.of(&question.id).and_then(|focus| focus.outcome());
        let script = self.script.branch();
        if let Some(NamedOutcome::Cell(id)) = named
            && let Some(step) = script.step_named(id)
        {
            let step = script.step_range(step);
            let start = super::plan::first_frame(step.clone(), staging.of(id));
            let (commands, panels) = (logged(start..step.end), panels(id));
            return Outcome {
                start,
                commands,
                setup: 0,
                panels,
            };
        }
        let asked = self.end_of(self.cell_above(&question.id));
        let probed = question.at.as_ref().map_or(asked, |cell| self.end_of(cell));
        let start = asked.min(probed);
        let mut commands = logged(start..probed);
        let is_own_case = commands.is_empty();
        let mut first_printed = None;
        for probe in &question.probes {
            first_printed = first_printed.or(probe.prints.as_ref().map(|_| commands.len()));
            let parsed = self.player.world_type().parse_script(&probe.command);
            commands.extend(parsed.unwrap_or_default());
        }
        let prints_state = |command: &AnyCommand| {
            let line = command.to_string() + " ";
            PRINTS_STATE.iter().any(|verb| {
                line.strip_prefix(verb)
                    .is_some_and(|rest| rest.starts_with(' '))
            })
        };
        while commands.len() > 1 && commands.last().is_some_and(prints_state) {
            commands.pop();
        }
        let panels = match (named, &question.answer) {
            (Some(NamedOutcome::Panels(named)), _) => named.to_vec(),
            // The picture marks the objects that you could point at.
            (_, Answer::Point { .. }) => panels(&question.id),
            _ => panels(
                self.next_cell_in_section(&question.id)
                    .unwrap_or(&question.id),
            ),
        };
        let setup = first_printed.filter(|at| is_own_case && *at < commands.len());
        Outcome {
            start,
            commands,
            setup: setup.unwrap_or(0),
            panels,
        }
    }

    fn next_cell_in_section(&self, id: &str) -> Option<&str> {
        let blocks = self.page_state.lesson.blocks.iter();
        let below = blocks.skip_while(|block| block.id() != Some(id));
        let mut section =
            below.take_while(|block| !matches!(block, Block::Prose(Prose::Heading { .. })));
        section.find(|block| matches!(block, Block::Cell(_)))?.id()
    }
}
