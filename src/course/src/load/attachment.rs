//! Names an attachment so that no web server sends it as a page or a script, which would run on the site's origin.

use std::path::Path;

use crate::types::PublishedFile;

/// Browsers only display or download these. Unsafe types can't be listed instead, because hundreds of them are XML.
const PASSIVE_EXTENSIONS: [&str; 6] = [
    "pdf txt rtf epub doc docx xls xlsx ppt pptx odt ods odp odg key pages numbers vsdx ics",
    "csv tsv json jsonl ndjson edn yaml yml toml ini cfg conf properties log har pcap pcapng parquet sqlite ipynb",
    "c h cpp cs go java kt rs py rb sh ps1 sql proto tf hcl tla rhai css diff patch dot puml mmd excalidraw",
    "zip tar tgz bz2 xz 7z bin",
    "mp3 m4a ogg wav mp4 mov webm vtt tif tiff heic psd",
    "woff woff2 ttf otf eot",
];

/// Keeps the name if it is safe, and otherwise adds `.txt` or `.bin`.
pub(super) fn prepare(name: &str, content: Vec<u8>) -> PublishedFile {
    // A server may answer a request for `a.html` with `a.html.gz`, so the inner extension counts.
    let extension = extension(name.strip_suffix(".gz").unwrap_or(name));
    let is_passive = PASSIVE_EXTENSIONS.iter().flat_map(|group| group.split(' ')).any(|known| known == extension);
    // If a server doesn't know an extension, the browser guesses the type from the first bytes.
    let may_be_sniffed = extension != "txt" && content.trim_ascii_start().starts_with(b"<");
    let suffix = if is_passive && !may_be_sniffed {
        ""
    } else if content.contains(&0) && !may_be_sniffed {
        ".bin"
    } else {
        ".txt"
    };
    PublishedFile::new(&format!("{name}{suffix}"), content, None)
}

/// Returns a path's extension in lower case; empty if it has none.
pub(super) fn extension(path: &str) -> String {
    Path::new(path).extension().unwrap_or_default().to_string_lossy().to_lowercase()
}
