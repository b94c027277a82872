//! Corrects the links whose fragment isn't exactly an anchor. This has to wait until all pages are rendered.

use std::collections::BTreeMap;

use super::links::{PageId, PageLinks};
use crate::parse::address::encode_fragment;
use crate::types::worksheet::Worksheet;
use crate::types::{Block, Course, Lesson, Page};

/// The new URL for each old one on a page. An empty one removes the link.
type Replacements = BTreeMap<String, String>;

/// Points links at the anchors that GitHub would find. Links that find none are left for `checks::links` to report.
pub(crate) fn match_anchors(pages: &mut [PageLinks]) -> BTreeMap<PageId, Replacements> {
    let spellings: BTreeMap<_, _> = pages.iter().map(|page| (page.id.clone(), anchors_by_spelling(page))).collect();
    let mut corrections = BTreeMap::<PageId, Replacements>::new();
    for page in pages {
        for link in page.outgoing.iter_mut().filter(|link| link.moment.is_none()) {
            let Some(anchors) = spellings.get(&link.page) else { continue };
            let relaxed = link.anchor.trim_start_matches("user-content-").to_lowercase();
            let found = anchors.get(&link.anchor).or_else(|| anchors.get(&relaxed));
            if found == Some(&link.anchor) {
                continue;
            }
            let old_url = format!("{}{}", link.page_url, encode_fragment(&link.anchor));
            let mut new_url = link.page_url.clone();
            if let Some(anchor) = found {
                new_url += &encode_fragment(anchor);
                link.anchor.clone_from(anchor);
            }
            corrections.entry(page.id.clone()).or_default().insert(old_url, new_url);
        }
        page.outgoing.retain(|link| !link.anchor.is_empty() || link.moment.is_some());
    }
    corrections
}

/// An empty anchor is the top of the page.
fn anchors_by_spelling(page: &PageLinks) -> BTreeMap<String, String> {
    let mut anchors = BTreeMap::from(["top", "readme"].map(|name| (name.to_owned(), String::new())));
    anchors.extend(page.anchors.keys().map(|id| (id.to_lowercase(), id.clone())));
    anchors.extend(page.anchors.keys().map(|id| (id.clone(), id.clone())));
    anchors
}

pub(crate) fn apply(corrections: &BTreeMap<PageId, Replacements>, course: &mut Course) {
    let correct = |id: PageId, texts: Vec<&mut String>| {
        let Some(replacements) = corrections.get(&id) else { return };
        for html in texts {
            *html = replace_links(html, replacements);
        }
    };
    correct(PageId::Home, page_html(&mut course.home.page));
    if let Some(workshops) = &mut course.workshops {
        correct(PageId::Workshops, page_html(&mut workshops.page));
    }
    for lesson in course.parts.iter_mut().flat_map(|part| &mut part.entries).flat_map(|entry| &mut entry.lesson) {
        correct(PageId::Lesson(lesson.id.clone()), lesson_html(lesson));
    }
}

/// The HTML is our own, so `<` and `>` only delimit tags, and attributes have double quotes.
fn replace_links(html: &str, replacements: &Replacements) -> String {
    let mut pieces = html.split("<a ");
    let mut output = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        output += &replace_link(piece, replacements).unwrap_or_else(|| format!("<a {piece}"));
    }
    output
}

/// Rewrites the HTML from a link's first attribute up to the next link. Returns `None` if it needs no change.
fn replace_link(piece: &str, replacements: &Replacements) -> Option<String> {
    // An author's broken `#note-1` must not take a footnote's reference with it.
    let (attributes, rest) = piece.split_once('>').filter(|(attributes, _)| !attributes.contains("class=\"ref\""))?;
    let (before, value) = attributes.split_once("href=\"")?;
    let (url, after) = value.split_once('"')?;
    Some(match replacements.get(url)?.as_str() {
        "" => {
            let start_tag = format!("span {before}{after}");
            format!("<{}>{}", start_tag.trim_end(), rest.replacen("</a>", "</span>", 1))
        }
        url => format!("<a {before}href=\"{url}\"{after}>{rest}"),
    })
}

fn lesson_html(Lesson { meta, page, .. }: &mut Lesson) -> Vec<&mut String> {
    meta.goals.iter_mut().chain(&mut meta.misconception).chain(&mut meta.takeaways).chain(page_html(page)).collect()
}

fn page_html(page: &mut Page) -> Vec<&mut String> {
    let recalls = page.recalls.iter_mut().flat_map(|recall| [&mut recall.question, &mut recall.answer]);
    page.body.iter_mut().flat_map(block_html).chain(recalls).collect()
}

fn block_html(block: &mut Block) -> Vec<&mut String> {
    match block {
        Block::Html(html) => vec![html],
        Block::Lab(lab) => vec![&mut lab.point, &mut lab.leaves_out, &mut lab.control_row],
        Block::Prediction(prediction) => {
            prediction.choices.iter_mut().chain([&mut prediction.question, &mut prediction.explanation]).collect()
        }
        Block::Notes(notes) => vec![&mut notes.ask, &mut notes.show, &mut notes.warn, &mut notes.game],
        Block::History(_) => Vec::new(),
        Block::Worksheet(worksheet) => worksheet_html(worksheet),
    }
}

fn worksheet_html(worksheet: &mut Worksheet) -> Vec<&mut String> {
    let mut texts = vec![&mut worksheet.title];
    for question in &mut worksheet.questions {
        texts.push(&mut question.text);
        texts.extend(question.choices.iter_mut().map(|(_, text)| text));
    }
    for topic in &mut worksheet.topics {
        texts.push(&mut topic.name);
        texts.extend(topic.decisions.iter_mut().flat_map(|decision| [&mut decision.title, &mut decision.text]));
    }
    texts
}
