//! `sitemap.xml` and `robots.txt`, for search engines.

use course::{Course, Lesson};

use crate::paths;
use crate::urls::SiteUrl;

/// Returns `None` if the site's URL is unknown, because a sitemap can only hold absolute URLs.
pub(crate) fn render(course: &Course, url: &SiteUrl) -> Option<String> {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    xml.push_str("<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n");
    for path in indexed_paths(course) {
        xml.push_str(&format!("<url><loc>{}</loc></url>\n", url.join(&path)?.replace('&', "&amp;")));
    }
    xml.push_str("</urlset>\n");
    Some(xml)
}

fn indexed_paths(course: &Course) -> Vec<String> {
    let mut indexed = vec![paths::HOME.to_owned()];
    indexed.extend(course.lessons().map(Lesson::path));
    indexed.extend([paths::CONTENTS, paths::GLOSSARY, paths::PLAYGROUND].map(str::to_owned));
    indexed.retain(|path| path != paths::GLOSSARY || !course.glossary.is_empty());
    if course.workshops.is_some() {
        indexed.push(paths::WORKSHOPS.to_owned());
    }
    if !course.repairs.is_empty() {
        indexed.push(paths::REPAIRS.to_owned());
        indexed.extend(course.repairs.iter().map(|repair| paths::repair(&repair.id)));
    }
    indexed
}

pub(crate) fn robots_txt(url: &SiteUrl) -> String {
    let sitemap_line = url.join("sitemap.xml").map(|sitemap| format!("Sitemap: {sitemap}\n"));
    format!("User-agent: *\nAllow: /\n{}", sitemap_line.unwrap_or_default())
}
