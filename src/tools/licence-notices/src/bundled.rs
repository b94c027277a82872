//! The components that no package manager lists, because they come inside something else.

use std::fs;
use std::path::Path;

use two_face::acknowledgement::{self, LicenseType};
use walkdir::WalkDir;

use crate::Result;
use crate::component::Component;

/// The release that [`PAGEFIND_PARTS`] is for.
const PAGEFIND: &str = "pagefind 1.6.0";
/// The parts of Pagefind's prebuilt scripts and WASM that we don't link ourselves: GitHub repository, licence, holder.
const PAGEFIND_PARTS: &[(&str, &str, &str)] = &[
    ("Pagefind/pagefind", "MIT", "Pagefind"),
    ("snowballstem/snowball", "BSD-3-Clause", "2001 Dr Martin Porter, 2004-2005 Richard Boulton, and contributors"),
    ("matklad/write-json", "MIT OR Apache-2.0", "Aleksey Kladov"),
    ("julkue/mark.js", "MIT", "2014-2018 Julian Kühnel"),
    ("sveltejs/svelte", "MIT", "the Svelte contributors"),
    ("wooorm/bcp-47", "MIT", "Titus Wormer"),
    ("bglw/adequate-little-templates", "MIT", "2026 Liam Bigelow"),
];

const RUST_NOTICE: &str = "\
Copyright (c) The Rust Project Developers (see https://thanks.rust-lang.org)
Copyright (c) 2019 The Crossbeam Project Developers
Copyright (c) 1991-2024 Unicode, Inc.";

const BAT_NOTICE: &str = "\
Copyright (c) 2018-2021 bat-developers (https://github.com/sharkdp/bat).

bat is made available under the terms of either the MIT License or the Apache
License 2.0, at your option.";

const GLIBC_NOTICE: &str = "\
Copyright (C) Free Software Foundation, Inc., and others.

The program is statically linked with the GNU C Library. The library and its use
are covered by the GNU Lesser General Public License, version 2.1 or later.

The release that a program comes from also has Cutset's source, and the library's
exact source as glibc-source-ARCH.tar. Its file LICENSES has the notices of the
library's other contributors. If you pass the program on, offer both sources too.

You may modify the program, and reverse engineer it to debug your changes. To link
it with your own version of the library, install that version and run
`cargo xtask package` in Cutset's source.";

/// Lists one font for each `public/fonts/OFL-NAME.txt`.
pub(crate) fn fonts() -> Result<Vec<Component>> {
    let mut fonts = Vec::new();
    for entry in WalkDir::new("public/fonts").sort_by_file_name() {
        let path = entry?.into_path();
        let stem = path.file_stem().unwrap_or_default().to_string_lossy();
        if let Some(name) = stem.strip_prefix("OFL-") {
            let font = Component::new(name, &format!("https://fontsource.org/fonts/{name}"), "OFL-1.1")?;
            fonts.push(font.with_notice(&fs::read_to_string(&path)?));
        }
    }
    Ok(fonts)
}

pub(crate) fn pagefind(linked_crates: &[Component]) -> Result<Vec<Component>> {
    if !linked_crates.iter().any(|component| component.name == PAGEFIND) {
        return Err(
            format!("Pagefind has changed. See what its scripts and WASM include, and update {}", file!()).into()
        );
    }
    let mut parts = Vec::new();
    for (repository, licence, holder) in PAGEFIND_PARTS {
        let part = Component::new(repository, &format!("https://github.com/{repository}"), licence)?;
        parts.push(part.with_notice(&format!("Copyright (c) {holder}")));
    }
    Ok(parts)
}

/// Lists the code in Rust's own repository. Its dependencies are crates like any other.
pub(crate) fn rust_std(std_dir: &Path) -> Result<Vec<Component>> {
    let url = "https://github.com/rust-lang/rust";
    let mut parts = vec![Component::new("std", url, "MIT AND Unicode-3.0")?.with_notice(RUST_NOTICE)];
    for (dir, licence) in [
        ("backtrace", "MIT"),
        ("compiler-builtins", "MIT AND Apache-2.0 WITH LLVM-exception"),
        ("portable-simd/crates/core_simd", "MIT"),
        ("stdarch/crates/core_arch", "MIT"),
    ] {
        parts.push(Component::new(dir, url, licence)?.with_notices_from(&std_dir.join(dir))?);
    }
    Ok(parts)
}

/// Lists the grammars in `two-face`, which takes them from bat.
pub(crate) fn grammars() -> Result<Vec<Component>> {
    let url = "https://github.com/sharkdp/bat";
    let mut grammars = vec![Component::new("bat", url, "MIT OR Apache-2.0")?.with_notice(BAT_NOTICE)];
    for notice in acknowledgement::listing().for_syntaxes().iter().filter(|notice| notice.needs_acknowledgement()) {
        let name = notice.rel_path.parent().unwrap_or(&notice.rel_path).to_string_lossy();
        let licence = match notice.ty {
            LicenseType::Mit => "MIT",
            LicenseType::Apache2 => "Apache-2.0",
            LicenseType::Bsd2Clause => "BSD-2-Clause",
            LicenseType::Bsd2ClauseFreeBsd => "BSD-2-Clause-Views",
            LicenseType::Bsd3Clause => "BSD-3-Clause",
            other => return Err(format!("{name}: {other:?} is not a known licence").into()),
        };
        grammars.push(Component::new(&name, url, licence)?.with_notice(&notice.text));
    }
    Ok(grammars)
}

/// Returns the one exception to our policy. `cargo xtask release` publishes the source that its licence requires.
pub(crate) fn glibc() -> Component {
    Component {
        name: "glibc".to_owned(),
        source_url: "https://sourceware.org/glibc/".to_owned(),
        licences: vec!["LGPL-2.1-or-later".to_owned()],
        notices: vec![GLIBC_NOTICE.to_owned()],
    }
}
