//! The playground: a lab of the reader's own, and under it the place for files.

use app::Start;
use lesson::Lab;
use maud::html;

use super::bundle::Bundle;
use super::chrome::{self, About, Context};
use super::{Problem, dropped};

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle {
    stem: "playground",
    scripts: &[
        ("playground.js", include_str!("../../../page/playground/playground.js")),
        ("lab.js", include_str!("../../../page/playground/lab.js")),
        ("moving.js", include_str!("../../../page/playground/moving.js")),
        ("runs.js", include_str!("../../../page/playground/runs.js")),
        ("words.js", include_str!("../../../page/playground/words.js")),
    ],
    styles: &[("playground.css", "lab")],
};

/// Its path within the site.
pub(super) const PATH: &str = "playground/";

/// What it is, for previews.
const ABOUT: &str = "Build your own cluster, move its nodes apart, break it, and share the run.";

/// The whole document.
pub(super) fn render(context: &Context) -> Result<String, Problem> {
    let about = About {
        live: true,
        // Any run can be opened here.
        parts: context.shell.parts.keys().map(String::as_str).collect(),
        ..About::text(context, "Playground", ABOUT)
    };
    let (starts, script) = (starts()?, BUNDLE.at(context, "playground.js"));
    let first = &starts[0].lab;
    let plate =
        app::playground_poster(&starts, &first.scenario, first.poster, &script).expect("it is one of the starts");
    let body = html! {
        link rel="stylesheet" href=(BUNDLE.at(context, "playground.css"));
        @for (name, _) in &BUNDLE.scripts[1..] { link rel="modulepreload" href=(BUNDLE.at(context, name)); }
        script type="module" src=(script) {}
        header.bar {
            (chrome::wordmark(&context.links))
            span.playground-where { "Playground" }
            div.bar-tools {
                a.btn.opt href=(context.links.to("contents/")) { "Contents" }
                (chrome::tools(context.shell))
            }
        }
        main.page id="text" {
            div.place data-playground { (plate) }
            (dropped::render(context))
        }
        (chrome::foot(&context.links))
    };
    Ok(chrome::document(context, &about, &body))
}

/// What the playground offers of each protocol at first.
fn starts() -> Result<Vec<Start>, Problem> {
    const FILE: &str = "starts.toml";
    let start = |text: &str| {
        let (lab, _) = Lab::parse(FILE, text).map_err(Problem::Course)?;
        let (id, places) = (lab.id.clone(), text.lines().find_map(|line| line.strip_prefix("# places: ")));
        let start = Start::new(lab, places.unwrap_or_default());
        start.ok_or_else(|| Problem::Lab(id, format!("its places in {FILE} are not one for each node and client")))
    };
    include_str!("../../../page/playground/starts.toml").split("\n# ---").map(start).collect()
}
