//! Joins ES modules into one classic script.
//!
//! There is no JavaScript parser here, so each import or export must start a line and have one of the forms listed in
//! `src/page/README.md`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

const UNSUPPORTED: &str = "unsupported import or export; see src/page/README.md";

/// Joins a module and everything it imports, in the order a browser would run them. Each module becomes a block, and
/// its exports become variables outside that block.
pub(crate) fn join(entry: &Path) -> Result<String, String> {
    let mut script = Script::default();
    script.add_module(entry)?;
    Ok(format!("'use strict';\n{{\n{}}}\n", script.code))
}

#[derive(Default)]
struct Script {
    code: String,
    modules: BTreeMap<PathBuf, ModuleState>,
    /// The module that exports each name.
    exports: BTreeMap<String, PathBuf>,
}

enum ModuleState {
    /// Its imports are still being resolved, so importing it again would be circular.
    InProgress,
    Added,
}

impl Script {
    fn add_module(&mut self, path: &Path) -> Result<(), String> {
        self.modules.insert(path.to_owned(), ModuleState::InProgress);
        let source = fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))?;
        let mut body = String::new();
        for (line_number, line) in (1..).zip(source.lines()) {
            body +=
                self.rewrite_line(path, line).map_err(|error| format!("{}:{line_number}: {error}", path.display()))?;
            body.push('\n');
        }
        self.code += &format!("{{\n{}\n}}\n", body.trim());
        self.modules.insert(path.to_owned(), ModuleState::Added);
        Ok(())
    }

    /// Resolves an import or an export, and returns the code that remains of the line.
    fn rewrite_line<'a>(&mut self, path: &Path, line: &'a str) -> Result<&'a str, String> {
        if let Some(import) = line.strip_prefix("import ") {
            self.add_import(path, import)?;
            Ok("")
        } else if let Some(export) = line.strip_prefix("export ") {
            self.add_export(path, export)
        } else {
            Ok(line)
        }
    }

    /// Handles `'./file.js';` and `{ a, b } from './file.js';`.
    fn add_import(&mut self, importer: &Path, import: &str) -> Result<(), String> {
        let (clause, file) = import.strip_suffix("';").and_then(|rest| rest.split_once("'./")).ok_or(UNSUPPORTED)?;
        let names = match clause {
            "" => "",
            _ => clause.strip_prefix("{ ").and_then(|rest| rest.strip_suffix(" } from ")).ok_or(UNSUPPORTED)?,
        };
        let module = importer.with_file_name(file);
        match self.modules.get(&module) {
            None => self.add_module(&module)?,
            Some(ModuleState::InProgress) => return Err(format!("circular import of {file}")),
            Some(ModuleState::Added) => {}
        }
        for name in names.split_terminator(", ") {
            if self.exports.get(name) != Some(&module) {
                return Err(format!("{file} does not export `{name}`"));
            }
        }
        Ok(())
    }

    /// Handles `const name = …` by declaring the variable. Returns the assignment.
    fn add_export<'a>(&mut self, exporter: &Path, export: &'a str) -> Result<&'a str, String> {
        let assignment =
            export.strip_prefix("const ").filter(|rest| !rest.starts_with(['{', '['])).ok_or(UNSUPPORTED)?;
        let (name, _) = assignment.split_once(" =").ok_or(UNSUPPORTED)?;
        if let Some(other) = self.exports.insert(name.to_owned(), exporter.to_owned()) {
            return Err(format!("{} already exports `{name}`", other.display()));
        }
        self.code += &format!("let {name};\n");
        Ok(assignment)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn join_entry(entry: &str) -> Result<String, String> {
        let folder = tempfile::tempdir().unwrap();
        let modules =
            [("page.js", entry), ("a.js", "export const a = 1;"), ("b.js", "import { a } from './a.js';\nb(a);")];
        for (name, code) in modules {
            fs::write(folder.path().join(name), code).unwrap();
        }
        join(&folder.path().join("page.js"))
    }

    #[test]
    fn each_module_runs_once_after_its_imports_in_its_own_scope() {
        let script = join_entry("import './b.js';\nimport { a } from './a.js';\nrun(a);").unwrap();
        assert_eq!(script.replace('\n', " "), "'use strict'; { let a; { a = 1; } { b(a); } { run(a); } } ");
    }

    #[test]
    fn errors_name_the_file_and_the_line() {
        for (entry, expected) in [
            ("import './none.js';", "none.js: "),
            ("import './page.js';", "page.js:1: circular import"),
            ("import { a } from './b.js';", "page.js:1: b.js does not export `a`"),
            ("import a from './a.js';", "page.js:1: unsupported"),
            ("export default 1;", "page.js:1: unsupported"),
            ("import './a.js';\nexport const a = 2;", "a.js already exports `a`"),
        ] {
            let error = join_entry(entry).unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
    }
}
