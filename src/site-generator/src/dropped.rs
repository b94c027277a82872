//! What the playground has for the files that are dropped on it. `src/file-reader/README.md` says how they are read.

use std::fs;
use std::path::Path;

use check::history::Level;
use labs::Board;
use maud::{Markup, PreEscaped, html};

use super::bundle::{self, Bundle};
use super::context::Context;
use super::problem::Problem;
use super::shell::Shell;

/// Its scripts and styles, and its examples.
pub(super) const BUNDLE: Bundle = Bundle {
    stem: "dropped",
    scripts: &[
        ("dropped.js", include_str!("../../page/dropped/dropped.js")),
        ("worker.js", include_str!("../../page/dropped/worker.js")),
        ("example.jsonl", include_str!("../../page/dropped/example.jsonl")),
        ("example.toml", include_str!("../../page/dropped/example.toml")),
    ],
    styles: &[("dropped.css", "lab")],
};

/// What the name of the folder with the worker's code begins with, and what wasm-bindgen makes of the crate `dropped`.
const READER: &str = "reader";
const READER_FILES: [&str; 4] =
    ["history_reader.js", "history_reader_bg.wasm", "scenario_reader.js", "scenario_reader_bg.wasm"];

/// Puts the worker's code into the site, in a folder that is named after it. Unless one is `built`, the site keeps the one
/// that it has, if any.
pub(super) fn write_reader(built: Option<&Path>, out: &Path, shell: &mut Shell) -> Result<(), Problem> {
    let Some(built) = built else {
        shell.bundles.extend(bundle::folders(READER, out)?.pop().map(|folder| (READER, folder)));
        return Ok(());
    };
    let read = |name| fs::read(built.join(name)).map_err(|source| Problem::io(&built.join(name), source));
    let all = READER_FILES.into_iter().map(|name| Ok((name, read(name)?))).collect::<Result<Vec<_>, Problem>>()?;
    shell.bundles.insert(READER, bundle::write_folder(READER, &all, out)?);
    Ok(())
}

/// What the playground holds for files, after its lab.
pub(super) fn render(context: &Context) -> Markup {
    let reader = context.shell.bundles.get(READER).map(|folder| context.links.to(&format!("{folder}/")));
    html! {
        link rel="stylesheet" href=(BUNDLE.at(context, "dropped.css"));
        script type="module" src=(BUNDLE.at(context, "dropped.js")) {}
        div.dropped.needs-script data-dropped data-reader=[reader] data-worker=(BUNDLE.at(context, "worker.js")) {
            p.drops data-offer {
                "Drop a scenario here to run it, or a client history to check it. No file at hand? "
                button.drops-example type="button" data-example { "Try an example history" } ", or download "
                (example(context, "example.toml", "a scenario to edit")) ". Nothing leaves this page."
            }
            input type="file" hidden;
            p.drops-veil hidden data-veil { span { "Drop the file to open it" small { "Nothing leaves this page." } } }
            p.vh role="status" data-heard {}
            template data-for-labs="history" { (PreEscaped(viz::render_history_figure(&empty_board(), None))) }
        }
    }
}

/// A link that downloads one of the examples.
fn example(context: &Context, file: &str, words: &str) -> Markup {
    html! { a href=(BUNDLE.at(context, file)) download=(file) { (words) } }
}

/// The board that the file viewer puts a contradiction on.
fn empty_board() -> Board {
    Board {
        id: "dropped-board".to_owned(),
        title: "Drag until they fit".to_owned(),
        number: String::new(),
        caption: String::new(),
        processes: Vec::new(),
        acts: Vec::new(),
        until: 100,
        ask: Level::ALL.to_vec(),
        aim: None,
    }
}

#[cfg(test)]
mod tests {
    use super::super::files;
    use super::*;

    #[test]
    fn the_reader_is_named_by_its_content_and_a_later_run_keeps_it() {
        let (built, out) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let write = |code: Option<&[u8]>| {
            for (name, code) in code.iter().flat_map(|code| READER_FILES.map(|name| (name, code))) {
                files::write(&built.path().join(name), code).unwrap();
            }
            let mut shell = Shell::default();
            write_reader(code.map(|_| built.path()), out.path(), &mut shell).unwrap();
            shell.bundles.remove(READER)
        };
        assert_eq!(write(None), None);
        let (first, second) = (write(Some(b"one")), write(Some(b"two")));
        assert!(first.is_some() && first != second);
        assert_eq!(write(None), second);
        assert_eq!(files::walk(out.path()).unwrap().len(), READER_FILES.len());
    }
}
