//! A three-way merge of two copies of a lesson's work, block by block.
//!
//! A block that only one side has changed since their common base takes that change. If both have
//! changed it, the *winner's* text goes into the editor, and the caller keeps the other as a
//! version. Marks are never lost. The run is one more block, since its commands depend on each other.

use lesson::{SavedAttempt, SavedBranch, SavedCell, SavedWork};

use super::figures;
use super::versions::Versions;

/// Whether a text is the one that a block starts with. Only a lesson's own page knows that.
pub type IsStarter<'a> = &'a dyn Fn(&str, &str) -> bool;

/// Merges a file's work with the learner's own. They have no common base, and the file wins,
/// except with a text that is among the `versions` of the learner's own work.
pub fn imported(
    file: &SavedWork,
    own: &SavedWork,
    versions: &Versions,
    is_starter: IsStarter,
) -> SavedWork {
    let mut merged = merge(&SavedWork::default(), file, own, is_starter);
    keep_successors(&mut merged, own, versions, is_starter);
    // A draft from elsewhere does not displace a solution.
    for attempt in own.attempts.iter().filter(|it| is_solution(it)) {
        let is_draft = |it: &SavedAttempt| it.id == attempt.id && accepted(it).is_empty();
        let merged = merged.attempts.iter_mut().find(|it| it.id == attempt.id);
        if let Some(merged) = merged.filter(|_| file.attempts.iter().any(is_draft)) {
            merged.text.clone_from(&attempt.text);
            merged.last = None;
        }
    }
    merged
}

/// Gives each block its own text back if the merged one is an earlier version of it.
fn keep_successors(
    merged: &mut SavedWork,
    own: &SavedWork,
    versions: &Versions,
    is_starter: IsStarter,
) {
    let succeeds = |block: &str, own: &str, merged: &str| {
        let is_written = !own.trim().is_empty() && !is_starter(block, own);
        is_written && own != merged && versions.of(block).any(|old| same_text(&old.text, merged))
    };
    let has_own_run = same_run(merged, own);
    for cell in &mut merged.cells {
        let is_same = |own: &&SavedCell| own.id == cell.id && own.added_after == cell.added_after;
        if let Some(own) = own.cells.iter().find(is_same)
            && succeeds(&own.id, &own.text, &cell.text)
        {
            cell.clone_from(own);
            if !has_own_run {
                cell.printed.clear();
            }
        }
    }
    let has_own_conditions = merged.version == own.version;
    for attempt in &mut merged.attempts {
        let Some(own) = own.attempts.iter().find(|own| own.id == attempt.id) else {
            continue;
        };
        let is_outdated = succeeds(&own.id, &own.text, &attempt.text);
        if is_outdated && is_solution(own) || succeeds(&own.id, accepted(own), accepted(attempt)) {
            attempt.accepted = accepted(own).to_owned();
        }
        if is_outdated {
            attempt.text.clone_from(&own.text);
            attempt.last = own.last.clone().filter(|_| has_own_conditions);
        }
    }
}

/// Merges two copies that have both descended from `base`.
pub fn merge(
    base: &SavedWork,
    winner: &SavedWork,
    loser: &SavedWork,
    is_starter: IsStarter,
) -> SavedWork {
    let (leader, follower) = match has_later_run(base, loser, winner) {
        true => (loser, winner),
        false => (winner, loser),
    };
    let mut merged = leader.clone();
    // A position counts the commands of its own version of the lesson.
    if leader.branches.is_empty() && same_run(leader, follower) {
        merged.position = winner.position;
    }
    merged.cells = cells(base, winner, loser, leader);
    merged.answers = blocks(
        [base, winner, loser].map(|work| &work.answers[..]),
        |answer| &answer.id,
        |_, winner, _| winner.clone(),
    );
    // A verdict refers to the conditions of its own version of the lesson.
    let attempts = |work: &SavedWork| {
        let mut attempts = work.attempts.clone();
        for attempt in attempts
            .iter_mut()
            .filter(|_| work.version != leader.version)
        {
            attempt.last = None;
        }
        attempts
    };
    merged.attempts = blocks(
        [&attempts(base), &attempts(winner), &attempts(loser)],
        |attempt| &attempt.id,
        |base, winner, loser| attempt(base, winner, loser, is_starter),
    );
    let reached = follower.reached.iter();
    let reached = reached.filter(|id| !leader.reached.contains(id));
    merged.reached.extend(reached.cloned());
    merged.reached.retain(|item| !figures::is_item(item));
    let keyed = [base, winner, loser].map(figures::keyed);
    let figures = blocks(
        keyed.each_ref().map(Vec::as_slice),
        |(key, _)| key,
        |_, winner, _| winner.clone(),
    );
    merged.reached.extend(figures.into_iter().map(|it| it.1));
    merged
}

/// Whether the loser's run is the one to keep.
fn has_later_run(base: &SavedWork, loser: &SavedWork, winner: &SavedWork) -> bool {
    if !loser.has_work() && !base.has_work() || same_run(loser, base) {
        return false;
    }
    same_run(winner, base) || continues(loser, winner) && !same_run(loser, winner)
}

/// Merges lists of blocks. `resolve` gets those that both sides have changed. A change takes
/// precedence over a removal.
fn blocks<T: Clone + PartialEq>(
    [base, winner, loser]: [&[T]; 3],
    id: impl Fn(&T) -> &String,
    resolve: impl Fn(Option<&T>, &T, &T) -> T,
) -> Vec<T> {
    let find = |list: &'_ [T], wanted: &T| list.iter().position(|it| id(it) == id(wanted));
    let others = loser.iter().filter(|it| find(winner, it).is_none());
    let merged = |block: &T| {
        let [base, winner, loser] =
            [base, winner, loser].map(|list| find(list, block).map(|at| &list[at]));
        match (winner, loser) {
            _ if loser == base || loser == winner => winner.cloned(),
            _ if winner == base => loser.cloned(),
            (Some(winner), Some(loser)) => Some(resolve(base, winner, loser)),
            _ => winner.or(loser).cloned(),
        }
    };
    winner.iter().chain(others).filter_map(merged).collect()
}

/// The merged cells. Only those of the `leader`, whose run is kept, keep their output.
fn cells(
    base: &SavedWork,
    winner: &SavedWork,
    loser: &SavedWork,
    leader: &SavedWork,
) -> Vec<SavedCell> {
    let bare = |cell: &SavedCell| SavedCell {
        printed: String::new(),
        stopped: false,
        ..cell.clone()
    };
    let [base, winner, mut loser] =
        [base, winner, loser].map(|work| work.cells.iter().map(bare).collect::<Vec<_>>());
    // Earlier releases numbered added cells from 1, so one ID can name two different cells.
    for at in 0..loser.len() {
        let cell = &loser[at];
        let is_other = |it: &SavedCell| it.id == cell.id && it.added_after != cell.added_after;
        if base.iter().any(|it| it.id == cell.id) || !winner.iter().any(is_other) {
            continue;
        }
        let is_copy = |it: &&SavedCell| it.added_after == cell.added_after && it.text == cell.text;
        let mut id = cell.id.clone();
        while winner.iter().chain(&loser).any(|it| it.id == id) {
            id.push('0');
        }
        loser[at].id = winner.iter().find(is_copy).map_or(id, |it| it.id.clone());
    }
    let mut merged = blocks(
        [&base, &winner, &loser],
        |cell| &cell.id,
        |_, winner, _| winner.clone(),
    );
    for cell in &mut merged {
        if let Some(played) = leader.cells.iter().find(|it| bare(it) == *cell) {
            cell.clone_from(played);
        }
    }
    merged
}

/// An attempt that both sides have changed.
fn attempt(
    base: Option<&SavedAttempt>,
    winner: &SavedAttempt,
    loser: &SavedAttempt,
    is_starter: IsStarter,
) -> SavedAttempt {
    let has_typed = match base {
        Some(base) => winner.text != base.text,
        None => !is_starter(&winner.id, &winner.text),
    };
    let typist = if has_typed { winner } else { loser };
    let has_solved = !accepted(winner).is_empty()
        && (accepted(loser).is_empty() || base.map(accepted) != Some(accepted(winner)));
    let solver = if has_solved { winner } else { loser };
    SavedAttempt {
        hints: winner.hints.max(loser.hints),
        tries: winner.tries.max(loser.tries),
        solved: winner.solved || loser.solved,
        accepted: accepted(solver).to_owned(),
        ..typist.clone()
    }
}

/// The latest answer that solved a challenge. Work from early releases has only the latest text.
pub fn accepted(attempt: &SavedAttempt) -> &str {
    if attempt.solved && attempt.accepted.is_empty() {
        &attempt.text
    } else {
        &attempt.accepted
    }
}

fn is_solution(attempt: &SavedAttempt) -> bool {
    attempt.solved && same_text(&attempt.text, accepted(attempt))
}

/// The ID and the text of each cell and attempt.
pub fn texts(work: &SavedWork) -> impl Iterator<Item = (&str, &str)> {
    let cells = work.cells.iter().map(|it| (&*it.id, &*it.text));
    cells.chain(work.attempts.iter().map(|it| (&*it.id, &*it.text)))
}

/// The text that some work has for a block.
pub fn text_of<'a>(work: &'a SavedWork, block: &str) -> Option<&'a str> {
    Some(texts(work).find(|(id, _)| *id == block)?.1)
}

/// Whether two texts differ only in their final line breaks, which saving changes.
pub fn same_text(one: &str, other: &str) -> bool {
    one.trim_end_matches('\n') == other.trim_end_matches('\n')
}

/// Whether both have the same commands. In a playground, the version is the seed.
pub fn same_run(one: &SavedWork, other: &SavedWork) -> bool {
    one.version == other.version && one.branches == other.branches
}

/// Whether the run of `later` has all the commands of `earlier`, in their places.
pub fn continues(later: &SavedWork, earlier: &SavedWork) -> bool {
    fn lines(branch: &SavedBranch) -> impl Iterator<Item = &str> {
        branch.steps.iter().flat_map(|step| step.script.lines())
    }
    let extends = |(later, earlier): (&SavedBranch, &SavedBranch)| {
        let mut own = lines(later);
        later.from == earlier.from && lines(earlier).all(|line| own.next() == Some(line))
    };
    earlier.branches.is_empty()
        || later.version == earlier.version
            && later.branches.len() >= earlier.branches.len()
            && later.branches.iter().zip(&earlier.branches).all(extends)
}
