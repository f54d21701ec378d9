//! Finds the paths by which another crate can name our exhaustive enums.
//!
//! It follows modules, re-exports and type aliases from each library's root, so it never sees a
//! binary or an integration test. It expands no macro: an enum that is written in a macro counts
//! for the module that has its text.

use std::collections::BTreeMap;

use super::source::{Sources, is_in_name, split_group, split_list};

/// Where an enum is defined.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Definition<'a> {
    pub file: &'a str,
    pub offset: usize,
}

/// The public paths of each exhaustive enum, except those through a module named `internal`.
pub(super) type Exports<'a> = BTreeMap<Definition<'a>, Vec<String>>;

/// `libraries` has the name of each crate, and the folder of its `lib.rs`.
pub(super) fn exhaustive_enums<'a>(
    sources: &'a Sources,
    libraries: &[(String, &str)],
) -> Exports<'a> {
    let mut tree = Tree {
        sources,
        modules: Vec::new(),
        roots: BTreeMap::new(),
    };
    for (name, folder) in libraries {
        let root = tree.add_module(None, folder.to_string());
        tree.roots.insert(name.clone(), root);
        tree.read_file(root, &[format!("{folder}/lib.rs")]);
    }
    let mut exports = Exports::new();
    for (name, root) in &tree.roots {
        tree.export(*root, name, &[], &mut exports);
    }
    exports
}

type ModuleId = usize;

struct Tree<'a> {
    sources: &'a Sources,
    modules: Vec<Module<'a>>,
    roots: BTreeMap<String, ModuleId>,
}

struct Module<'a> {
    parent: Option<ModuleId>,
    /// Where the files of its submodules are.
    folder: String,
    bindings: Vec<Binding<'a>>,
}

struct Binding<'a> {
    /// `*` for a glob import.
    name: &'a str,
    is_public: bool,
    target: Target<'a>,
}

#[derive(Clone)]
enum Target<'a> {
    Module(ModuleId),
    Exhaustive(Definition<'a>),
    /// A path that is still to be resolved.
    Import(Vec<&'a str>),
    /// Any other type. It matters because it shadows a glob import.
    OtherType,
}

/// The lookups in progress, since imports may form a cycle.
type Lookups<'a> = [(ModuleId, &'a str)];

impl<'a> Tree<'a> {
    fn add_module(&mut self, parent: Option<ModuleId>, folder: String) -> ModuleId {
        self.modules.push(Module {
            parent,
            folder,
            bindings: Vec::new(),
        });
        self.modules.len() - 1
    }

    fn read_file(&mut self, module: ModuleId, candidates: &[String]) {
        let found = candidates
            .iter()
            .find_map(|file| self.sources.get_key_value(file));
        let (file, source) = found.unwrap_or_else(|| {
            panic!("put the module in one of {candidates:?}: this lint does not follow `#[path]`")
        });
        self.read_items(module, file, &source.code);
    }

    fn read_items(&mut self, module: ModuleId, file: &'a str, mut code: &'a str) {
        while let Some(item) = Item::take(&mut code) {
            if item.attributes.contains(&"cfg(test)") {
                continue;
            }
            let (keyword, rest) = split_name(item.head);
            let targets = match keyword {
                "use" => imports(&[], rest),
                "mod" => vec![(rest, self.read_module(module, file, rest, item.body))],
                "enum" if !item.attributes.contains(&"non_exhaustive") => {
                    let offset = rest.as_ptr().addr() - self.sources[file].code.as_ptr().addr();
                    vec![(
                        split_name(rest).0,
                        Target::Exhaustive(Definition { file, offset }),
                    )]
                }
                "enum" | "struct" | "trait" => vec![(split_name(rest).0, Target::OtherType)],
                "type" => {
                    let aliased = rest.rsplit('=').next().unwrap_or_default();
                    let path = aliased.split('<').next().unwrap_or_default();
                    vec![(split_name(rest).0, Target::Import(segments(path).collect()))]
                }
                _ if keyword == "macro_rules" || opens_macro(item.head) => {
                    self.read_items(module, file, item.body.unwrap_or_default());
                    continue;
                }
                _ => continue,
            };
            for (name, target) in targets {
                self.modules[module].bindings.push(Binding {
                    name,
                    is_public: item.is_public,
                    target,
                });
            }
        }
    }

    fn read_module(
        &mut self,
        parent: ModuleId,
        file: &'a str,
        name: &str,
        body: Option<&'a str>,
    ) -> Target<'a> {
        let name = name.trim_start_matches("r#");
        let folder = format!("{}/{name}", self.modules[parent].folder);
        let files = [format!("{folder}.rs"), format!("{folder}/mod.rs")];
        let module = self.add_module(Some(parent), folder);
        match body {
            Some(body) => self.read_items(module, file, body),
            None => self.read_file(module, &files),
        }
        Target::Module(module)
    }

    /// Adds what `module` exports under `path`, which leads through the modules `above`.
    fn export(&self, module: ModuleId, path: &str, above: &[ModuleId], exports: &mut Exports<'a>) {
        if above.contains(&module) {
            return;
        }
        let above = [above, &[module]].concat();
        for name in self.public_names(module, &[]) {
            let path = format!("{path}::{name}");
            match self.look_up(module, name, &[]) {
                Some(Target::Module(inner)) if name != "internal" => {
                    self.export(inner, &path, &above, exports)
                }
                Some(Target::Exhaustive(definition)) => {
                    exports.entry(definition).or_default().push(path)
                }
                _ => {}
            }
        }
    }

    fn public_names(&self, module: ModuleId, importers: &[ModuleId]) -> Vec<&'a str> {
        let importers = [importers, &[module]].concat();
        let mut names = Vec::new();
        for binding in self.modules[module]
            .bindings
            .iter()
            .filter(|binding| binding.is_public)
        {
            if binding.name != "*" {
                names.push(binding.name);
            } else if let Some(Target::Module(from)) = self.resolve(module, binding, &[])
                && !importers.contains(&from)
            {
                names.extend(self.public_names(from, &importers));
            }
        }
        names.sort_unstable();
        names.dedup();
        names
    }

    /// The module or type that a name means in a module.
    fn look_up(
        &self,
        module: ModuleId,
        name: &'a str,
        pending: &Lookups<'a>,
    ) -> Option<Target<'a>> {
        match (name, self.modules[module].parent) {
            ("self", _) | ("crate", None) => return Some(Target::Module(module)),
            ("crate", Some(parent)) => return self.look_up(parent, name, pending),
            ("super", parent) => return parent.map(Target::Module),
            _ if pending.contains(&(module, name)) => return None,
            _ => {}
        }
        let pending = [pending, &[(module, name)]].concat();
        let named = |name: &'a str| {
            let bindings = self.modules[module].bindings.iter();
            bindings.filter(move |binding| binding.name == name)
        };
        if named(name).next().is_some() {
            return named(name).find_map(|binding| self.resolve(module, binding, &pending));
        }
        named("*").find_map(|glob| match self.resolve(module, glob, &pending)? {
            Target::Module(from) => self.look_up(from, name, &pending),
            _ => None,
        })
    }

    fn resolve(
        &self,
        module: ModuleId,
        binding: &Binding<'a>,
        pending: &Lookups<'a>,
    ) -> Option<Target<'a>> {
        let Target::Import(path) = &binding.target else {
            return Some(binding.target.clone());
        };
        let follow = |start, path: &[&'a str]| {
            path.iter()
                .try_fold(Target::Module(start), |target, name| match target {
                    Target::Module(module) => self.look_up(module, name, pending),
                    _ => None,
                })
        };
        follow(module, path).or_else(|| follow(*self.roots.get(*path.first()?)?, &path[1..]))
    }
}

struct Item<'a> {
    attributes: Vec<&'a str>,
    is_public: bool,
    /// From after the visibility to the body or the semicolon.
    head: &'a str,
    body: Option<&'a str>,
}

impl<'a> Item<'a> {
    /// Removes the first item from `code`.
    fn take(code: &mut &'a str) -> Option<Self> {
        // A macro's repetition leaves its operator behind.
        let mut rest = code.trim_start_matches(['*', '+', '?']).trim_ascii_start();
        let mut attributes = Vec::new();
        while let Some(group) = rest.strip_prefix('#') {
            let (attribute, after) = split_group(group.trim_start_matches('!'))?;
            attributes.push(attribute);
            rest = after.trim_ascii_start();
        }
        let is_public = rest.starts_with("pub ");
        if let Some(after) = rest.strip_prefix("pub") {
            rest = split_group(after)
                .map_or(after, |(_, after)| after)
                .trim_ascii_start();
        }
        let bytes = rest.as_bytes();
        let length = bytes.len();
        let mut at = 0;
        let body = loop {
            if at == length {
                return None;
            }
            match bytes[at] {
                b';' => {
                    *code = &rest[at + 1..];
                    break None;
                }
                b'(' | b'[' | b'{' => {
                    let (inside, after) = split_group(&rest[at..])?;
                    if bytes[at] == b'{' && !rest.starts_with("use ") || opens_macro(&rest[..at]) {
                        *code = after;
                        break Some(inside);
                    }
                    at = length - after.len();
                }
                _ => at += 1,
            }
        };
        Some(Item {
            attributes,
            is_public,
            head: rest[..at].trim_ascii_end(),
            body,
        })
    }
}

/// Whether the next group is a macro's input, the output of one of its rules, or a repetition.
fn opens_macro(head: &str) -> bool {
    matches!(head.as_bytes(), [.., b'!' | b'$'] | [.., b'=', b'>'])
}

fn split_name(code: &str) -> (&str, &str) {
    let end = code.find(|letter| !is_in_name(letter) && letter != '$');
    let (name, rest) = code.split_at(end.unwrap_or(code.len()));
    (name, rest.trim_ascii_start())
}

fn segments(path: &str) -> impl Iterator<Item = &str> {
    path.split(':')
        .map(str::trim_ascii)
        .filter(|segment| !segment.is_empty())
}

/// The names that a `use` tree binds.
fn imports<'a>(prefix: &[&'a str], tree: &'a str) -> Vec<(&'a str, Target<'a>)> {
    let mut path = prefix.to_vec();
    if let Some((start, list)) = tree.split_once('{') {
        path.extend(segments(start));
        let trees =
            split_list(list.strip_suffix('}').unwrap_or(list)).filter(|tree| !tree.is_empty());
        return trees.flat_map(|tree| imports(&path, tree)).collect();
    }
    let mut words = tree.split_ascii_whitespace();
    path.extend(segments(words.next().unwrap_or_default()));
    path.pop_if(|last| *last == "self");
    let name = words.next_back().or(path.last().copied());
    path.pop_if(|last| *last == "*");
    vec![(name.unwrap_or_default(), Target::Import(path))]
}
