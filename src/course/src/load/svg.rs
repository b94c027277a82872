//! Makes an SVG safe to open in its own tab, on any host.
//!
//! Browsers run no script and fetch nothing for an SVG that is used as an image. So we publish an SVG of our own, with
//! the author's as its only image. Unlike a sanitiser, this keeps the styles and HTML labels of diagram editors.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use roxmltree::{Document, Node, ParsingOptions};

use super::refusal::Refusal;
use super::text_file;
use crate::types::Dimensions;

const NAMESPACE: &str = "http://www.w3.org/2000/svg";
/// Without this, a phone lays out the SVG's tab for a desktop, and shows it smaller than the lesson does.
const VIEWPORT: &str =
    "<meta xmlns='http://www.w3.org/1999/xhtml' name='viewport' content='width=device-width,initial-scale=1'/>";
const ESCAPED_IN_DATA_URL: &AsciiSet = &CONTROLS.add(b' ').add(b'<').add(b'>');
/// Browsers give this size to an SVG that states none.
const DEFAULT_SIZE: (f64, f64) = (300.0, 150.0);
const PIXELS_PER_UNIT: [(&str, f64); 9] = [
    ("", 1.0),
    ("px", 1.0),
    ("pt", 96.0 / 72.0),
    ("pc", 16.0),
    ("in", 96.0),
    ("cm", 96.0 / 2.54),
    ("mm", 96.0 / 25.4),
    ("em", 16.0),
    ("ex", 8.0),
];

pub(super) fn wrap(content: &[u8]) -> Result<(String, Dimensions), Refusal> {
    let dimensions = measure(content)?;
    let Dimensions { width, height } = dimensions;
    let size = format!("width='{width}' height='{height}'");
    let root = format!("svg xmlns='{NAMESPACE}' {size} viewBox='0 0 {width} {height}'");

    // An SVG's tab is always white, but draw.io's exports turn their lines white if the reader prefers dark. The style
    // that prevents this needs an image of its own, because the security policy would block it in the outer document.
    let data = STANDARD.encode(content);
    let light =
        format!("<{root} style='color-scheme:light'><image {size} href='data:image/svg+xml;base64,{data}'/></svg>");
    let light = utf8_percent_encode(&light, ESCAPED_IN_DATA_URL);
    let wrapper = format!("<{root}>{VIEWPORT}<image {size} href=\"data:image/svg+xml,{light}\"/></svg>\n");
    Ok((wrapper, dimensions))
}

fn measure(content: &[u8]) -> Result<Dimensions, Refusal> {
    let mut text = text_file::decode("", content.to_vec()).unwrap_or_else(|_| String::from_utf8_lossy(content).into());
    if !text.contains("<svg") {
        return Err(Refusal::NotAPicture);
    }
    // Entities can expand to gigabytes, so they are left unexpanded. Illustrator uses one for the namespace.
    let has_entities = text.contains("<!ENTITY");
    if has_entities {
        text = text.replace('&', "_");
    }
    let document = Document::parse_with_options(&text, ParsingOptions { allow_dtd: true, ..ParsingOptions::default() })
        .map_err(|error| Refusal::InvalidSvg { reason: error.to_string() })?;
    let root = document.root_element();
    if !root.has_tag_name((NAMESPACE, "svg")) && !has_entities {
        return Err(Refusal::InvalidSvg { reason: format!("it doesn't start with <svg xmlns=\"{NAMESPACE}\">") });
    }

    let length = |name| root.attribute(name).and_then(to_pixels);
    let (width, height) = match (length("width"), length("height"), view_box_size(root)) {
        (Some(width), Some(height), _) | (None, None, Some((width, height))) => (width, height),
        (Some(width), None, Some((box_width, box_height))) => (width, width * box_height / box_width),
        (None, Some(height), Some((box_width, box_height))) => (height * box_width / box_height, height),
        (width, height, None) => (width.unwrap_or(DEFAULT_SIZE.0), height.unwrap_or(DEFAULT_SIZE.1)),
    };
    Ok(Dimensions::rounded(width, height))
}

fn view_box_size(root: Node<'_, '_>) -> Option<(f64, f64)> {
    let mut sides = root.attribute("viewBox")?.split([' ', ',']).filter(|number| !number.is_empty()).skip(2);
    Some((to_pixels(sides.next()?)?, to_pixels(sides.next()?)?))
}

/// Converts a positive, absolute length.
fn to_pixels(length: &str) -> Option<f64> {
    let convert = |(unit, factor): &(&str, f64)| Some(length.trim().strip_suffix(unit)?.parse::<f64>().ok()? * factor);
    PIXELS_PER_UNIT.iter().find_map(convert).filter(|pixels| pixels.is_finite() && *pixels > 0.0)
}
