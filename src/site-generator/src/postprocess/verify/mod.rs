//! Checks the rendered pages for broken links, mismatched tags, and anything the content security policy would block.

mod link_target;
pub(crate) mod scan;

use std::collections::BTreeMap;
use std::path::Path;

use course::PublishedFile;
use percent_encoding::percent_decode_str;

use self::link_target::LinkTarget;
use self::scan::PageScan;
use crate::error::Error;
use crate::urls::SiteUrl;
use crate::util::files::{self, TextFile};
use crate::util::parallel;

/// Remembers each page's scan, so that only changed pages are parsed again.
#[derive(Debug, Default)]
pub(crate) struct Verifier {
    /// Each page's HTML and its scan, by path.
    scanned: BTreeMap<String, (String, PageScan)>,
}

impl Verifier {
    /// Reports every mistake in the pages. They need not be on disk yet, but all other files must be in `out`.
    pub(crate) fn verify(&mut self, out: &Path, url: &SiteUrl, pages: &[TextFile]) -> Result<(), Error> {
        let site = Site { out, url, pages: self.scan(pages)? };
        let mut errors = Vec::new();
        for (path, scan) in &site.pages {
            let link_errors = scan.links.iter().filter_map(|link| site.check_link(path, link).err());
            for error in scan.errors.iter().cloned().chain(link_errors) {
                errors.push(format!("{path}: {error}"));
            }
        }
        errors.extend(broken_stylesheet_links(out)?);
        if errors.is_empty() { Ok(()) } else { Err(Error::InvalidPages(errors)) }
    }

    fn scan<'a>(&'a mut self, pages: &'a [TextFile]) -> Result<BTreeMap<&'a str, &'a PageScan>, Error> {
        let has_changed = |page: &&TextFile| self.scanned.get(&page.path).is_none_or(|(html, _)| *html != page.content);
        let changed: Vec<_> = pages.iter().filter(has_changed).collect();
        let scans = parallel::try_map(&changed, |page| Ok(PageScan::new(&page.content)))?;
        for (page, scan) in changed.into_iter().zip(scans) {
            self.scanned.insert(page.path.clone(), (page.content.clone(), scan));
        }
        Ok(pages.iter().map(|page| (page.path.as_str(), &self.scanned[&page.path].1)).collect())
    }
}

/// Everything that a link can point to.
struct Site<'a> {
    out: &'a Path,
    url: &'a SiteUrl,
    pages: BTreeMap<&'a str, &'a PageScan>,
}

impl Site<'_> {
    fn check_link(&self, page_path: &str, link: &str) -> Result<(), String> {
        match link_target::resolve(page_path, link, self.url) {
            LinkTarget::External => Ok(()),
            LinkTarget::AbsolutePath => Err(format!("`{link}` is absolute, so it would break if the site moved")),
            LinkTarget::AboveRoot => Err(format!("`{link}` points outside the site")),
            LinkTarget::File { path, id } => match self.pages.get(path.as_str()) {
                Some(page) if id.is_empty() || page.ids.contains(id) || page.ids.contains(&decode(id)) => Ok(()),
                Some(_) => Err(format!("`{link}` points to an id that {path} does not have")),
                None if self.out.join(decode(&path)).is_file() => Ok(()),
                None => Err(format!("`{link}` is a broken link: there is no {path}")),
            },
        }
    }
}

fn decode(url: &str) -> String {
    percent_decode_str(url).decode_utf8_lossy().into_owned()
}

/// Checks our own stylesheets. The author's were checked when the course was read.
fn broken_stylesheet_links(out: &Path) -> Result<Vec<String>, Error> {
    let mut errors = Vec::new();
    for path in
        files::relative_paths(out)?.iter().filter(|path| path.ends_with(".css") && !PublishedFile::owns_path(path))
    {
        let stylesheet = &out.join(path);
        let css = files::read_text(stylesheet)?;
        for argument in css.split("url(").skip(1).filter_map(|rest| rest.split(')').next()) {
            let link = argument.trim_matches(['"', '\'']);
            if !link.starts_with("data:") && !stylesheet.with_file_name(link).is_file() {
                errors.push(format!("{}: `{link}` is a broken link", stylesheet.display()));
            }
        }
    }
    Ok(errors)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the errors of a site that has these pages and a `style.css`.
    fn check(pages: &[(&str, &str)]) -> String {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("style.css"), b"p{}").unwrap();
        let pages: Vec<_> =
            pages.iter().map(|&(path, html)| TextFile { path: path.into(), content: html.into() }).collect();
        let url = "https://x.org/a/".parse().unwrap();
        Verifier::default()
            .verify(folder.path(), &url, &pages)
            .map_or_else(|error| error.to_string(), |()| String::new())
    }

    #[test]
    fn valid_links_pass() {
        let lesson = r##"<a href="../../">home</a><a href="../../#c">contents</a><a href="#here">here</a><a href="#lab=here&amp;run=x">run</a><p id="here">
            <link href="../../style.css"><a href="https://example.org/">out</a><a href="../b/">b</a></p>"##;
        assert_eq!(
            check(&[
                ("index.html", r#"<p id="c"><a href="p/a/#here">a</a><a href="./">home</a></p>"#),
                ("p/a/index.html", lesson),
                ("p/b/index.html", "<br>"),
                ("404.html", r#"<a href="/a/p/a/">a</a>"#),
            ]),
            ""
        );
    }

    #[test]
    fn errors_name_the_page_and_the_mistake() {
        let cases = [
            (r#"<a href="b/">b</a>"#, "a/index.html: `b/` is a broken link: there is no a/b/index.html"),
            (r##"<a href="#gone">x</a>"##, "points to an id that a/index.html does not have"),
            (r##"<a href="#lab=gone&amp;run=x">x</a>"##, "points to an id that a/index.html does not have"),
            (r#"<a href="../../x/">x</a>"#, "points outside the site"),
            (r#"<a href="/a/">x</a>"#, "is absolute"),
            (r#"<a href="../style.cs">x</a>"#, "there is no style.cs"),
            (r#"<p aria-labelledby="t"></p>"#, "no element has the id `t`"),
            (r#"<g clip-path="url(#c)"/>"#, "no element has the id `c`"),
            (r#"<p id="x"></p><p id="x"></p>"#, "the id `x` is used twice"),
            (r#"<p style="color: red"></p>"#, "has a style attribute"),
            (r#"<p onclick="x()"></p>"#, "has an inline handler"),
            ("<script>1</script>", "a script is inline"),
            ("<p><b></p></b>", "</p> closes <b>"),
            ("<div>", "<div> is never closed"),
            (r#"<meta name="app-js" content="../app.js">"#, "there is no app.js"),
        ];
        for (html, expected) in cases {
            let errors = check(&[("a/index.html", html), ("index.html", "<p></p>")]);
            assert!(errors.contains(expected), "{html} gave {errors:?}, not {expected:?}");
        }
    }
}
