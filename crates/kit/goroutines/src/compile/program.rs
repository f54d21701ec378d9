//! The whole program: what gets compiled, and the order of initialization.

use std::collections::{BTreeMap, BTreeSet};

use super::package::{Member, receiver_name};
use super::{Compiler, Context, Entity, Hook, Location, Program, START};
use crate::code::{Code, Instruction, Storage};
use crate::error::CompileResult;
use crate::library::third_party::is_id_library;
use crate::module::Lines;
use crate::syntax::Declaration;
use crate::types::{Kind, Signature, Type};
use crate::{CompileError, Position, library};

impl<'a> Compiler<'a> {
    /// The pass that checks the user's code, including generic code that nothing instantiates.
    pub(super) fn check(&mut self) -> CompileResult<()> {
        self.check_files()?;
        self.drain()?;
        self.check_imports_are_used()?;
        self.check_defined_types()
    }

    fn check_defined_types(&mut self) -> CompileResult<()> {
        for (kind, position) in std::mem::take(&mut self.output.defined) {
            self.cells(kind, position)?;
        }
        Ok(())
    }

    pub(super) fn program(&mut self) -> CompileResult<Program> {
        let inits = self.check_files()?;
        let main = match self.member(0, "main", START)? {
            Some(Entity::Function(main)) => Some(self.callees[main].number),
            _ if self.options.is_module => None,
            _ => return Err(START.invalid("function main is undeclared in the main package")),
        };
        let runtime = self.import("runtime", START)?;
        let (Some(Entity::Type(runtime_error)), Some(Entity::Function(crash))) = (
            self.member(runtime, "failure", START)?,
            self.member(runtime, "crash", START)?,
        ) else {
            panic!("package runtime is incomplete");
        };
        let crash = self.refer(crash);
        self.make_dynamic(runtime_error);
        self.drain()?;
        self.check_imports_are_used()?;
        self.start_function(inits, main)?;
        self.check_defined_types()?;
        for kind in 0..self.types.infos.len() {
            self.cells(Type(kind as u32), START)?;
        }
        self.record_library_writes();
        let plans = self.prepare_reflection()?;
        let operand_site = self.site("[]any".into(), Type::ANY, Storage::Elements);
        if let Some(mark) = self.options.mark_printing {
            mark(self);
        }
        self.debug(Hook::Program);
        let mut output = std::mem::take(&mut self.output);
        for code in &mut output.functions {
            code.translations
                .resize_with(code.instructions.len(), Default::default);
        }
        let mut program = Program {
            functions: output.functions,
            types: self.types.clone(),
            sites: output.sites,
            globals: output.globals,
            runtime_error,
            crash,
            operand_site,
            plans,
            reads_clock: output.reads_clock,
            has_late_clock: self.options.has_late_clock
                || self
                    .packages
                    .iter()
                    .any(|package| is_id_library(package.path)),
            is_module: self.options.is_module,
            has_stored_seeds: self.options.has_stored_seeds,
            has_old_timers: self.units.iter().any(|it| it.has_old_timers),
            lines: Lines::default(),
            entries: BTreeMap::new(),
            variables: BTreeMap::new(),
            globals_info: output.globals_info,
        };
        if program.is_module {
            self.export_main(&mut program);
        }
        Ok(program)
    }

    /// Moves an error in supplied code to where the user instantiated that code. In a module, any other error in the standard
    /// library gets a position that no file has.
    pub(super) fn attribute(&self, mut error: Box<CompileError>) -> Box<CompileError> {
        if let Some(lacked) = &self.output.lacked
            && lacked.place.line == error.place.line
            && error.message.contains("missing method")
        {
            error.clone_from(lacked);
        }
        match self.contexts[0].environment.requested_at {
            Some(position) if !self.is_user() => error.place = position,
            _ if self.options.is_module && self.package >= self.units.len() => {
                error.place = Position::default()
            }
            _ => {}
        }
        error
    }

    /// Checks every declaration of the user's and of package `main`. Returns the `init` functions, each after its rank.
    fn check_files(&mut self) -> CompileResult<Vec<(usize, usize)>> {
        self.new_function(Code::default());
        self.contexts.push(Context::new("main", 0));
        self.add_units()?;
        let mut files: Vec<(usize, usize)> = (self.files.iter().enumerate())
            .map(|(at, file)| (self.units[file.package].rank, at))
            .collect();
        files.sort();
        let mut inits = Vec::new();
        for (rank, file) in files {
            let outer = self.enter_file(file, Context::new("main", 0));
            for declaration in &self.files[file].syntax.declarations {
                let is_init =
                    matches!(declaration, Declaration::Function(name, _) if &*name.text == "init");
                let is_checking = self.options.is_checking;
                if self.is_user() || !is_checking && (self.package == 0 || is_init) {
                    inits.extend(self.top_level(declaration)?.map(|it| (rank, it)));
                    if is_checking {
                        self.check_if_generic(declaration)?;
                    }
                }
            }
            self.leave_file(outer);
        }
        Ok(inits)
    }

    /// Checks a declaration of the current file. Returns the number of an `init` function.
    fn top_level(&mut self, declaration: &'a Declaration) -> CompileResult<Option<usize>> {
        let Declaration::Function(name, function) = declaration else {
            match declaration.names().iter().find(|it| &*it.text != "_") {
                Some(name) => self
                    .member(self.package, &name.text, name.position)
                    .map(drop)?,
                None => self.resolve(self.file, declaration)?,
            }
            return Ok(None);
        };
        if function.has_generic_receiver() {
            return self.check_generic_receiver(function).map(|()| None);
        }
        if !function.type_parameters.is_empty() {
            return Ok(None);
        }
        let known = match receiver_name(function) {
            Some(kind) => self.declared_method(self.package, &kind.text, &name.text)?,
            None if function.receiver.is_some() => None,
            None => match self.member(self.package, &name.text, name.position)? {
                Some(Entity::Function(callee)) => Some(callee),
                _ => None,
            },
        };
        let callee = match known {
            Some(callee) => callee,
            None => self.callee(name, function)?,
        };
        let number = self.refer(callee);
        if self.options.is_checking {
            self.queue.push(callee);
        }
        let is_entry = function.receiver.is_none()
            && (&*name.text == "init" || &*name.text == "main" && self.package == 0);
        if is_entry
            && **self.types.kind(self.callees[callee].signature)
                != Kind::Function(Signature::default())
        {
            return Err(name.position.invalid(format!(
                "func {} must have no arguments and no return values",
                name.text
            )));
        }
        Ok((is_entry && &*name.text == "init").then_some(number))
    }

    /// Compiles every function that is used, and the method set of every type that needs one.
    fn drain(&mut self) -> CompileResult<()> {
        let (mut functions, mut types, mut addressed) = (0, 0, 0);
        loop {
            if let Some(instance) = self.generics.unchecked.pop_front() {
                self.check_instance(&instance)?;
            } else if !self.output.keys.is_empty() {
                self.check_map_keys()?;
            } else if let Some(&callee) = self.queue.get(functions) {
                self.declared_function(callee)?;
                functions += 1;
            } else if let Some(&kind) = self.output.dynamic.get(types) {
                self.build_method_set(kind)?;
                types += 1;
            } else if let Some(&kind) = self.output.dynamic.get(addressed)
                && self.uses("mirror")
            {
                self.make_pointer_dynamic(kind);
                addressed += 1;
            } else {
                return Ok(());
            }
        }
    }

    /// Generates function 0. Each package initializes its variables and then calls its `init` functions.
    fn start_function(
        &mut self,
        inits: Vec<(usize, usize)>,
        main: Option<usize>,
    ) -> CompileResult<()> {
        let mut prices = BTreeMap::new();
        for (function, package, name) in &self.output.initializers {
            if let Some(listed) = library::prices(self.packages[*package].path, &name.text) {
                prices.insert(*function, listed[0]);
            }
        }
        let (mut calls, mut inits) = (Vec::new(), inits.into_iter().peekable());
        for (rank, initializer) in self.initialization_order()? {
            while let Some((_, init)) = inits.next_if(|it| it.0 < rank) {
                calls.push(init);
            }
            calls.push(initializer);
        }
        calls.extend(inits.map(|it| it.1).chain(main));
        for function in calls {
            self.call_at_start(function, prices.get(&function).copied());
        }
        self.emit(Instruction::Finish, Position::default());
        self.output.functions[0] = std::mem::take(&mut self.context().code);
        Ok(())
    }

    /// Records the functions and variables of package `main` by name.
    fn export_main(&self, program: &mut Program) {
        for (name, member) in &self.packages[0].members {
            match member {
                Member::Resolved(Entity::Function(callee)) => {
                    let number = self.callees[*callee].number;
                    program.entries.insert(name.clone(), number);
                }
                Member::Resolved(Entity::Variable(variable)) => {
                    let variable = &self.variables[*variable];
                    if let Location::Global { address, .. } = variable.home {
                        let global = (address, variable.kind);
                        program.variables.insert(name.clone(), global);
                    }
                }
                _ => {}
            }
        }
    }

    /// The rank and the initializer of every variable, package by package: always the earliest one whose dependencies are
    /// initialized.
    fn initialization_order(&mut self) -> CompileResult<Vec<(usize, usize)>> {
        let mut waiting = BTreeMap::new();
        let initializers = std::mem::take(&mut self.output.initializers);
        let mut dependents: BTreeMap<usize, Vec<usize>> =
            initializers.iter().map(|it| (it.0, Vec::new())).collect();
        let units = self.units;
        let rank = |at: usize| units.get(initializers[at].1).map_or(0, |it| it.rank);
        let key = |at: usize| (rank(at), initializers[at].2.position, at);
        let mut ready = BTreeSet::new();
        for (at, (function, _, name)) in initializers.iter().enumerate() {
            let (mut seen, mut pending, mut count) = (BTreeSet::new(), vec![*function], 0);
            while let Some(user) = pending.pop() {
                let references = self
                    .output
                    .references
                    .get(&user)
                    .cloned()
                    .unwrap_or_default();
                self.spend(references.len(), name.position)?;
                for used in references.into_iter().filter(|it| seen.insert(*it)) {
                    match dependents.get_mut(&used) {
                        Some(list) => {
                            list.push(at);
                            count += 1;
                        }
                        None => pending.push(used),
                    }
                }
            }
            waiting.insert(at, count);
            ready.extend((count == 0).then(|| key(at)));
        }
        let mut order = Vec::new();
        while let Some((.., at)) = ready.pop_first() {
            order.push((rank(at), initializers[at].0));
            waiting.remove(&at);
            for dependent in &dependents[&initializers[at].0] {
                let count = waiting.entry(*dependent).or_insert(1);
                *count -= 1;
                ready.extend((*count == 0).then(|| key(*dependent)));
            }
        }
        match waiting.keys().next().map(|at| &initializers[*at].2) {
            Some(name) => Err(name
                .position
                .invalid(format!("initialization cycle for {}", name.text))),
            None => Ok(order),
        }
    }
}
