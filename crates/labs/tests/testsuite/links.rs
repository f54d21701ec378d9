//! Share links of earlier releases keep their spelling, even where a command has a new name.

use std::fs;
use std::path::Path;

use labs::worlds::{self, Task};
use lesson::{Link, World};

struct Respelled(Link);

impl Task for Respelled {
    type Output = Vec<String>;

    fn run<W: World>(self) -> Vec<String> {
        let actions = self.0.actions.iter().zip(self.0.read::<W>());
        let respelled = actions.filter_map(|(action, command)| {
            let now = command.map_or_else(|error| error.to_string(), |it| W::link_spelling(&it));
            // The first command may carry a comment that names the world's version.
            let was = action.command.split(" # ").next().unwrap_or_default();
            (now != was).then(|| format!("`{was}` is now `{now}`"))
        });
        respelled.collect()
    }
}

#[test]
fn the_commands_of_stored_links_are_spelled_as_they_were() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compat/fa12af9");
    let mut links = 0;
    for file in folders::internal::list(folder).unwrap() {
        let text = fs::read_to_string(file.path()).unwrap();
        let Some((_, rest)) = text.split_once("\"link\": \"#v1.") else {
            continue;
        };
        let hash = format!("#v1.{}", rest.split('"').next().unwrap());
        let link = Link::decode(&hash, &worlds::NAMES).unwrap();
        let respelled = worlds::visit(&link.world.clone(), Respelled(link)).unwrap();
        assert!(respelled.is_empty(), "{hash}: {respelled:#?}");
        links += 1;
    }
    assert!(links >= 15, "only {links} links were found");
}
