//! Lists the npm packages in the code editor's bundle.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde::Deserialize;

use crate::Result;
use crate::component::Component;

#[derive(Deserialize)]
struct LockFile {
    /// Keyed by directory.
    packages: BTreeMap<String, Package>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Package {
    version: String,
    license: String,
}

/// Reads a directory in which `npm ci` has run.
pub(crate) fn find_bundled(dir: &Path) -> Result<Vec<Component>> {
    let lock_file: LockFile = serde_json::from_slice(&fs::read(dir.join("package-lock.json"))?)?;
    let mut components = Vec::new();
    for (path, Package { version, license }) in &lock_file.packages {
        let Some((_, name)) = path.rsplit_once("node_modules/") else { continue };
        let is_bundler = name == "esbuild" || name.starts_with("@esbuild/");
        if !is_bundler {
            let source_url = format!("https://www.npmjs.com/package/{name}/v/{version}");
            let component = Component::new(&format!("{name} {version}"), &source_url, license)?;
            components.push(component.with_notices_from(&dir.join(path))?);
        }
    }
    Ok(components)
}
