//! Short names for what the page's code and its glue take from each other. Those that wasm-bindgen gives carry a hash each,
//! which stands in both files and can't be compressed.

use std::collections::BTreeMap;

use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{ExportSection, ImportSection, Module};
use wasmparser::{Export, ImportSectionReader, Parser};

use crate::Problem;

/// The same glue and the same WASM, in which each of those names is short.
pub(super) fn shortened(glue: &str, wasm: &[u8]) -> Result<(String, Vec<u8>), Problem> {
    let (mut names, mut module) = (Names::default(), Module::new());
    let read = names.parse_core_module(&mut module, Parser::new(0), wasm);
    read.map_err(|why| Problem::Shell(format!("the page's code can't be read: {why}")))?;
    Ok((names.in_script(glue), module.finish()))
}

/// The short names, by those that they stand for.
#[derive(Default)]
struct Names(BTreeMap<String, String>);

impl Names {
    /// A name as it is from now on: the same, unless it has a hash.
    fn short(&mut self, name: &str) -> String {
        let is_hash = |part: &str| part.len() == 16 && part.bytes().all(|byte| byte.is_ascii_hexdigit());
        if !name.split('_').any(is_hash) {
            return name.to_owned();
        }
        let next = format!("${}", self.0.len());
        self.0.entry(name.to_owned()).or_insert(next).clone()
    }

    fn in_script(&mut self, script: &str) -> String {
        let ends = |c: char| !(c.is_ascii_alphanumeric() || c == '_');
        let words = script.split_inclusive(ends).map(|word| {
            let name = word.trim_end_matches(ends);
            self.short(name) + &word[name.len()..]
        });
        words.collect()
    }
}

impl Reencode for Names {
    type Error = core::convert::Infallible;

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: ImportSectionReader<'_>,
    ) -> Result<(), reencode::Error> {
        for import in section.into_imports() {
            let import = import?;
            let name = self.short(import.name);
            imports.import(import.module, &name, self.entity_type(import.ty)?);
        }
        Ok(())
    }

    fn parse_export(&mut self, exports: &mut ExportSection, export: Export<'_>) -> Result<(), reencode::Error> {
        let (name, kind) = (self.short(export.name), self.export_kind(export.kind)?);
        exports.export(&name, kind, self.external_index(export.kind, export.index)?);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{EntityType, ExportKind, TypeSection};
    use wasmparser::Payload;

    const GLUE: &str = "const it = { __wbg_log_d864b623500ae65d: function(a) { log(a); } };\nwasm.run_8bab929997facc74_1(it); wasm.mount_lab()";

    #[test]
    fn both_files_have_the_same_short_names_and_keep_those_without_a_hash() {
        let (mut types, mut imports, mut exports) = (TypeSection::new(), ImportSection::new(), ExportSection::new());
        types.ty().function([], []);
        imports.import("./app_bg.js", "__wbg_log_d864b623500ae65d", EntityType::Function(0));
        exports.export("run_8bab929997facc74_1", ExportKind::Func, 0).export("mount_lab", ExportKind::Func, 0);
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&exports);
        let (glue, wasm) = shortened(GLUE, &module.finish()).unwrap();
        assert_eq!(glue, "const it = { $0: function(a) { log(a); } };\nwasm.$1(it); wasm.mount_lab()");
        let mut named = Vec::new();
        for payload in Parser::new(0).parse_all(&wasm) {
            match payload.unwrap() {
                Payload::ImportSection(all) => {
                    named.extend(all.into_imports().map(|import| import.unwrap().name.to_owned()));
                }
                Payload::ExportSection(all) => {
                    named.extend(all.into_iter().map(|export| export.unwrap().name.to_owned()));
                }
                _ => {}
            }
        }
        assert_eq!(named, ["$0", "$1", "mount_lab"]);
    }
}
