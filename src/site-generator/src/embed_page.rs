//! A page for each lab, for others to frame: `embed/EDITION/LESSON/LAB/`. `src/page/embed/README.md` says how frames work.

use std::collections::BTreeSet;

use course::Course;
use course::{LabBlock, Moved, Page};
use labs::{Control, Lab, Size};
use maud::{DOCTYPE, Markup, PreEscaped, html};

use super::address::{Links, SiteUrl};
use super::bundle::Bundle;
use super::context::Context;
use super::memo::Memo;
use super::paths::{self, EDITION, EMBED};
use super::problem::Problem;
use super::shell::Shell;
use super::{chrome, files, moved, playground_page};

/// Its scripts and styles, with the modules of `page.js` that serve a lab by itself and store nothing.
pub(super) const BUNDLE: Bundle = Bundle {
    stem: "embed",
    scripts: &[
        ("theme.js", include_str!("../../page/embed/theme.js")),
        ("frame.js", include_str!("../../page/embed/frame.js")),
        ("fit.js", include_str!("../../page/embed/fit.js")),
        ("keys.js", include_str!("../../page/embed/keys.js")),
        ("common.js", include_str!("../../page/modules/common.js")),
        ("dock.js", include_str!("../../page/modules/dock.js")),
        ("lab-errors.js", include_str!("../../page/modules/lab-errors.js")),
        ("prose-controls.js", include_str!("../../page/modules/prose-controls.js")),
    ],
    styles: &[("embed.css", "lab")],
};

/// A page of the course that has labs.
struct Source<'a> {
    /// Its name in the addresses of frames.
    id: &'a str,
    /// Its address within the site.
    path: String,
    /// Its title, if it is a lesson.
    title: Option<&'a str>,
    page: &'a Page,
}

/// What stands for both the lesson and the lab in the address of the playground's frame.
const PLAYGROUND: &str = "playground";

/// The name of a frame's oEmbed answer, which lies beside it.
const OEMBED: &str = "oembed.json";
/// The size that a frame asks for. Every lab fits this height.
const SIZE: (u32, u32) = (800, 640);

fn sources(course: &Course) -> Vec<Source<'_>> {
    let home = Source { id: "home", path: String::new(), title: None, page: &course.home.page };
    let lessons = course.lessons().map(|lesson| Source {
        id: &lesson.id,
        path: lesson.path(),
        title: Some(&lesson.meta.title),
        page: &lesson.page,
    });
    std::iter::once(home).chain(lessons).collect()
}

/// What tools that are given a frame's address ask for to embed it (<https://oembed.com>), as (file within the site, JSON).
pub(super) fn oembeds(course: &Course, url: &SiteUrl) -> Vec<(String, String)> {
    let (width, height) = SIZE;
    let oembed = |(edition, source, block): (u32, &Source, &LabBlock)| {
        let lab = &course.lab_in_edition(edition, source.id, block).lab;
        let path = address(edition, source.id, &lab.id);
        let frame =
            html! { iframe src=(url.of(&path)) title=(lab.title) width=(width) height=(height) allow="fullscreen" {} };
        let answer = serde_json::json!({
            "version": "1.0", "type": "rich", "title": lab.title, "html": frame.0, "width": width, "height": height,
            "provider_name": course.title, "provider_url": url.to_string(),
        });
        (path + OEMBED, answer.to_string())
    };
    frames(&sources(course)).into_iter().map(oembed).collect()
}

/// Every frame, and every page that leads on to one, as (file within the site, HTML).
pub(super) fn all(
    course: &Course,
    shell: &Shell,
    url: &SiteUrl,
    memo: &Memo,
) -> Result<Vec<(String, String)>, Problem> {
    let sources = sources(course);
    let labs = frames(&sources);
    let mut pages = files::each(&labs, |&(edition, source, block)| {
        let path = address(edition, source.id, &block.lab.id);
        let file = format!("{path}index.html");
        let context = Context { course, shell, url, memo, links: Links::from_page(&path), path };
        let (lesson, shown) = (source.title.map(|_| source.id), course.lab_in_edition(edition, source.id, block));
        memo.get_or(lesson, &file, || render(&context, source, shown, &block.lab.number)).map(|frame| (file, frame))
    })?;
    for edition in editions() {
        let path = address(edition, PLAYGROUND, PLAYGROUND);
        let file = format!("{path}index.html");
        let context = Context { course, shell, url, memo, links: Links::from_page(&path), path };
        pages.push((file.clone(), memo.get_or(None, &file, || playground(&context))?));
    }
    for Moved { from, to } in &course.moved {
        let old_id = from.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        for &(edition, source, block) in labs.iter().filter(|(_, source, _)| source.path == *to) {
            let [from, to] = [old_id, source.id].map(|lesson| address(edition, lesson, &block.lab.id));
            let frame = Moved { from, to };
            let file = format!("{}index.html", frame.from);
            // A lesson that only changed its part has the frames that it had.
            if pages.iter().all(|(taken, _)| *taken != file) {
                pages.push((file, moved::render(&frame, shell, url)));
            }
        }
    }
    Ok(pages)
}

/// Every edition so far. Other people's pages show the frames of all of them.
fn editions() -> impl Iterator<Item = u32> {
    1..=EDITION.parse().expect("src/site-generator/edition.txt holds a number")
}

/// Every lab, once for each edition.
fn frames<'a>(sources: &'a [Source<'a>]) -> Vec<(u32, &'a Source<'a>, &'a LabBlock)> {
    let labs = || sources.iter().flat_map(|source| source.page.labs().map(move |block| (source, block)));
    editions().flat_map(|edition| labs().map(move |(source, block)| (edition, source, block))).collect()
}

fn address(edition: u32, lesson: &str, lab: &str) -> String {
    format!("{EMBED}{edition}/{lesson}/{lab}/")
}

/// `number` is the one that the lab has in its lesson today.
fn render(context: &Context, source: &Source, block: &LabBlock, number: &str) -> Result<String, Problem> {
    let Context { course, links, shell, url, .. } = context;
    let lab = Lab { size: Size::Small, number: number.to_owned(), ..block.opening() };
    let back = links.to(&format!("{}#{}", source.path, lab.id));
    let drawings = viz::has_drawings(&lab, &block.lesson_text).then_some("drawings");
    let scenes = block.lesson_text.stake.scene_chunk();
    let parts = drawings.into_iter().chain(scenes).chain([lab.scenario.protocol.name()]).collect();
    let preview = html! {
        link rel="alternate" type="application/json+oembed" href=(url.of(&context.path) + OEMBED);
        meta property="og:type" content="website";
        meta property="og:url" content=(url.of(&context.path));
        meta property="og:site_name" content=(course.title);
        meta property="og:title" content=(lab.title);
        meta property="og:description" content=(lab.caption);
        meta property="og:image" content=(url.of(shell.pictures.get(source.id).map_or("social.png", |picture| &picture.file)));
    };
    let body = html! {
        main { h1.vh { (lab.title) } (plate(context, &lab, block)?) }
        footer.frame-from {
            @if let Some(title) = source.title {
                "Lab " (lab.number.replace('-', "·")) " of "
                a href=(back) target="_blank" data-back { (title) } ", a lesson of "
                a href=(links.to("")) target="_blank" { (course.title) }
            } @else {
                "From " a href=(back) target="_blank" data-back { (course.title) } ", a course on distributed systems"
            }
        }
    };
    Ok(document(context, &lab.title, &parts, &preview, &body))
}

/// The playground without the rest of its page. It opens any run that its address has.
fn playground(context: &Context) -> Result<String, Problem> {
    let Context { course, links, shell, .. } = context;
    let body = html! {
        (playground_page::files(context))
        main data-playground { (playground_page::plate()?) }
        footer.frame-from {
            "From " a href=(links.to(paths::PLAYGROUND)) target="_blank" data-back { "the playground" } " of "
            a href=(links.to("")) target="_blank" { (course.title) }
        }
    };
    let parts = shell.parts.keys().map(String::as_str).collect();
    Ok(document(context, "Playground", &parts, &html! {}, &body))
}

/// A frame's page. `parts` are the WASM modules that it can need, and `preview` has the tags for link previews.
fn document(context: &Context, title: &str, parts: &BTreeSet<&str>, preview: &Markup, body: &Markup) -> String {
    let Context { course, links, shell, url, .. } = context;
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(chrome::POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (title) " · " (course.title) }
                meta name="robots" content="noindex";
                (preview)
                meta name="color-scheme" content="light dark";
                link rel="stylesheet" href=(links.to(&shell.style_css));
                link rel="stylesheet" href=(BUNDLE.at(context, "embed.css"));
                // Modules run in this order: the frame has the last word on the controls, and names its run before the
                // lab is brought to life.
                script type="module" src=(BUNDLE.at(context, "prose-controls.js")) {}
                script type="module" src=(BUNDLE.at(context, "frame.js")) {}
                script type="module" src=(links.to(&shell.boot_js)) {}
                script type="module" src=(BUNDLE.at(context, "lab-errors.js")) {}
                script src=(BUNDLE.at(context, "theme.js")) {}
                link rel="icon" href=(links.to("favicon.svg")) type="image/svg+xml";
                (chrome::code(context, parts))
            }
            body.frame {
                svg.vh width="0" height="0" aria-hidden="true" { (viz::draw_sprite()) }
                (viz::render_shared_templates())
                (body)
            }
        }
    };
    chrome::with_edition(&page.into_string(), url)
}

/// The lab with the lesson's controls. Where links can be cut, a frame has buttons for that: no text beside it says how.
fn plate(context: &Context, lab: &Lab, block: &LabBlock) -> Result<Markup, Problem> {
    let row = html! {
        // A lab without controls of the lesson's has these among its own.
        @if lab.controls.contains(&Control::Cut) && !block.row.is_empty() {
            span.group {
                @for (name, label) in [("cut", "Cut"), ("heal", "Heal")] {
                    button.btn type="button" data-do=(name) disabled { (chrome::icon(name)) (label) }
                }
            }
        }
        (PreEscaped(&block.row))
    };
    let inserts = viz::LessonMarkup { control_row: &row.0, ..viz::LessonMarkup::default() };
    let poster = context.memo.poster(&context.path, lab, &block.lesson_text, inserts)?;
    // The title links to its lab. Here that would drop the run from the address, and scroll the page around the frame.
    Ok(PreEscaped(poster.replacen(&format!("<a href=\"#{}\">", lab.id), "<a>", 1)))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    /// The frames of the project's own lesson on elections, which stood at two other addresses once.
    fn frames() -> Vec<(String, String)> {
        let mut course = Course::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content")).unwrap();
        for part in &mut course.parts {
            part.entries.retain(|entry| entry.id == "electing-a-leader");
        }
        let moved = |from: &str| Moved { from: from.into(), to: "agreement/electing-a-leader/".into() };
        course.moved = vec![moved("raft/elections/"), moved("raft/electing-a-leader/")];
        all(&course, &Shell::default(), &"https://example.org/".parse().unwrap(), &Memo::default()).unwrap()
    }

    #[test]
    fn a_lab_has_one_frame_and_its_lesson_s_old_name_leads_to_it() {
        let frames = frames();
        let at = |address: &str| {
            let file = format!("embed/{EDITION}/{address}/index.html");
            let found: Vec<_> = frames.iter().filter(|(path, _)| *path == file).collect();
            assert_eq!(found.len(), 1, "{file}");
            &found[0].1
        };
        let frame = at("electing-a-leader/two-leaders");
        for needed in [
            "data-plate=\"two-leaders\"",
            "data-do=\"heal\"",
            "<a href=\"../../../../agreement/electing-a-leader/#two-leaders\" target=\"_blank\"",
            "noindex",
            "og:title",
            &format!(
                "json+oembed\" href=\"https://example.org/embed/{EDITION}/electing-a-leader/two-leaders/oembed.json"
            ),
        ] {
            assert!(frame.contains(needed), "{needed} is missing");
        }
        assert!(!frame.contains("href=\"#two-leaders\""));
        assert!(!at("home/home").contains("hero"), "the home page's lab is framed as any other");
        let leads = format!("url=../../../../embed/{EDITION}/electing-a-leader/two-leaders/\"");
        assert!(at("elections/two-leaders").contains(&leads));
        assert!(frames.iter().any(|(path, _)| path == "embed/1/electing-a-leader/two-leaders/index.html"));
    }
}
