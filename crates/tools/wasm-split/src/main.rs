//! Splits the site's wasm program into files: one shared by all pages, one shared by lessons, and a part for each kind
//! of page.
//!
//! `web/src/bin/page.rs` marks the split points (`#[wasm_split]`). `wasm_split_cli_support` computes what each part
//! needs, and emits a separate module for every set of parts that share code: over a thousand. This tool merges them
//! into a few files, to save requests:
//!
//! ```text
//!   needed by         goes to
//!   every part        shared.wasm    (Yew, the head of the page)
//!   most lessons      lesson.wasm    (the lesson page)
//!   one or a few      each of those parts, e.g. raft.wasm: a page loads one part, so it loads nothing twice
//! ```
//!
//! All modules of a program have the same types and imports (memory, table, stack pointer), and call each other through
//! the table, so merging them amounts to concatenating their functions. A file may call into the files loaded before
//! it, in the order `shared`, `lesson`, the part.

use anyhow::{Result, anyhow, bail};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use wasm_split_cli_support::{Options, transform};

mod data;
mod entry;
mod layout;
mod locals;
mod merge;
mod types;
use layout::Layout;
use merge::{InputModule, merge_modules};

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [program, folder, loader, slots] = args.as_slice() else {
        bail!("usage: wasm-split <program.wasm> <folder> <loader> <slots>");
    };
    let needs = split_program(program.as_ref(), folder.as_ref(), loader, slots)?;
    println!("{}", serde_json::to_string(&needs)?);
    Ok(())
}

/// Splits a program that was linked with relocations. The entry module is written to `main.wasm` in the folder; it
/// still needs wasm-bindgen, and it loads its parts through the module `loader`. The parts are written to `files/`.
/// They import each other's functions from the module `slots`, named by their index in the program's table.
///
/// Returns the names of the files that each part needs, in instantiation order.
fn split_program(
    program: &Path,
    folder: &Path,
    loader: &str,
    slots: &str,
) -> Result<BTreeMap<String, Vec<String>>> {
    let input = fs::read(program)?;
    let main = folder.join("main.wasm");
    let mut options = Options::new(&input);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.link_name = loader;
    let cut = transform(options).map_err(|error| anyhow!("{error:#}"))?;
    let needs: BTreeMap<String, Vec<String>> = cut.prefetch_map.into_iter().collect();
    fs::write(&main, entry::without_placeholders(&fs::read(&main)?)?)?;
    let constants = data::read_only_addresses(&input)?;
    let mut modules = BTreeMap::new();
    let mut functions = BTreeMap::new();
    let mut stateful = BTreeSet::new();
    for name in BTreeSet::from_iter(needs.values().flatten().map(String::as_str)) {
        let module = fs::read(folder.join(name).with_extension("wasm"))?;
        let input = InputModule::read(&module)?;
        functions.insert(name, input.slots());
        if !input.data.iter().all(|it| it.is_within(&constants)) {
            stateful.insert(name);
        }
        modules.insert(name, module);
    }
    let layout = Layout::of(&needs, &stateful);
    if let Some((part, file, slot)) = layout.missing_call(&functions) {
        bail!(
            "the file `{file}` calls function {slot}, which the part `{part}` does not load; if two optional parts share a mutable static, use it in their hosts too"
        );
    }
    let files = folder.join("files");
    fs::create_dir_all(&files)?;
    for (name, contents) in &layout.files {
        let contents: Vec<&[u8]> = contents.iter().map(|it| &modules[it][..]).collect();
        let whole = merge_modules(&contents, slots)?;
        fs::write(files.join(name).with_extension("wasm"), whole.wasm)?;
        fs::write(files.join(name).with_extension("names"), whole.names)?;
    }
    Ok(layout.needs)
}
