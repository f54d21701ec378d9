//! Shrinks the entry module.

use anyhow::Result;
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{ElementSection, Module, RawSection};
use wasmparser::{Element, ElementItems, Parser, Payload};

/// Removes the element segments that fill the table slots of the other modules with null, as those are from the start.
/// The last one stays, so that wasm-bindgen sees where the used slots end.
pub(crate) fn without_placeholders(module: &[u8]) -> Result<Vec<u8>> {
    let mut output = Module::new();
    for payload in Parser::new(0).parse_all(module) {
        let payload = payload?;
        if let Payload::ElementSection(section) = payload {
            let all: Vec<Element> = section.into_iter().collect::<Result<_, _>>()?;
            let last = all.iter().rposition(|it| placeholders(it) > Some(0));
            let mut kept = ElementSection::new();
            for (at, element) in all.into_iter().enumerate() {
                if placeholders(&element).is_none() || Some(at) == last {
                    RoundtripReencoder.parse_element(&mut kept, element)?;
                }
            }
            output.section(&kept);
        } else if let Some((id, range)) = payload.as_section() {
            let data = &module[range.start as usize..range.end as usize];
            output.section(&RawSection { id, data });
        }
    }
    Ok(output.finish())
}

/// The length of a segment of placeholders. The splitter writes only those as expressions.
fn placeholders(element: &Element<'_>) -> Option<u32> {
    match &element.items {
        ElementItems::Expressions(_, items) => Some(items.count()),
        ElementItems::Functions(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{ConstExpr, Elements, HeapType, RefType};

    /// A module with a function in slot 1, and these runs of null as (slot, length).
    fn module(nulls: &[(i32, usize)]) -> Vec<u8> {
        let mut section = ElementSection::new();
        let functions = Elements::Functions(vec![0].into());
        section.active(None, &ConstExpr::i32_const(1), functions);
        for &(slot, length) in nulls {
            let nulls = vec![ConstExpr::ref_null(HeapType::FUNC); length];
            let nulls = Elements::Expressions(RefType::FUNCREF, nulls.into());
            section.active(Some(0), &ConstExpr::i32_const(slot), nulls);
        }
        Module::new().section(&section).clone().finish()
    }

    #[test]
    fn functions_and_the_last_placeholders_stay() {
        let shrunk = without_placeholders(&module(&[(2, 3), (5, 2), (7, 0)])).unwrap();
        assert_eq!(shrunk, module(&[(5, 2)]));
    }
}
