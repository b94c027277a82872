//! Copies a draft's assets straight from the project's folder, so that `cargo xtask serve` doesn't need Trunk.

use std::path::Path;

use super::names::Assets;
use super::{js_modules, live_reload};
use crate::error::Error;
use crate::util::files;

// `cargo xtask` adds these to the draft once they are compiled. The names are fixed, so recompiling changes no page.
const APP_JS: &str = "code/app.js";
const APP_WASM: &str = "code/app_bg.wasm";

/// Copies `public/` and the pages' scripts to `out`.
pub(crate) fn copy_assets(project: &Path, out: &Path) -> Result<Assets, Error> {
    let public = project.join("public");
    for path in files::relative_paths(&public)? {
        files::write(&out.join(&path), &files::read_bytes(&public.join(&path))?)?;
    }

    let scripts = project.join("src/page");
    let copy_script = |stem: &str| {
        let code = files::read_text(&scripts.join(format!("{stem}.js")))?;
        files::write_hashed(out, stem, "js", &code)
    };
    let page_script = js_modules::join(&scripts.join("page.js")).map_err(Error::Asset)?;
    let mut assets = Assets {
        theme_js: copy_script("theme")?,
        page_js: files::write_hashed(out, "page", "js", &page_script)?,
        ..Assets::default()
    };

    if out.join(APP_JS).is_file() && out.join(APP_WASM).is_file() {
        assets.app_js = APP_JS.to_owned();
        assets.app_wasm = APP_WASM.to_owned();
        assets.boot_js = copy_script("boot")?;
    } else {
        // There is no app to boot yet, so labs remain posters while the page waits for the build.
        assets.boot_js = live_reload::write_script(out)?;
    }
    Ok(assets)
}
