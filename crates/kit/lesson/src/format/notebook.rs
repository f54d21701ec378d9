//! Reads a notebook: a lesson that may have errors, and that a stranger may have written.
//!
//! It goes through the lessons' own parser. A block with an error then becomes code that shows its
//! text, and so does each block that needs it. What is left is a lesson that a page can play.

use hashes::{FNV_START, fnv1a};

use super::document::{Document, FrontMatterEntry, Item, is_id, unknown_block};
use super::english::link_targets;
use super::outline::{FencedText, Outline, front_value};
use super::{FenceDelimiter, Staging};
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::erased::WorldType;
use crate::experiment::Design;
use crate::text::{normalize, normalize_markers};
use crate::{Block, Lesson, MAX_ATTEMPT_COST, Probe, Prose, Sentence, Test, prose, say};

/// The value of `format:` that this release writes, and the highest that it reads.
pub const FORMAT: u64 = 1;

/// The most bytes of a notebook.
pub const TEXT_MAX: usize = 400_000;

/// The most paragraphs, cells and other blocks.
pub const BLOCKS_MAX: usize = 1_000;

/// The most challenges. A page compares each with the others.
pub const CHALLENGES_MAX: usize = 100;

/// The most seeds of a challenge.
const SEEDS_MAX: u64 = 10_000;

/// What the ID of a notebook's lesson starts with. No other lesson's can, so a notebook never touches the work on one.
pub const ID_PREFIX: &str = "notebook_";

/// The longest value of `notebook:`.
const IDENTITY_MAX: usize = 40;

/// The language of the code that stands for a block with an error.
pub const BROKEN: &str = "broken";

/// How often an error may spread to the blocks that need its block. After that, no block runs.
const ROUNDS_MAX: usize = 8;

/// The world that a notebook is read for.
#[derive(Clone, Copy)]
pub struct NotebookWorld<'a> {
    /// Its type.
    pub world_type: &'a dyn WorldType,
    /// See [`World::LANGUAGE`](crate::World::LANGUAGE).
    pub language: &'a str,
    /// The names of all worlds, which experiments may use.
    pub names: &'a [&'a str],
}

/// A notebook that has been read.
#[derive(Clone, Debug)]
pub struct Notebook {
    /// Its lesson, whose cells and probes all parse.
    pub lesson: Lesson,
    /// What its blocks ask the stage to show.
    pub staging: Staging,
    /// The first line of each block.
    pub lines: Vec<usize>,
    /// Its errors, by line.
    pub problems: Vec<Diagnostic>,
}

impl Notebook {
    /// Reads a text. `file` is the name used in diagnostics.
    ///
    /// # Errors
    /// It is past a limit, or in a later format.
    pub fn read(text: &str, file: &str, world: NotebookWorld) -> Result<Notebook, Diagnostic> {
        check_length(text).map_err(|it| refusal(file, it))?;
        Notebook::read_file(text, file, world)
    }

    /// The same for a download, which may be longer because it has the output of its cells.
    ///
    /// # Errors
    /// It has too many blocks, or is in a later format.
    pub fn read_file(text: &str, file: &str, world: NotebookWorld) -> Result<Notebook, Diagnostic> {
        let refusal = |reason| refusal(file, reason);
        check_format(text).map_err(refusal)?;
        let text = normalize_markers(&normalize(text));
        let blocks = Outline::of(&text).blocks;
        check_counts(&blocks).map_err(refusal)?;

        let mut problems = Diagnostics::in_file(file);
        let readable = without_broken_prose(&text, &blocks, &mut problems);
        let mut document = Document::read(&readable, &mut problems);
        document.items = one_item_each(std::mem::take(&mut document.items), &blocks);
        for (line, block) in &blocks {
            if let Some(cell) = FencedText::parse(block).filter(FencedText::is_cell)
                && cell.kind != world.language
            {
                problems.add(*line, unknown_block(&cell.kind, world.language));
            }
        }
        prepare_front(&mut document, world, &mut problems);

        let mut lesson = playable(&mut document, &blocks, world, &mut problems);
        link_targets(&lesson.blocks, &document, &mut problems);
        lesson.id = [ID_PREFIX, &identity(&text, &lesson)].concat();
        world.world_type.name().clone_into(&mut lesson.world);
        (lesson.laboratory, lesson.became, lesson.needs) = Default::default();
        let mut problems = problems.into_vec();
        problems.dedup();
        Ok(Notebook {
            lesson,
            staging: Staging::of_document(&document),
            lines: blocks.iter().map(|(line, _)| *line).collect(),
            problems,
        })
    }
}

impl Lesson {
    /// Whether it was read as a [`Notebook`].
    #[must_use]
    pub fn is_notebook(&self) -> bool {
        self.id.starts_with(ID_PREFIX)
    }
}

fn refusal(file: &str, (line, message): (usize, Sentence)) -> Diagnostic {
    let file = file.to_owned();
    Diagnostic {
        file,
        line,
        message,
    }
}

fn check_length(text: &str) -> Result<(), (usize, Sentence)> {
    if text.len() > TEXT_MAX {
        let breaks = text.as_bytes()[..TEXT_MAX].split(|byte| *byte == b'\n');
        let (has, most) = (text.len().div_ceil(1000), TEXT_MAX / 1000);
        let message = say!(
            "a notebook may have {most} KB, and this has {has} KB; split it in two",
            "笔记本最多 {most} KB，这一本有 {has} KB；请把它拆开",
        );
        return Err((breaks.count(), message));
    }
    Ok(())
}

/// Refuses a text in a later format.
///
/// # Errors
/// The line, and the reason.
pub fn check_format(text: &str) -> Result<(), (usize, Sentence)> {
    let format = front_value(text, "format").and_then(|it| it.parse().ok());
    let Some(format) = format.filter(|format| *format > FORMAT) else {
        return Ok(());
    };
    let at = text.lines().position(|line| line.starts_with("format"));
    Err((at.unwrap_or(0) + 1, later_format(format)))
}

fn later_format(format: u64) -> Sentence {
    say!(
        "this notebook has format {format}, and this release reads format {FORMAT}; open it with a newer Lockstep",
        "这个笔记本是第 {format} 版格式，当前版本只能读第 {FORMAT} 版；请用更新的 Lockstep 打开",
    )
}

fn check_counts(blocks: &[(usize, &str)]) -> Result<(), (usize, Sentence)> {
    let is_challenge =
        |block: &str| FencedText::parse(block).is_some_and(|it| it.kind == "challenge");
    let mut challenges = blocks.iter().filter(|(_, block)| is_challenge(block));
    let Some((line, _)) = blocks
        .get(BLOCKS_MAX)
        .or_else(|| challenges.nth(CHALLENGES_MAX))
    else {
        return Ok(());
    };
    let message = say!(
        "a notebook may have {BLOCKS_MAX} blocks, and {CHALLENGES_MAX} of them may be challenges; split it in two",
        "笔记本最多有 {BLOCKS_MAX} 个块，其中挑战最多 {CHALLENGES_MAX} 个；请把它拆开",
    );
    Err((*line, message))
}

/// Checks and removes the two keys that only a notebook writes.
pub(super) fn take_own_keys(document: &mut Document, diagnostics: &mut Diagnostics) {
    if let Some(FrontMatterEntry { value, line, .. }) = document.take_front("format") {
        diagnostics.needs_probes = false;
        match value.parse() {
            Ok(FORMAT) => {}
            Ok(later) if later > FORMAT => diagnostics.add(line, later_format(later)),
            _ => diagnostics.add(
                line,
                say!("expected `format: {FORMAT}`", "应为 `format: {FORMAT}`"),
            ),
        }
    }
    if let Some(entry) = document
        .take_front("notebook")
        .filter(|it| !is_identity(&it.value))
    {
        let message = say!(
            "expected up to {IDENTITY_MAX} lower-case letters, digits and `-` after `notebook:`",
            "`notebook:` 后面应为小写字母、数字或 `-`，最多 {IDENTITY_MAX} 个",
        );
        diagnostics.add(entry.line, message);
    }
}

fn is_identity(text: &str) -> bool {
    is_id(text) && text.len() <= IDENTITY_MAX
}

/// What tells the answers to this notebook from those to others: its `notebook:`, or else its title and world.
fn identity(text: &str, lesson: &Lesson) -> String {
    let given = front_value(text, "notebook").filter(|it| is_identity(it));
    let named = lesson.world.bytes().chain(lesson.title.bytes());
    given.unwrap_or_else(|| format!("{:016x}", fnv1a(FNV_START, named)))
}

fn prepare_front(document: &mut Document, world: NotebookWorld, problems: &mut Diagnostics) {
    let named = document.front.iter().find(|it| it.key == "world");
    if let Some(entry) = named.filter(|it| !world.names.contains(&&*it.value)) {
        problems.add(entry.line, unknown_world(&entry.value, world.names));
    }
    document.take_front("id");
    document.default_id_and_summary("notebook/en.md");
    document.default_minutes();
}

/// The error for a world that does not exist.
#[must_use]
pub fn unknown_world(world: &str, names: &[&str]) -> Sentence {
    let names = names.join(", ");
    say!(
        "there is no world `{world}`; expected one of {names}",
        "没有 `{world}` 这个系统；可选的有 {names}",
    )
}

/// Reports the errors of each block of prose by itself, and blanks it. An open HTML comment would otherwise hide all that follows.
fn without_broken_prose(
    text: &str,
    blocks: &[(usize, &str)],
    problems: &mut Diagnostics,
) -> String {
    let mut lines = Vec::from_iter(text.lines());
    for &(line, block) in blocks {
        let first = block.lines().next().unwrap_or_default();
        let before = problems.lines().len();
        if FenceDelimiter::opens(first).is_none() {
            prose::read(block, line, problems);
        }
        if problems.lines().len() > before {
            lines[line - 1..][..block.lines().count()].fill("");
            // A rule keeps the lists above and below it apart.
            lines[line - 1] = "***";
        }
    }
    lines.join("\n")
}

/// The item that starts in each block. One that has none, as it only defines links, gets an empty paragraph.
fn one_item_each(items: Vec<Item>, blocks: &[(usize, &str)]) -> Vec<Item> {
    let empty = |(line, _): &(usize, &str)| Item::Prose(Prose::Paragraph(Vec::new()), *line);
    let mut each = Vec::from_iter(blocks.iter().map(empty));
    for item in items.into_iter().rev() {
        if let Some(at) = block_at(item.line(), blocks) {
            each[at] = item;
        }
    }
    each
}

/// The index of the block that has a line, or that it follows.
fn block_at(line: usize, blocks: &[(usize, &str)]) -> Option<usize> {
    let begun = blocks.partition_point(|(first, _)| *first <= line);
    begun.checked_sub(1)
}

/// Turns the blocks with errors into code, until the rest has none.
fn playable(
    document: &mut Document,
    blocks: &[(usize, &str)],
    world: NotebookWorld,
    problems: &mut Diagnostics,
) -> Lesson {
    let broken = |problems: &Diagnostics| {
        let mut indexes = Vec::from_iter(problems.lines().filter_map(|it| block_at(it, blocks)));
        indexes.dedup();
        indexes
    };
    let mut round = 0;
    loop {
        let known = broken(problems);
        let is_last = round == ROUNDS_MAX;
        for (at, &(line, block)) in blocks.iter().enumerate() {
            let is_fence = matches!(document.items[at], Item::Fence(_));
            if known.binary_search(&at).is_ok() || is_last && is_fence {
                let (language, text) = (BROKEN.to_owned(), format!("{block}\n"));
                document.items[at] = Item::Prose(Prose::Code { language, text }, line);
            }
        }
        let front = document.front.clone();
        let lesson = Lesson::assemble(document, "", problems);
        document.front = front;
        check_commands(&lesson, world, problems);
        if is_last || broken(problems) == known {
            return lesson;
        }
        round += 1;
    }
}

/// Reports what a page could not play, or not in time.
fn check_commands(lesson: &Lesson, world: NotebookWorld, problems: &mut Diagnostics) {
    let world_type = world.world_type;
    let parse = |text: &str, first_line: usize, problems: &mut Diagnostics| {
        let commands = world_type.parse_script(text);
        commands.map_err(|it| problems.add(first_line + it.line - 1, it.error.message))
    };
    let check_probe = |probe: &Probe, problems: &mut Diagnostics| {
        drop(parse(&probe.command, probe.line, problems));
    };
    // A page draws its figures before it shows anything.
    let mut figures_cost: u64 = 0;
    for block in &lesson.blocks {
        match block {
            Block::Cell(cell) => {
                if parse(&cell.input, cell.line + 1, problems).is_ok_and(|it| it.is_empty()) {
                    problems.add(
                        cell.line,
                        ["the cell has no command", "这个单元格里没有命令"],
                    );
                }
            }
            Block::Predict(predict) => predict
                .probes
                .iter()
                .for_each(|it| check_probe(it, problems)),
            Block::Challenge(challenge) => {
                for condition in &challenge.conditions {
                    if let Test::Probe(probe) = &condition.test {
                        check_probe(probe, problems);
                    }
                }
                if challenge.seeds > SEEDS_MAX {
                    let message = say!(
                        "use at most {SEEDS_MAX} seeds",
                        "最多只能有 {SEEDS_MAX} 个种子"
                    );
                    problems.add(challenge.line, message);
                }
            }
            Block::Experiment(experiment) => {
                let named = Design::parse(&experiment.fields)
                    .ok()
                    .and_then(|it| it.world);
                if let Some(name) = named.filter(|it| !world.names.contains(&&**it)) {
                    problems.add(
                        experiment.line_of("world", 0),
                        unknown_world(&name, world.names),
                    );
                }
            }
            Block::Figure(figure) => {
                let commands = figure.draw.split(';').map(str::trim);
                let commands = commands.filter_map(|line| world_type.parse(line).ok());
                figures_cost = commands.fold(figures_cost, |sum, it| {
                    sum.saturating_add(world_type.cost(&*it))
                });
                if figures_cost > MAX_ATTEMPT_COST {
                    let message = [
                        "this figure takes too long to draw; use a cell",
                        "这幅图绘制起来太慢；请改用单元格",
                    ];
                    problems.add(figure.line, message);
                }
            }
            Block::Prose(_) | Block::Program(_) | Block::Callout(_) => {}
        }
    }
}
