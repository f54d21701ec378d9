//! Writes the service that calls the learner's Raft and reads its apply channel.

use super::go;
use crate::outline::Outline;
use crate::skeleton::{Package, split};
use crate::{Skeleton, SourceFile};

/// Where `ApplyMsg` and `Persister` are declared, and which fields `ApplyMsg` has.
pub(super) struct Api {
    imports: String,
    package: &'static str,
    disk: &'static str,
    fields: Vec<String>,
    /// Whether our `raftapi` stands in for the course's.
    pub is_ours: bool,
}

impl Api {
    pub fn find(
        package: &Package,
        outlines: &[Outline],
        others: &[SourceFile],
        skeleton: Skeleton,
    ) -> Api {
        let fields = |outline: &Outline| -> Option<Vec<String>> {
            Some(
                outline
                    .fields("ApplyMsg")?
                    .iter()
                    .map(|it| it.0.to_owned())
                    .collect(),
            )
        };
        let mut api = Api {
            imports: String::new(),
            package: "learner",
            disk: "learner",
            fields: Vec::new(),
            is_ours: false,
        };
        let mut own = outlines.iter().find_map(fields);
        if skeleton >= Skeleton::Y2025 {
            // The learner may have added fields to the course's raftapi, which lies beside their package.
            let mut theirs = package.beside("raftapi", others);
            let theirs =
                theirs.find_map(|it| Some((split(&it.path).0, fields(&Outline::new(&it.text))?)));
            api.is_ours = theirs.is_none();
            let path = theirs
                .as_ref()
                .map_or("raftapi".into(), |it| format!("./{}", it.0));
            let uses_api = outlines.iter().any(|it| it.mentions("raftapi"));
            if uses_api {
                api.package = "raftapi";
                api.imports += &format!("import raftapi {path:?}\n");
                own = theirs
                    .map(|it| it.1)
                    .or_else(|| fields(&Outline::new(include_str!("../go/raftapi.go"))));
            }
            if !outlines.iter().any(|it| it.fields("Persister").is_some()) {
                api.disk = "tester";
                api.imports += "import tester \"tester1\"\n";
            }
        }
        api.fields = own.unwrap_or_default();
        api
    }

    pub fn main(&self, directory: &str, is_conditional: bool) -> String {
        let has = |name: &str| self.fields.iter().any(|it| it == name);
        let mut receive = String::new();
        if has("SnapshotValid") && has("Snapshot") && has("SnapshotIndex") {
            let term = if has("SnapshotTerm") {
                "m.SnapshotTerm"
            } else {
                "0"
            };
            receive += &format!(
                "if m.SnapshotValid {{ install({term}, m.SnapshotIndex, m.Snapshot, {is_conditional}); return }}\n"
            );
        }
        if has("CommandValid") && has("Command") && has("CommandIndex") {
            receive += "if m.CommandValid { apply(m.CommandIndex, m.Command) }\n";
        }
        let directory = if directory.is_empty() { "." } else { directory };
        let head = format!(
            "package main\nimport learner {:?}\nimport \"labrpc\"\n{}",
            format!("./{directory}"),
            self.imports
        );
        let body = format!(
            "{}\nfunc receive(m API.ApplyMsg) {{\n{receive}}}\n",
            go(&[include_str!("../go/main.go")])
        );
        head + &body.replace("API", self.package).replace("DISK", self.disk)
    }
}
