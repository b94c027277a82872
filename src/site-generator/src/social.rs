//! The pictures that previews of links show: for each lesson its main plate as the poster has it, under its title.
//!
//! A picture is drawn in the page's own styles and fonts. It is named by what is in it, so that one that an earlier
//! build has drawn is drawn no more.

#[cfg(feature = "finish")]
mod paint;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use course::Course;
use course::{LabBlock, Lesson};
use labs::Size;
use maud::{PreEscaped, html};

use super::problem::Problem;
use super::{files, styles};

/// What previews take, in pixels.
pub(super) const SIZE: (u32, u32) = (1200, 630);

/// Where pictures lie in the site.
const FOLDER: &str = "social";

/// A picture in the site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Picture {
    /// Its file, from the site's root.
    pub(super) file: String,
    /// What it shows, in words.
    pub(super) alt: String,
}

/// Where pictures are drawn and found.
pub(super) struct Place<'a> {
    /// The site.
    pub(super) out: &'a Path,
    /// The site as it was built last, if it is still there.
    pub(super) last: Option<&'a Path>,
    /// The folder of the stylesheets.
    pub(super) style: &'a Path,
    /// Whether only pictures that are there already are taken.
    #[cfg_attr(not(feature = "finish"), expect(dead_code, reason = "this program paints none"))]
    pub(super) quick: bool,
}

/// The picture of each lesson that has a lab, by the lesson's id. Those of earlier versions are removed.
pub(super) fn pictures(course: &Course, place: &Place<'_>) -> Result<BTreeMap<String, Picture>, Problem> {
    let css = styles::still(place.style)?;
    #[cfg(feature = "finish")]
    let mut fonts = None;
    let mut all = BTreeMap::new();
    for lesson in course.lessons() {
        let Some(block) = main_lab(lesson) else { continue };
        let (svg, alt) = drawing(course, lesson, block, &css)?;
        let name = format!("{}-{}.png", lesson.id, files::digest(svg.as_bytes()));
        let picture = Picture { file: format!("{FOLDER}/{name}"), alt };
        let path = place.out.join(&picture.file);
        if !path.is_file() {
            let earlier = place.last.map(|last| last.join(&picture.file)).filter(|path| path.is_file());
            let png = match earlier {
                Some(earlier) => fs::read(&earlier).map_err(|source| Problem::io(&earlier, source))?,
                #[cfg(feature = "finish")]
                None if !place.quick => {
                    let fonts = match &mut fonts {
                        Some(fonts) => fonts,
                        none => none.insert(paint::Fonts::read(place.out)?),
                    };
                    paint::paint(&svg, fonts).map_err(|why| Problem::Lab(block.lab.id.clone(), why))?
                }
                None => continue,
            };
            files::write(&path, &png)?;
        }
        all.insert(lesson.id.clone(), picture);
    }
    sweep(&place.out.join(FOLDER), &all)?;
    Ok(all)
}

fn sweep(folder: &Path, used: &BTreeMap<String, Picture>) -> Result<(), Problem> {
    let found = if folder.is_dir() { files::walk(folder)? } else { Vec::new() };
    let is_used = |path: &Path| used.values().any(|picture| path.ends_with(&picture.file));
    found.iter().filter(|path| !is_used(path)).try_for_each(|path| files::remove(path))
}

/// The lesson's main experiment: its one full plate, or else its first lab.
fn main_lab(lesson: &Lesson) -> Option<&LabBlock> {
    let full = lesson.page.labs().find(|block| block.lab.size == Size::Full);
    full.or_else(|| lesson.page.labs().next())
}

/// The whole picture as SVG, and what it shows in words.
fn drawing(course: &Course, lesson: &Lesson, block: &LabBlock, css: &str) -> Result<(String, String), Problem> {
    let lab = &block.lab;
    let mut run = lab.scenario.start().map_err(|invalid| Problem::Lab(lab.id.clone(), invalid.to_string()))?;
    let (stage, words) = viz::stage_svg_and_description(lab, &mut run);
    let (width, height) = SIZE;
    let part = course.parts.iter().find(|part| part.id == lesson.part).map_or("", |part| &part.title);
    // A letter is about half as wide as it is high: the longest title still stands on one line.
    let letters = lesson.meta.title.chars().count();
    let title = (2 * 1_080 / letters.max(1)).clamp(40, 72);
    let picture = html! {
        svg xmlns="http://www.w3.org/2000/svg" width=(width) height=(height) viewBox=(format!("0 0 {width} {height}")) {
            style { (PreEscaped(css)) (PreEscaped(STYLE)) }
            rect.node-ground width=(width) height=(height) {}
            text.eyebrow x="60" y="64" { "Lesson " (lesson.meta.number) " · " (part) }
            text.title x="58" y="130" font-size=(title) { (lesson.meta.title) }
            g transform="translate(398 184) scale(.92)" { (PreEscaped(valued(&stage))) }
            text.name x="58" y="572" { (course.title) }
        }
    };
    let alt = format!("{}. {words}", lab.title);
    Ok((picture.into_string(), alt))
}

/// Markup in which each attribute has a value: HTML can do without, a drawing can't.
fn valued(svg: &str) -> String {
    let mut out = String::with_capacity(svg.len());
    let (mut in_tag, mut quoted, mut spaced, mut bare) = (false, false, false, false);
    for c in svg.chars() {
        match c {
            '"' if in_tag => quoted = !quoted,
            _ if quoted => {}
            '<' => in_tag = true,
            ' ' | '>' if in_tag => {
                if bare {
                    out.push_str("=\"\"");
                }
                (in_tag, spaced, bare) = (c == ' ', c == ' ', false);
            }
            '=' => bare = false,
            _ if spaced => (spaced, bare) = (false, in_tag),
            _ => {}
        }
        out.push(c);
    }
    out
}

const STYLE: &str = ".eyebrow{font:500 22px \"Cutset Sans\"}.title,.name{font-family:\"Cutset Display\"}\
    .name{font-size:52px}.stage-svg{overflow:visible}";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attribute_without_a_value_gets_one() {
        let html = r#"<g class="a b"  data-heal d="M0 0"><text data-x>a b = c</text></g>"#;
        let xml = r#"<g class="a b"  data-heal="" d="M0 0"><text data-x="">a b = c</text></g>"#;
        assert_eq!(valued(html), xml);
    }
}
