//! `bench [area..] [--json] [--wasm rows.json]`: runs the benchmarks and prints the table.
//!
//! The WebAssembly build exports `rows`, which measures in the browser. `cargo xtask bench --wasm` runs that first and
//! passes the rows in, so that the native table has a column for WebAssembly.

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    match native::run(std::env::args().skip(1)) {
        Ok(()) => std::process::ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            std::process::ExitCode::FAILURE
        }
    }
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use bench::{AREAS, Row};

    /// Runs the benchmarks and prints each area's rows as it ends.
    pub(crate) fn run(mut args: impl Iterator<Item = String>) -> Result<(), String> {
        let (mut names, mut json, mut wasm) = (Vec::new(), false, Vec::new());
        while let Some(arg) = args.next() {
            match arg.as_str() {
                "--json" => json = true,
                #[cfg(feature = "survey")]
                "--survey" => return bench::survey::print(args.next().as_deref()),
                "--wasm" => wasm = read(&args.next().ok_or("--wasm wants a file")?)?,
                _ if arg.starts_with('-') => return Err(format!("unknown option {arg}")),
                _ => names.push(arg),
            }
        }
        if json {
            println!("{}", bench::measure(&names)?.to_json());
            return Ok(());
        }
        let is_known = |name: &String| AREAS.iter().any(|(area, _)| area == name);
        if !names.iter().all(is_known) {
            // It refuses them before it measures anything.
            bench::measure(&names)?;
        }
        let areas = AREAS.iter().map(|(area, _)| area.to_string());
        let areas = areas.filter(|area| names.is_empty() || names.contains(area));
        for (index, area) in areas.enumerate() {
            eprintln!("measuring {area}");
            let table = bench::measure(&[area])?.table(&wasm);
            // Only the first area has the heading.
            for line in table
                .lines()
                .skip(usize::from(index > 0))
                .filter(|line| !line.is_empty())
            {
                println!("{line}");
            }
        }
        Ok(())
    }

    fn read(path: &str) -> Result<Vec<Row>, String> {
        let text = std::fs::read_to_string(path).map_err(|error| format!("{path}: {error}"))?;
        serde_json::from_str(&text).map_err(|error| format!("{path}: {error}"))
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}

/// The rows of one area as JSON, measured in the browser that calls this.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn rows(area: &str) -> Result<String, String> {
    Ok(bench::measure(&[area.to_string()])?.to_json())
}
