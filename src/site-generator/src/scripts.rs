//! Joins ES modules into one classic script. It reads lines, not JavaScript: `src/page/README.md` lists what it accepts.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// A module and all that it imports, in the order in which a browser would run them. Each module becomes a block, and
/// its exports become variables outside that block.
pub(super) fn join(entry: &Path) -> Result<String, String> {
    let mut script = Script::default();
    script.add(entry)?;
    Ok(format!("'use strict';\n{{\n{}}}\n", script.code))
}

#[derive(Default)]
struct Script {
    code: String,
    /// Each module seen so far, and whether it is in `code` yet.
    modules: BTreeMap<PathBuf, bool>,
    /// The module that exports each name.
    exports: BTreeMap<String, PathBuf>,
}

impl Script {
    fn add(&mut self, path: &Path) -> Result<(), String> {
        self.modules.insert(path.to_owned(), false);
        let source = fs::read_to_string(path).map_err(|why| format!("{}: {why}", path.display()))?;
        let mut body = String::new();
        for (number, line) in (1..).zip(source.lines()) {
            body += self.line(path, line).map_err(|why| format!("{}:{number}: {why}", path.display()))?;
            body.push('\n');
        }
        self.code += &format!("{{\n{}\n}}\n", body.trim());
        self.modules.insert(path.to_owned(), true);
        Ok(())
    }

    /// Resolves an import or an export, and returns what remains of the line.
    fn line<'a>(&mut self, path: &Path, line: &'a str) -> Result<&'a str, String> {
        const UNKNOWN: &str = "unsupported import or export; see src/page/README.md";
        if let Some(import) = line.strip_prefix("import ") {
            let (names, file) = import.strip_suffix("';").and_then(|rest| rest.split_once("'./")).ok_or(UNKNOWN)?;
            let listed = names.strip_prefix("{ ").and_then(|names| names.strip_suffix(" } from "));
            let names = if names.is_empty() { names } else { listed.ok_or(UNKNOWN)? };
            let module = path.with_file_name(file);
            match self.modules.get(&module) {
                None => self.add(&module)?,
                Some(false) => return Err(format!("circular import of {file}")),
                Some(true) => {}
            }
            let missing = names.split_terminator(", ").find(|name| self.exports.get(*name) != Some(&module));
            return missing.map_or(Ok(""), |name| Err(format!("{file} does not export `{name}`")));
        }
        let Some(export) = line.strip_prefix("export ") else { return Ok(line) };
        let assignment = export.strip_prefix("const ").filter(|rest| !rest.starts_with(['{', '['])).ok_or(UNKNOWN)?;
        let (name, _) = assignment.split_once(" =").ok_or(UNKNOWN)?;
        if let Some(other) = self.exports.insert(name.to_owned(), path.to_owned()) {
            return Err(format!("{} already exports `{name}`", other.display()));
        }
        self.code += &format!("let {name};\n");
        Ok(assignment)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn joined(entry: &str) -> Result<String, String> {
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
        let script = joined("import './b.js';\nimport { a } from './a.js';\nrun(a);").unwrap();
        assert_eq!(script.replace('\n', " "), "'use strict'; { let a; { a = 1; } { b(a); } { run(a); } } ");
    }

    #[test]
    fn what_cannot_be_joined_is_refused_with_its_line() {
        for (entry, expected) in [
            ("import './none.js';", "none.js: "),
            ("import './page.js';", "page.js:1: circular import"),
            ("import { a } from './b.js';", "page.js:1: b.js does not export `a`"),
            ("import a from './a.js';", "page.js:1: unsupported"),
            ("export default 1;", "page.js:1: unsupported"),
            ("import './a.js';\nexport const a = 2;", "a.js already exports `a`"),
        ] {
            let problem = joined(entry).unwrap_err();
            assert!(problem.contains(expected), "{problem}");
        }
    }
}
