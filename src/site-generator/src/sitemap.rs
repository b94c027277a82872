//! What search engines are told: which pages there are.

use course::Course;

use super::address::SiteUrl;
use super::paths;

/// `sitemap.xml`: the home page, every written lesson, the contents, the glossary, the playground, the page for hosts
/// and the repairs.
pub(super) fn sitemap(course: &Course, url: &SiteUrl) -> String {
    let mut out = String::from(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n",
    );
    let lessons = course.lessons().map(course::Lesson::path);
    let paths = std::iter::once(String::new())
        .chain(lessons)
        .chain(["contents/", "glossary/", paths::PLAYGROUND].map(str::to_owned));
    let paths = paths.chain(course.workshops.iter().map(|_| paths::WORKSHOPS.to_owned()));
    let repairs = course.repairs.iter().map(|repair| format!("{}{}/", paths::REPAIRS, repair.id));
    let paths = paths.chain(course.repairs.first().map(|_| paths::REPAIRS.to_owned())).chain(repairs);
    for path in paths {
        out.push_str(&format!("<url><loc>{}</loc></url>\n", url.of(&path).replace('&', "&amp;")));
    }
    out.push_str("</urlset>\n");
    out
}

/// `robots.txt`: everything may be read.
pub(super) fn robots(url: &SiteUrl) -> String {
    format!("User-agent: *\nAllow: /\nSitemap: {}\n", url.of("sitemap.xml"))
}
