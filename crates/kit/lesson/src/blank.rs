//! A playground is a lesson without blocks, so it saves, exports and shares its run as a lesson does.
//!
//! Unlike a lesson it takes any seed. Its version names the seed, and so does all work that is saved from it.

use crate::player::AnyPlayer;
use crate::{Lesson, Player, SavedBranch, SavedStep, SavedWork, World};

const VERSION_PREFIX: &str = "seed-";

/// The id under which a world's playground saves its work.
#[must_use]
pub fn playground_id(world: &str) -> String {
    format!("play-{world}")
}

impl Lesson {
    /// The blank lesson of a world's playground.
    #[must_use]
    pub fn blank(world: &str, title: String, summary: String) -> Lesson {
        Lesson {
            file: String::new(),
            id: playground_id(world),
            world: world.to_owned(),
            seed: 1,
            minutes: 0,
            needs: Vec::new(),
            sources: Vec::new(),
            became: Vec::new(),
            laboratory: true,
            title,
            subtitle: String::new(),
            summary,
            learned: String::new(),
            blocks: Vec::new(),
            version: format!("{VERSION_PREFIX}1"),
        }
    }

    /// Whether it is the blank lesson of a playground.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        self.laboratory && self.blocks.is_empty()
    }

    /// A copy of this blank lesson with another seed.
    #[must_use]
    pub fn with_seed(&self, seed: u64) -> Lesson {
        Lesson {
            seed,
            version: format!("{VERSION_PREFIX}{seed}"),
            ..self.clone()
        }
    }
}

impl SavedWork {
    /// The seed of a playground's saved work.
    #[must_use]
    pub fn playground_seed(&self) -> Option<u64> {
        self.version.strip_prefix(VERSION_PREFIX)?.parse().ok()
    }

    /// Work for the world's playground, with a player's commands up to its position.
    #[must_use]
    pub fn for_playground<W: World>(player: &Player<W>, seed: u64) -> SavedWork {
        AnyPlayer::of(player).playground_work(seed)
    }
}

impl AnyPlayer {
    /// See [`SavedWork::for_playground`].
    pub fn playground_work(&self, seed: u64) -> SavedWork {
        let done = self.branch().log().range(0..self.position());
        let steps = done.enumerate().map(|(at, entry)| {
            let line = entry.command().to_string();
            let line = if at == 0 {
                self.start().tag_variant(line)
            } else {
                line
            };
            SavedStep {
                name: String::new(),
                continues: false,
                script: line + "\n",
            }
        });
        SavedWork {
            lesson: playground_id(self.world_type().name()),
            version: format!("{VERSION_PREFIX}{seed}"),
            branches: vec![SavedBranch {
                name: "main".to_owned(),
                from: None,
                steps: steps.collect(),
            }],
            position: self.position(),
            ..SavedWork::default()
        }
    }
}
