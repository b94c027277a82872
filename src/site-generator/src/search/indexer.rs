//! Runs Pagefind, as a library or as a program, with the same settings.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use crate::error::Error;
use crate::util::files::{self, TextFile};
use crate::util::process;

/// File contents by their path within the search's folder.
pub(super) type Files = BTreeMap<String, Vec<u8>>;

/// The only parts of Pagefind's runtime that we publish. We have our own UI, and the index is too small to need a
/// worker.
const RUNTIME_FILES: [&str; 3] = ["pagefind.js", "pagefind-entry.json", "wasm.en.pagefind"];

/// Footnote marks, section numbers and pop-up definitions, which would interrupt the sentences around them.
const EXCLUDED_SELECTORS: [&str; 2] = [".ref", ".def"];

/// Packs the results into a few files, because each result is small and a search needs many of them.
const MAX_FRAGMENTS: u32 = 4;

/// Indexes the pages. `scratch_folder` is only needed by the `program`, and is removed afterwards.
pub(super) fn build_index(pages: &[TextFile], program: Option<&Path>, scratch_folder: &Path) -> Result<Files, Error> {
    let mut output = match program {
        Some(program) => {
            let result = index_with_program(program, pages, scratch_folder);
            files::remove_folder(scratch_folder)?;
            result?
        }
        #[cfg(feature = "finish")]
        None => index_with_library(pages)
            .map_err(|error| Error::Tool { name: "Pagefind".to_owned(), message: error.to_string() })?,
        #[cfg(not(feature = "finish"))]
        None => Files::new(),
    };
    output.retain(|path, _| {
        let is_index_data = path.ends_with(".pf_meta") || path.contains('/');
        is_index_data || RUNTIME_FILES.contains(&path.as_str())
    });
    Ok(output)
}

#[cfg(feature = "finish")]
fn index_with_library(pages: &[TextFile]) -> Result<Files, Box<dyn std::error::Error>> {
    let config = pagefind::options::PagefindServiceConfig::builder()
        .force_language("en".to_owned())
        .exclude_selectors(EXCLUDED_SELECTORS.map(str::to_owned).to_vec())
        .max_fragments(MAX_FRAGMENTS)
        .build();
    tokio::runtime::Builder::new_current_thread().build()?.block_on(async {
        let mut index = pagefind::api::PagefindIndex::new(Some(config))?;
        for page in pages {
            index.add_html_file(None, Some(format!("/{}", page.path)), page.content.clone()).await?;
        }
        let output = index.get_files().await?.into_iter();
        Ok(output.map(|file| (file.filename.to_string_lossy().replace('\\', "/"), file.contents)).collect())
    })
}

fn index_with_program(program: &Path, pages: &[TextFile], scratch_folder: &Path) -> Result<Files, Error> {
    let input_folder = scratch_folder.join("input");
    let output_folder = scratch_folder.join("output");
    for page in pages {
        files::write(&input_folder.join(&page.path), page.content.as_bytes())?;
    }

    let mut pagefind = Command::new(program);
    pagefind.arg("--site").arg(&input_folder).arg("--output-path").arg(&output_folder);
    pagefind.args(["--quiet", "--force-language", "en", "--max-fragments", &MAX_FRAGMENTS.to_string()]);
    for selector in EXCLUDED_SELECTORS {
        pagefind.args(["--exclude-selectors", selector]);
    }
    process::run(&mut pagefind)?;

    let mut output = Files::new();
    for path in files::relative_paths(&output_folder)? {
        let content = files::read_bytes(&output_folder.join(&path))?;
        output.insert(path, content);
    }
    Ok(output)
}
