//! Pictures. A local one is published and shown; a remote one becomes a link, because no request may leave the site.

use std::sync::Arc;

use super::html::escape_attribute;
use crate::load::{Refusal, picture};
use crate::parse::address;
use crate::resolve::links::Linker;
use crate::snippet::Snippet;
use crate::types::Dimensions;

/// A picture up to this height is an icon or a badge within a line of text.
const ICON_HEIGHT_MAX: u32 = 40;
/// A wider picture may be scaled down on a phone, so it links to its file.
const PHONE_COLUMN_WIDTH: u32 = 320;
/// The security policy forbids inline styles, so `pictures.css` has a rule for each multiple of this percentage.
const PERCENT_STEP: u32 = 5;

pub(super) struct Image<'a> {
    pub(super) source: Snippet<'a>,
    pub(super) alt: &'a str,
    pub(super) title: &'a str,
    pub(super) width: Option<&'a str>,
    pub(super) height: Option<&'a str>,
    /// Whether it is inside a link or a button, which can't contain another link.
    pub(super) is_in_link: bool,
}

/// Returns phrasing content: the picture, or else its description.
pub(super) fn render(image: &Image<'_>, linker: &mut Linker<'_>) -> String {
    let mut source = image.source.with_text(image.source.text.trim());
    if address::is_external(source.text) {
        let message = format!("the picture `{}` is on another site, so it becomes a link", source.text);
        source.location.advise(message, "copy the file into the course's folder to show it");
        return image.render_description(source.text, linker.resolve(source));
    }
    let file = match address::scheme(source.text).as_deref() {
        Some("data") => {
            let file = picture::from_data_url(source.text).map(Arc::new);
            source.text = "data:…";
            file
        }
        _ if source.text.is_empty() => Err(Refusal::Missing),
        _ => linker.load(source.text),
    };
    match file.and_then(|file| Ok((file.dimensions, linker.publish(file)?))) {
        Ok((Some(dimensions), url)) => image.render_picture(&url, dimensions),
        Ok((None, url)) => {
            Refusal::NotAPicture.warn(source);
            image.render_description(source.text, Some(url))
        }
        Err(refusal) => {
            refusal.warn(source);
            image.render_description(source.text, None)
        }
    }
}

impl Image<'_> {
    fn render_picture(&self, url: &str, natural: Dimensions) -> String {
        let Dimensions { width, height } = self.scale(natural);
        let is_icon = height <= ICON_HEIGHT_MAX && width <= PHONE_COLUMN_WIDTH;
        let class = if is_icon { "image is-inline" } else { "image" };
        let theme = self.theme_class();
        let alt = escape_attribute(self.alt);

        let mut html =
            format!(r#"<img class="{class}{theme}" src="{url}" alt="{alt}" width="{width}" height="{height}""#);
        if let Some(percent) = self.width.and_then(|width| parse_number(width.trim().strip_suffix('%')?)) {
            // Rounding down keeps two pictures of 49% on one line.
            let percent = (percent as u32 / PERCENT_STEP * PERCENT_STEP).clamp(PERCENT_STEP, 100);
            html += &format!(r#" data-percent="{percent}""#);
        }
        if !self.title.is_empty() {
            html += &format!(r#" title="{}""#, escape_attribute(self.title));
        }
        html.push('>');

        if self.is_in_link || is_icon || natural.width <= PHONE_COLUMN_WIDTH {
            return html;
        }
        let name = if alt.trim().is_empty() { "Picture" } else { &alt };
        format!(r#"<a class="full-size{theme}" href="{url}" aria-label="{name} (full size)">{html}</a>"#)
    }

    fn render_description(&self, source: &str, url: Option<String>) -> String {
        let path = source.split(['?', '#']).next().unwrap_or_default();
        let file_name = address::percent_decode(path.rsplit('/').next().unwrap_or_default());
        let description = [self.alt, self.title, &file_name].into_iter().find(|text| !text.trim().is_empty());
        // The brackets keep a row of badges apart, and show that the words stand in for something.
        let label = format!("[{}]", escape_attribute(description.unwrap_or("picture")));
        match url {
            Some(url) if !self.is_in_link => {
                format!(r#"<a href="{}" rel="noopener">{label}</a>"#, escape_attribute(&url))
            }
            _ => label,
        }
    }

    /// Fits the picture into the author's width and height, and keeps its proportions.
    fn scale(&self, natural: Dimensions) -> Dimensions {
        let (width, height) = (f64::from(natural.width), f64::from(natural.height));
        let ratio =
            |wanted: Option<&str>, actual: f64| Some(parse_number(wanted?.trim_end_matches(['p', 'x', ';']))? / actual);
        let ratios = [ratio(self.width, width), ratio(self.height, height)];
        let factor = ratios.into_iter().flatten().reduce(f64::min).unwrap_or(1.0);
        Dimensions::rounded(width * factor, height * factor)
    }

    fn theme_class(&self) -> &'static str {
        match address::fragment(self.source.text) {
            "gh-dark-mode-only" => " in-dark-only",
            "gh-light-mode-only" => " in-light-only",
            _ => "",
        }
    }
}

fn parse_number(text: &str) -> Option<f64> {
    text.trim().parse().ok().filter(|number: &f64| number.is_finite() && *number > 0.0)
}
