//! Merges the splitter's modules into one file.

use anyhow::{Context, Result, bail, ensure};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use wasm_encoder::reencode::{self, Reencode, RoundtripReencoder};
use wasm_encoder::{CodeSection, ElementSection, FunctionSection};
use wasm_encoder::{EntityType, ImportSection, Module};
use wasmparser::{Element, ElementItems, ElementKind, ElementSectionReader};
use wasmparser::{FunctionBody, ImportSectionReader, Operator, Parser, Payload, TypeRef};
use wasmparser::{KnownCustom, Name, NameSectionReader};

use crate::data::{self, Segment};
use crate::layout::Slots;
use crate::locals::Locals;
use crate::types::{self, UsedTypes};

/// How many indices LEB128 encodes in one byte.
const ONE_BYTE_INDICES: usize = 128;

/// A file of the program.
pub(crate) struct Merged {
    pub wasm: Vec<u8>,
    /// A line for each function, with its index, its bytes and its name. The file has no names, so a profile needs these.
    pub names: String,
}

/// Merges several modules of one program into one.
///
/// A module calls into another through stubs that only do an indirect call. Merging removes the stubs: functions in the
/// same file are called directly, and the others are imported by table slot.
pub(crate) fn merge_modules(modules: &[&[u8]], slots: &str) -> Result<Merged> {
    let modules: Vec<InputModule> = modules
        .iter()
        .map(|module| InputModule::read(module))
        .collect::<Result<_>>()?;
    let numbers = FunctionIndices::of(&modules)?;
    let all = modules.iter().flat_map(|module| &module.functions);
    let types = UsedTypes::of(all.map(|function| (function.type_index, &function.body)))?;
    let mut imports = Imports::default();
    for &(slot, type_index) in &numbers.outside {
        let name = slot.to_string();
        imports
            .section
            .import(slots, &name, EntityType::Function(types.index(type_index)));
    }
    let mut functions = FunctionSection::new();
    let mut elements = ElementSection::new();
    let mut code = CodeSection::new();
    let mut positions = Vec::new();
    for (module, piece) in modules.iter().enumerate() {
        ensure!(
            piece.types == modules[0].types,
            "two parts of a program differ in their types"
        );
        let mut indices = IndexMap {
            functions: &numbers.functions[module],
            globals: Vec::new(),
            types: &types,
        };
        for import in piece
            .imports
            .clone()
            .into_iter()
            .flat_map(|section| section.into_imports())
        {
            imports.add(import?, &mut indices)?;
        }
        for element in piece.elements.clone().into_iter().flatten() {
            indices.parse_element(&mut elements, element?)?;
        }
        positions.push(indices);
    }
    let parameters = types::parameter_counts(modules[0].types)?;
    let mut names = String::new();
    for &(module, index) in &numbers.order {
        let function = &modules[module].functions[index];
        let (number, bytes) = (numbers.functions[module][index], function.body.as_bytes());
        names += &format!("{number} {} {}\n", bytes.len(), function.name);
        functions.function(types.index(function.type_index));
        let locals = Locals::of(&function.body, parameters[function.type_index as usize])?;
        code.function(&positions[module].function(&function.body, &locals)?);
    }
    let data = modules.iter().flat_map(|it| it.data.iter().copied());
    let mut whole = Module::new();
    whole
        .section(&types.section(modules[0].types)?)
        .section(&imports.section)
        .section(&functions)
        .section(&elements)
        .section(&code)
        .section(&data::section(data.collect()));
    let whole = whole.finish();
    wasmparser::validate(&whole).context("the parts of the program do not fit together")?;
    Ok(Merged { wasm: whole, names })
}

/// A parsed input module.
#[derive(Default)]
pub(crate) struct InputModule<'a> {
    types: &'a [u8],
    imports: Option<ImportSectionReader<'a>>,
    functions: Vec<Function<'a>>,
    elements: Option<ElementSectionReader<'a>>,
    pub data: Vec<Segment<'a>>,
    /// The table slots that it fills, as (slot, function index).
    fills: Vec<(u32, u32)>,
}

struct Function<'a> {
    name: &'a str,
    type_index: u32,
    body: FunctionBody<'a>,
    /// The slot that it calls, if it is a stub.
    slot: Option<u32>,
}

impl<'a> InputModule<'a> {
    pub(crate) fn slots(&self) -> Slots {
        Slots {
            filled: self.fills.iter().map(|(slot, _)| *slot).collect(),
            called: self
                .functions
                .iter()
                .filter_map(|function| function.slot)
                .collect(),
        }
    }

    pub(crate) fn read(module: &'a [u8]) -> Result<InputModule<'a>> {
        let mut piece = InputModule::default();
        let mut types = Vec::new();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) => {
                    let range = section.range();
                    piece.types = &module[range.start as usize..range.end as usize];
                }
                Payload::ImportSection(section) => piece.imports = Some(section),
                Payload::FunctionSection(section) => {
                    types = section.into_iter().collect::<Result<_, _>>()?;
                }
                Payload::ElementSection(section) => {
                    for element in section.clone() {
                        piece.fill(element?)?;
                    }
                    piece.elements = Some(section);
                }
                Payload::CodeSectionEntry(body) => piece.functions.push(Function {
                    name: "",
                    type_index: types[piece.functions.len()],
                    slot: called_slot(&body)?,
                    body,
                }),
                Payload::DataSection(section) => {
                    for data in section {
                        piece.data.push(Segment::read(data?)?);
                    }
                }
                Payload::ExportSection(section) => {
                    ensure!(
                        section.count() == 0,
                        "a part of a program exports something"
                    );
                }
                Payload::CustomSection(section) => {
                    if let KnownCustom::Name(names) = section.as_known() {
                        piece.name_functions(names)?;
                    }
                }
                // Sections derived from those above.
                _ => {}
            }
        }
        Ok(piece)
    }

    fn name_functions(&mut self, section: NameSectionReader<'a>) -> Result<()> {
        for names in section {
            if let Name::Function(names) = names? {
                for named in names {
                    let named = named?;
                    self.functions[named.index as usize].name = named.name;
                }
            }
        }
        Ok(())
    }

    fn fill(&mut self, element: Element<'_>) -> Result<()> {
        let (ElementKind::Active { offset_expr, .. }, ElementItems::Functions(functions)) =
            (element.kind, element.items)
        else {
            bail!("a part of a program fills the table in another way than by functions");
        };
        let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
            bail!("a part of a program fills the table at no fixed place");
        };
        for (slot, function) in (value as u32..).zip(functions) {
            self.fills.push((slot, function?));
        }
        Ok(())
    }
}

/// If the function is a stub that only forwards its arguments to a table slot, returns that slot.
fn called_slot(body: &FunctionBody<'_>) -> Result<Option<u32>> {
    if body.get_locals_reader()?.get_count() > 0 {
        return Ok(None);
    }
    let mut slot = None;
    for (at, operator) in body.get_operators_reader()?.into_iter().enumerate() {
        match (operator?, slot) {
            (Operator::LocalGet { local_index }, None) if local_index as usize == at => {}
            (Operator::I32Const { value }, None) => slot = Some((value as u32, false)),
            (Operator::CallIndirect { .. }, Some((value, false))) => slot = Some((value, true)),
            (Operator::End, Some((value, true))) => return Ok(Some(value)),
            _ => return Ok(None),
        }
    }
    Ok(None)
}

/// Function indices in the merged module: imports first, then the modules' own functions.
struct FunctionIndices {
    /// The slots that are called but that none of the modules fills, with their function types. The most called come first,
    /// where an index takes one byte. The rest are in the order of their slots, whose names then compress better.
    outside: Vec<(u32, u32)>,
    /// The new function indices, per module.
    functions: Vec<Vec<u32>>,
    /// The functions that are kept, as (module, index), sorted by type and code. Instances of one generic function
    /// then lie side by side, which compresses better.
    order: Vec<(usize, usize)>,
}

impl FunctionIndices {
    fn of(pieces: &[InputModule]) -> Result<FunctionIndices> {
        let fills = pieces.iter().enumerate().flat_map(|(module, piece)| {
            let of_module = move |&(slot, function): &(u32, u32)| (slot, (module, function));
            piece.fills.iter().map(of_module)
        });
        let inside: BTreeMap<u32, (usize, u32)> = fills.collect();
        let outside: BTreeMap<u32, u32> = pieces
            .iter()
            .flat_map(|piece| &piece.functions)
            .filter_map(|function| Some((function.slot?, function.type_index)))
            .filter(|(slot, _)| !inside.contains_key(slot))
            .collect();
        let calls = count_calls(pieces)?;
        let mut outside = Vec::from_iter(outside);
        outside.sort_by_key(|(slot, _)| Reverse(calls.get(slot)));
        if let Some(rest) = outside.get_mut(ONE_BYTE_INDICES..) {
            rest.sort_unstable();
        }
        let mut order = Vec::new();
        let mut own: Vec<Vec<u32>> = Vec::new();
        for (module, piece) in pieces.iter().enumerate() {
            let kept = (0..piece.functions.len()).filter(|&at| piece.functions[at].slot.is_none());
            order.extend(kept.map(|at| (module, at)));
            own.push(vec![0; piece.functions.len()]);
        }
        order.sort_by_key(|&(module, at)| {
            let function = &pieces[module].functions[at];
            (function.type_index, function.body.as_bytes())
        });
        for (&(module, at), index) in order.iter().zip(outside.len() as u32..) {
            own[module][at] = index;
        }
        let outer: BTreeMap<u32, u32> = outside.iter().map(|it| it.0).zip(0..).collect();
        let called = |slot: u32| match inside.get(&slot) {
            Some(&(module, function)) => own[module][function as usize],
            None => outer[&slot],
        };
        let functions = pieces.iter().zip(&own).map(|(piece, own)| {
            let both = piece.functions.iter().zip(own);
            both.map(|(function, &own)| function.slot.map_or(own, called))
                .collect()
        });
        Ok(FunctionIndices {
            functions: functions.collect(),
            outside,
            order,
        })
    }
}

/// How many calls go through the stubs of each slot.
fn count_calls(modules: &[InputModule]) -> Result<BTreeMap<u32, u32>> {
    let mut calls = BTreeMap::new();
    for module in modules {
        for function in &module.functions {
            for operator in function.body.get_operators_reader()? {
                if let Operator::Call { function_index } = operator?
                    && let Some(slot) = module.functions[function_index as usize].slot
                {
                    *calls.entry(slot).or_default() += 1;
                }
            }
        }
    }
    Ok(calls)
}

/// The merged imports: the program's memory, its table, and the globals that any of the modules uses.
#[derive(Default)]
struct Imports {
    section: ImportSection,
    /// Each import's name, and whether it is a global. Globals have their own index space.
    known: Vec<(String, bool)>,
}

impl Imports {
    fn add(&mut self, import: wasmparser::Import<'_>, indices: &mut IndexMap) -> Result<()> {
        if import.name.starts_with("__canary") {
            // In a quick build the canary detects parts from another build, as `integrity` does. No function uses it.
            return Ok(());
        }
        let is_global = matches!(import.ty, TypeRef::Global(_));
        ensure!(
            is_global || matches!(import.ty, TypeRef::Memory(_) | TypeRef::Table(_)),
            "a part of a program imports the function {}",
            import.name
        );
        let known = self.known.iter().position(|(name, _)| name == import.name);
        let at = match known {
            Some(at) => at,
            None => {
                self.known.push((import.name.to_string(), is_global));
                RoundtripReencoder.parse_import(&mut self.section, import)?;
                self.known.len() - 1
            }
        };
        if is_global {
            let before = self.known[..at].iter().filter(|(_, is_global)| *is_global);
            indices.globals.push(before.count() as u32);
        }
        Ok(())
    }
}

/// Maps one module's indices to those of the merged module.
struct IndexMap<'a> {
    functions: &'a [u32],
    globals: Vec<u32>,
    types: &'a UsedTypes,
}

impl IndexMap<'_> {
    /// A function of the module, with the merged module's indices and with its locals renumbered.
    fn function(
        &mut self,
        body: &FunctionBody<'_>,
        locals: &Locals,
    ) -> Result<wasm_encoder::Function> {
        let mut declared = Vec::new();
        for &(count, value_type) in &locals.declared {
            declared.push((count, self.val_type(value_type)?));
        }
        let mut function = wasm_encoder::Function::new(declared);
        for operator in body.get_operators_reader()? {
            function.instruction(&self.instruction(locals.renumber(operator?))?);
        }
        Ok(function)
    }
}

impl Reencode for IndexMap<'_> {
    type Error = !;

    fn function_index(&mut self, index: u32) -> Result<u32, reencode::Error> {
        Ok(self.functions[index as usize])
    }

    fn type_index(&mut self, index: u32) -> Result<u32, reencode::Error> {
        Ok(self.types.index(index))
    }

    fn global_index(&mut self, index: u32) -> Result<u32, reencode::Error> {
        Ok(self.globals[index as usize])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{
        ConstExpr, Elements, Function, MemoryType, RefType, TableType, TypeSection,
    };

    /// Builds a module of nullary functions, as the splitter emits them. The first `fills` functions fill the table
    /// from `slot` on.
    fn module(functions: &[Function], slot: i32, fills: u32) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], []);
        types.ty().function([wasm_encoder::ValType::I64], []);
        let mut imports = ImportSection::new();
        let (minimum, maximum, shared) = (1, None, false);
        let table = TableType {
            element_type: RefType::FUNCREF,
            table64: false,
            minimum,
            maximum,
            shared,
        };
        imports.import("__wasm_split", "table", table);
        let memory = MemoryType {
            memory64: false,
            minimum,
            maximum,
            shared,
            page_size_log2: None,
        };
        imports.import("__wasm_split", "memory", memory);
        let mut numbers = FunctionSection::new();
        let mut code = CodeSection::new();
        for function in functions {
            numbers.function(0);
            code.function(function);
        }
        let mut elements = ElementSection::new();
        let filled: Vec<u32> = (0..fills).collect();
        elements.active(
            None,
            &ConstExpr::i32_const(slot),
            Elements::Functions(filled.into()),
        );
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&numbers);
        module.section(&elements).section(&code);
        module.finish()
    }

    fn calls(function: u32) -> Function {
        let mut code = Function::new([]);
        code.instructions().call(function).call(function).end();
        code
    }

    fn calls_slot(slot: i32) -> Function {
        let mut code = Function::new([]);
        code.instructions()
            .i32_const(slot)
            .call_indirect(0, 0)
            .end();
        code
    }

    #[test]
    fn a_file_calls_its_own_functions_as_they_are_and_imports_the_others() {
        // The second module calls slot 5, which the first fills, and slot 9, which neither fills.
        let first = module(&[calls(0)], 5, 1);
        let second = module(&[calls(1), calls_slot(5), calls(3), calls_slot(9)], 6, 1);
        let whole = merge_modules(&[&first, &second], "slots").unwrap().wasm;
        let piece = InputModule::read(&whole).unwrap();
        assert_eq!(piece.functions.len(), 3, "none only passes a call on");
        let called = |at: usize| {
            let function: &super::Function = &piece.functions[at];
            match function
                .body
                .get_operators_reader()
                .unwrap()
                .read()
                .unwrap()
            {
                Operator::Call { function_index } => function_index,
                other => panic!("{other:?}"),
            }
        };
        // Index 0 is the import; the functions follow in order.
        assert_eq!([called(0), called(1), called(2)], [1, 1, 0]);
        let imports = piece.imports.unwrap().into_imports();
        let names: Vec<_> = imports
            .map(|import| import.unwrap().name.to_string())
            .collect();
        assert_eq!(names, ["9", "table", "memory"]);
        assert_eq!(piece.fills, [(5, 1), (6, 2)]);
        assert_eq!(
            piece.types,
            [1, 0x60, 0, 0],
            "only the nullary type is left"
        );
    }

    #[test]
    fn functions_are_sorted_by_their_code_and_keep_their_slots() {
        let whole = merge_modules(&[&module(&[calls(1), calls(0)], 5, 2)], "slots").unwrap();
        assert_eq!(
            InputModule::read(&whole.wasm).unwrap().fills,
            [(5, 1), (6, 0)]
        );
    }
}
