//! Removes the exports that Leptos adds for streaming server functions, which the app never calls.
//!
//! The linker keeps every export and all the code it reaches. With the exports gone, later steps drop that code.

use wasm_encoder::reencode::{Reencode as _, RoundtripReencoder};
use wasm_encoder::{CustomSection, ExportSection, Module, RawSection};
use wasmparser::{Parser, Payload};

use crate::error::Error;

/// The custom section in which wasm-bindgen's macros describe each binding to its command-line tool.
const BINDGEN_SECTION: &str = "__wasm_bindgen_unstable";
/// Occurs in the name of each of these exports. Their types are `IntoUnderlyingSource` and the like.
pub(super) const NAME_MARKER: &str = "intounderlying";

/// Returns the module without the exports. Sections keep their order, so that relocations remain valid.
pub(super) fn remove(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload.map_err(parse_error)? {
            Payload::ExportSection(exports) => {
                let mut kept = ExportSection::new();
                for export in exports {
                    let export = export.map_err(parse_error)?;
                    if !export.name.contains(NAME_MARKER) {
                        RoundtripReencoder.parse_export(&mut kept, export).map_err(parse_error)?;
                    }
                }
                module.section(&kept);
            }
            Payload::CustomSection(section) if section.name() == BINDGEN_SECTION => {
                let data = remove_stream_programs(section.data())
                    .ok_or_else(|| parse_error(format!("the section {BINDGEN_SECTION} is malformed")))?;
                module.section(&CustomSection { name: BINDGEN_SECTION.into(), data: data.into() });
            }
            other => {
                if let Some((id, range)) = other.as_section() {
                    let to_index = |offset: u64| usize::try_from(offset).unwrap_or(wasm.len());
                    module.section(&RawSection { id, data: &wasm[to_index(range.start)..to_index(range.end)] });
                }
            }
        }
    }
    Ok(module.finish())
}

/// Drops the streams' entries, which wasm-bindgen calls programs. Returns `None` if the section is malformed.
///
/// Each entry is a version followed by a program, both with a length prefix.
fn remove_stream_programs(section: &[u8]) -> Option<Vec<u8>> {
    let mut kept = Vec::with_capacity(section.len());
    let mut rest = section;
    while !rest.is_empty() {
        let entry_start = rest;
        let (_version, after_version) = split_length_prefixed(rest)?;
        let (program, after_program) = split_length_prefixed(after_version)?;
        rest = after_program;
        if !program.to_ascii_lowercase().windows(NAME_MARKER.len()).any(|window| window == NAME_MARKER.as_bytes()) {
            kept.extend_from_slice(&entry_start[..entry_start.len() - rest.len()]);
        }
    }
    Some(kept)
}

/// Splits off a field that starts with its length as a little-endian `u32`. Returns the field and the rest.
fn split_length_prefixed(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = bytes.split_first_chunk::<4>()?;
    rest.split_at_checked(usize::try_from(u32::from_le_bytes(*length)).ok()?)
}

fn parse_error(error: impl std::fmt::Display) -> Error {
    Error::Asset(format!("can't parse the linked WASM: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{CodeSection, ExportKind, Function, FunctionSection, Instruction, TypeSection};

    fn encode_programs(names: &[&str]) -> Vec<u8> {
        let with_length = |text: &str| [&(text.len() as u32).to_le_bytes(), text.as_bytes()].concat();
        names.iter().flat_map(|program| [with_length("version"), with_length(program)].concat()).collect()
    }

    /// A module with one function, under two names.
    fn sample() -> Vec<u8> {
        let mut types = TypeSection::new();
        let mut functions = FunctionSection::new();
        let mut exports = ExportSection::new();
        let mut code = CodeSection::new();
        types.ty().function([], []);
        functions.function(0);
        exports.export("mount_lab", ExportKind::Func, 0).export("intounderlyingsink_abort_1", ExportKind::Func, 0);
        let mut body = Function::new([]);
        body.instruction(&Instruction::End);
        code.function(&body);
        let data = encode_programs(&["mount_lab", "IntoUnderlyingSink abort"]);
        let mut module = Module::new();
        module.section(&types).section(&functions).section(&exports).section(&code);
        module.section(&CustomSection { name: BINDGEN_SECTION.into(), data: data.into() });
        module.finish()
    }

    #[test]
    fn stream_exports_are_removed_and_sections_keep_their_order() {
        let stripped = remove(&sample()).unwrap();
        assert!(
            !stripped.to_ascii_lowercase().windows(NAME_MARKER.len()).any(|window| window == NAME_MARKER.as_bytes())
        );
        let section_ids = |wasm: &[u8]| -> Vec<u8> {
            let sections = Parser::new(0).parse_all(wasm).filter_map(|payload| payload.unwrap().as_section());
            sections.map(|(id, _)| id).collect()
        };
        assert_eq!(section_ids(&stripped), section_ids(&sample()));
        assert_eq!(remove(&stripped).unwrap(), stripped);
    }

    #[test]
    fn other_programs_are_kept_and_a_truncated_section_is_rejected() {
        let section = encode_programs(&["a", "IntoUnderlyingSource", "b"]);
        assert_eq!(remove_stream_programs(&section), Some(encode_programs(&["a", "b"])));
        assert_eq!(remove_stream_programs(&section[..section.len() - 1]), None);
        assert_eq!(remove_stream_programs(b""), Some(Vec::new()));
    }
}
