//! Scripts and styles that only some pages fetch. Each set lies in a folder that is named after all that is in it, so its
//! modules import each other by their plain names, and browsers may keep them for ever.

use std::fs;
use std::path::Path;

use super::context::Context;
use super::problem::Problem;
use super::{files, shell, styles};

/// Files that belong together.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bundle {
    /// What its folder's name begins with.
    pub(super) stem: &'static str,
    /// Its modules: the name of each, and its source.
    pub(super) scripts: &'static [(&'static str, &'static str)],
    /// Its stylesheets: the name of each in `style/`, and its layer.
    pub(super) styles: &'static [(&'static str, &'static str)],
}

impl Bundle {
    /// Writes it in the place of its earlier folders, and returns the name of its own.
    pub(super) fn write(&self, style: &Path, out: &Path) -> Result<String, Problem> {
        let mut all: Vec<_> = self.scripts.iter().map(|&(name, code)| (name, shell::without_comments(code))).collect();
        for &(name, layer) in self.styles {
            all.push((name, styles::layer(style, name, layer)?));
        }
        write_folder(self.stem, &all, out)
    }

    /// The address of one of its files, as a page writes it.
    pub(super) fn at(&self, context: &Context, file: &str) -> String {
        let folder = context.shell.bundles.get(self.stem).map_or(self.stem, String::as_str);
        context.links.to(&format!("{folder}/{file}"))
    }
}

/// The site's folders whose name is this stem and a digest.
pub(super) fn folders(stem: &str, out: &Path) -> Result<Vec<String>, Problem> {
    let is_digest = |rest: &str| rest.len() == 16 && rest.bytes().all(|byte| byte.is_ascii_hexdigit());
    let entries = fs::read_dir(out).map_err(|source| Problem::io(out, source))?.flatten();
    let names = entries.filter(|entry| entry.path().is_dir()).filter_map(|entry| entry.file_name().into_string().ok());
    Ok(names.filter(|name| name.strip_prefix(&format!("{stem}-")).is_some_and(is_digest)).collect())
}

/// Writes files into a folder that is named after them, in the place of the stem's other folders. Returns its name.
pub(super) fn write_folder(stem: &str, all: &[(&str, impl AsRef<[u8]>)], out: &Path) -> Result<String, Problem> {
    let digests: Vec<_> = all.iter().map(|(name, content)| (name, files::digest(content.as_ref()))).collect();
    let folder = format!("{stem}-{}", files::digest(format!("{digests:?}").as_bytes()));
    for other in folders(stem, out)?.into_iter().filter(|name| *name != folder).map(|name| out.join(name)) {
        fs::remove_dir_all(&other).map_err(|source| Problem::io(&other, source))?;
    }
    for (name, content) in all {
        files::write(&out.join(&folder).join(name), content.as_ref())?;
    }
    Ok(folder)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_of_one_file_moves_them_all_and_leaves_other_folders_alone() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        files::write(&out.join("set-theory/index.html"), b"a lesson").unwrap();
        let write = |scripts| Bundle { stem: "set", scripts, styles: &[] }.write(out, out).unwrap();
        let first = write(&[("a.js", "// says\na();"), ("b.js", "b();")]);
        assert_eq!(files::read(&out.join(&first).join("a.js")).unwrap(), "a();\n");
        let second = write(&[("a.js", "a();"), ("b.js", "other();")]);
        assert!(!out.join(first).exists());
        assert!(out.join(second).join("a.js").exists());
        assert!(out.join("set-theory/index.html").exists());
    }
}
