//! Changes keys of the front matter, and leaves the other lines as they were written.

use crate::Draft;

fn has_key(line: &str, key: &str) -> bool {
    line.split_once(':')
        .is_some_and(|(own, _)| own.trim_end() == key)
}

impl Draft {
    /// Sets a key. A new one comes first.
    pub fn set_front(&mut self, key: &str, value: &str) {
        let entry = format!("{key}: {value}");
        let mut lines = Vec::from_iter(self.front.lines());
        let opening = lines.iter().position(|line| line.trim() == "---");
        match (lines.iter().position(|line| has_key(line, key)), opening) {
            (Some(at), _) => lines[at] = &entry,
            (None, Some(opening)) => lines.insert(opening + 1, &entry),
            (None, None) => lines = vec!["---", &entry, "---"],
        }
        self.front = lines.join("\n").into();
    }

    /// Removes keys, each with the list below it.
    pub(crate) fn remove_front(&mut self, keys: &[&str]) {
        let mut is_removed = false;
        let kept = self.front.lines().filter(|line| {
            let is_item = line.trim_start().starts_with("- ");
            is_removed = is_removed && is_item || keys.iter().any(|key| has_key(line, key));
            !is_removed
        });
        self.front = Vec::from_iter(kept).join("\n").into();
    }
}
