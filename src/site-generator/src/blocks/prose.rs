//! Adds the finishing touches to the HTML that `course` rendered from Markdown.

use course::Incident;
use maud::html;

use super::code;
use crate::components::text::typeset;

pub(super) fn render(html: &str, incident: Option<&Incident>) -> String {
    let mut html = typeset(&code::highlight_blocks(html));
    if let Some(incident) = incident
        && let Some(offset) = end_of_incident_heading(&html)
    {
        let citation = html! {
            p.incident {
                b { (incident.organisation) } ", " (incident.date) ": "
                @match &incident.url {
                    Some(url) => a href=(url) rel="noreferrer" { (incident.title) },
                    None => (incident.title),
                }
            }
        };
        html.insert_str(offset, &citation.into_string());
    }
    html
}

fn end_of_incident_heading(html: &str) -> Option<usize> {
    const END_TAG: &str = "</h2>\n";
    let start = html.find("<h2 id=\"incident\">")?;
    Some(start + html[start..].find(END_TAG)? + END_TAG.len())
}
