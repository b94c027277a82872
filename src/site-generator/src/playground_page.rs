//! The playground: a lab of the reader's own, and under it the place for files.

use maud::{Markup, html};
use viz::ProtocolPreset;

use super::bundle::Bundle;
use super::chrome::{self, About};
use super::context::Context;
use super::dropped;
use super::problem::Problem;

/// Its styles.
pub(super) const BUNDLE: Bundle = Bundle { stem: "playground", scripts: &[], styles: &[("playground.css", "lab")] };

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
    let body = html! {
        (files(context))
        header.bar.playground-bar {
            (chrome::wordmark(context))
            span.playground-where { "Playground" }
            div.bar-tools {
                a.btn.opt href=(context.links.to("contents/")) { "Contents" }
                (chrome::tools(context.shell))
            }
        }
        main.page id="text" {
            div.place data-playground { (plate()?) }
            (dropped::render(context))
        }
        (chrome::foot(context))
    };
    Ok(chrome::document(context, &about, &body))
}

/// Its stylesheet.
pub(super) fn files(context: &Context) -> Markup {
    html! {
        link rel="stylesheet" href=(BUNDLE.at(context, "playground.css"));
    }
}

/// Its lab, with the first of its starts.
pub(super) fn plate() -> Result<Markup, Problem> {
    let starts = starts()?;
    let first = &starts[0].lab;
    Ok(viz::render_playground_poster(&starts, &first.scenario, first.poster).expect("it is one of the starts"))
}

/// What the playground offers of each protocol at first.
fn starts() -> Result<Vec<ProtocolPreset>, Problem> {
    const FILE: &str = "starts.toml";
    let start = |text: &str| {
        let (lab, _) = course::lab_file::parse(FILE, text).map_err(Problem::Course)?;
        let (id, places) = (lab.id.clone(), text.lines().find_map(|line| line.strip_prefix("# places: ")));
        let start = ProtocolPreset::new(lab, places.unwrap_or_default());
        start.ok_or_else(|| Problem::Lab(id, format!("its places in {FILE} are not one for each node and client")))
    };
    include_str!("../../page/playground/starts.toml").split("\n# ---").map(start).collect()
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use course::Course;
    use labs::write::{Heading, lab_toml};
    use model::dials::warnings;
    use registry::ProtocolConfig;
    use registry::Scenario;

    use super::*;

    /// The playground finds a run's protocol by its place in this list.
    #[test]
    fn every_protocol_has_a_start_in_the_order_of_links() {
        let names: Vec<&str> = starts().unwrap().iter().map(|start| start.lab.scenario.protocol.name()).collect();
        assert_eq!(names, ProtocolConfig::NAMES);
    }

    #[test]
    fn no_start_breaks_a_promise_at_once_or_has_a_map_too_large_for_its_timeouts() {
        for ProtocolPreset { lab, .. } in starts().unwrap() {
            let mut run = lab.scenario.start().unwrap();
            run.seek(lab.poster);
            assert!(run.view().invariants.iter().all(|promise| promise.violation.is_none()), "{}", lab.id);
            let mut near = lab.scenario.clone();
            near.network = sim::Network::uniform(sim::Span(1), sim::Span(1));
            assert_eq!(warnings(&lab.scenario), warnings(&near), "{}", lab.id);
        }
    }

    /// The number that a sentence begins with.
    fn number(sentence: &str) -> usize {
        let word = sentence.split(' ').next().unwrap().to_lowercase();
        word.parse().ok().or_else(|| (0..=10).find(|number| chrome::count(*number) == word)).unwrap_or(0)
    }

    fn hash(scenario: &Scenario, at: sim::Time) -> u64 {
        let mut run = scenario.start().unwrap();
        run.seek(at);
        run.trace_hash()
    }

    #[test]
    fn every_lab_of_the_course_opens_with_a_true_sentence_and_leaves_as_a_block_of_the_same_run() {
        let course = Course::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content")).unwrap();
        let (starts, blocks) = (starts().unwrap(), course.pages().flat_map(course::Page::labs).collect::<Vec<_>>());
        assert!(blocks.len() > 90);
        let open = |block: &&course::LabBlock| {
            let (labs::Lab { id, scenario, poster, .. }, stake) = (&block.lab, &block.lesson_text.stake);
            let start = starts.iter().find(|start| start.lab.scenario.protocol.name() == scenario.protocol.name());
            let caption = viz::playground_caption(start.unwrap(), scenario);
            let (nodes, clients) = caption.rsplit_once(". ").unwrap();
            assert_eq!((number(nodes), number(clients)), (scenario.nodes.len(), scenario.clients.len()), "{caption}");

            let at = sim::Time(poster.0.min(2_000_000));
            let html = viz::render_playground_poster(&starts, scenario, at).unwrap().into_string();
            let drawn = if stake.scene().is_some() { "class=\"illustration\"" } else { "data-node" };
            assert!(html.contains(drawn), "{id} lacks {drawn}");

            let heading = Heading { id: "playground", title: "A run", caption: &caption, poster: at, remark: "" };
            let (read, _) = course::lab_file::parse(id, &lab_toml(scenario, &heading)).unwrap();
            assert_eq!((read.caption, hash(&read.scenario, at)), (caption, hash(scenario, at)), "{id}");
            Ok(())
        };
        super::super::files::each(&blocks, open).unwrap();
    }
}
