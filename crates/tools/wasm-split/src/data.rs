//! The data segments of a program and of its modules.

use anyhow::{Context, Result, bail};
use std::ops::Range;
use wasm_encoder::{ConstExpr, DataSection};
use wasmparser::{Data, DataKind, KnownCustom, Name, Operator, Parser, Payload};

/// Bytes that are copied to an address when their module is instantiated.
#[derive(Clone, Copy)]
pub(crate) struct Segment<'a> {
    pub address: u32,
    pub bytes: &'a [u8],
}

impl<'a> Segment<'a> {
    pub(crate) fn read(data: Data<'a>) -> Result<Segment<'a>> {
        let DataKind::Active { offset_expr, .. } = data.kind else {
            bail!("a program has a passive data segment");
        };
        let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
            bail!("a program has data at no fixed address");
        };
        Ok(Segment {
            address: value as u32,
            bytes: data.data,
        })
    }

    fn end(&self) -> u32 {
        self.address + self.bytes.len() as u32
    }

    /// Whether all its bytes are at these addresses.
    pub(crate) fn is_within(&self, addresses: &Range<u32>) -> bool {
        self.bytes.is_empty() || addresses.start <= self.address && self.end() <= addresses.end
    }
}

/// The addresses of a linked program's constants.
pub(crate) fn read_only_addresses(program: &[u8]) -> Result<Range<u32>> {
    let (mut segments, mut found) = (Vec::new(), None);
    for payload in Parser::new(0).parse_all(program) {
        match payload? {
            Payload::DataSection(section) => {
                for data in section {
                    segments.push(Segment::read(data?)?);
                }
            }
            Payload::CustomSection(section) => {
                let KnownCustom::Name(names) = section.as_known() else {
                    continue;
                };
                for names in names {
                    if let Name::Data(names) = names? {
                        found = names.into_iter().flatten().find(|it| it.name == ".rodata");
                    }
                }
            }
            _ => {}
        }
    }
    let segment = found.and_then(|it| segments.get(it.index as usize));
    let segment = segment.context("the program has no data segment named .rodata")?;
    Ok(segment.address..segment.end())
}

/// A section with these segments, sorted by address. Adjacent ones are joined, and empty ones dropped.
pub(crate) fn section(mut segments: Vec<Segment<'_>>) -> DataSection {
    segments.retain(|it| !it.bytes.is_empty());
    segments.sort_by_key(|it| it.address);
    let mut section = DataSection::new();
    for run in segments.chunk_by(|a, b| a.end() == b.address) {
        let bytes: Vec<&[u8]> = run.iter().map(|it| it.bytes).collect();
        let address = ConstExpr::i32_const(run[0].address as i32);
        section.active(0, &address, bytes.concat());
    }
    section
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{Module, NameMap, NameSection};

    fn segment(address: u32, text: &str) -> Segment<'_> {
        let bytes = text.as_bytes();
        Segment { address, bytes }
    }

    #[test]
    fn only_adjacent_segments_are_joined() {
        let given = [(12, "cd"), (15, "e"), (3, ""), (10, "ab")];
        let joined = section(given.map(|(at, text)| segment(at, text)).into());
        let mut expected = DataSection::new();
        expected.active(0, &ConstExpr::i32_const(10), *b"abcd");
        expected.active(0, &ConstExpr::i32_const(15), *b"e");
        let [joined, expected] =
            [joined, expected].map(|it| Module::new().section(&it).clone().finish());
        assert_eq!(joined, expected);
    }

    #[test]
    fn constants_are_found_by_the_name_of_their_segment() {
        let mut program = Module::new();
        program.section(&section(vec![segment(4, "ab"), segment(8, "cde")]));
        assert!(read_only_addresses(program.as_slice()).is_err());
        let (mut names, mut data) = (NameSection::new(), NameMap::new());
        data.append(0, ".data");
        data.append(1, ".rodata");
        names.data(&data);
        let constants = read_only_addresses(program.section(&names).as_slice()).unwrap();
        assert_eq!(constants, 8..11);
        assert!(segment(9, "de").is_within(&constants));
        assert!(!segment(10, "ef").is_within(&constants));
    }
}
