//! Puts similar functions of a module side by side, which makes it 3 % smaller once it is compressed.

use core::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

/// Returns the same module with its functions in another order.
pub(super) fn similar_functions_together(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let order = compress::order_by_similarity(&bodies);
    let mut new_indexes = Vec::from_iter((0..).take(imported as usize + order.len()));
    for (new_index, old_position) in (imported..).zip(&order) {
        new_indexes[imported as usize + old_position] = new_index;
    }
    let mut module = Module::new();
    Permutation { order, new_indexes }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct Permutation {
    /// The old positions of the functions that the module defines, in their new order.
    order: Vec<usize>,
    /// The new index of each function, the imported ones included.
    new_indexes: Vec<u32>,
}

impl Reencode for Permutation {
    type Error = Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.new_indexes[index as usize])
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        old: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types = old.into_iter().collect::<Result<Vec<_>, _>>()?;
        for &position in &self.order {
            out.function(types[position]);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, out: &mut CodeSection, old: CodeSectionReader<'_>) -> Result<(), Error> {
        let bodies = old.into_iter().collect::<Result<Vec<_>, _>>()?;
        self.order.clone().into_iter().try_for_each(|position| self.parse_function_body(out, bodies[position].clone()))
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{EntityType, ExportKind, ExportSection, Function, ImportSection, TypeSection, ValType};

    use super::*;

    /// A module that imports one function, and defines some more. Each has a type, a constant and a function that it calls.
    fn module(defined: [(u32, i64, u32); 3], exported: u32) -> Vec<u8> {
        let (mut types, mut functions, mut code) = (TypeSection::new(), FunctionSection::new(), CodeSection::new());
        types.ty().function([], []);
        types.ty().function([ValType::I32], []);
        for (ty, constant, callee) in defined {
            let mut body = Function::new([]);
            body.instructions().i64_const(constant).drop().call(callee).end();
            functions.function(ty);
            code.function(&body);
        }
        let mut module = Module::new();
        module.section(&types).section(ImportSection::new().import("page", "log", EntityType::Function(0)));
        module.section(&functions).section(ExportSection::new().export("run", ExportKind::Func, exported));
        module.section(&code);
        module.finish()
    }

    #[test]
    fn calls_types_and_exports_follow_the_functions_that_move() {
        let alike = 0x1234_5678_9abc;
        let reordered = similar_functions_together(&module([(0, alike, 3), (1, 7, 1), (0, alike, 0)], 2)).unwrap();
        wasmparser::validate(&reordered).unwrap();
        assert_eq!(reordered, module([(0, alike, 2), (0, alike, 0), (1, 7, 1)], 3));
    }
}
