//! Gives each heading an id.
//!
//! Where Cutset and GitHub derive different ids from a heading, it gets both, so that links of either kind work.

use std::collections::{BTreeMap, BTreeSet};

use pulldown_cmark::{Event, Tag};
use unicode_properties::{GeneralCategory, GeneralCategoryGroup, UnicodeGeneralCategory};

use crate::parse::fenced::{self, BlockKind, FencedBlock};
use crate::parse::id::slug;
use crate::parse::markdown::{Token, split_elements, strip_markup, take_content};
use crate::snippet::Snippet;

/// The ids of a page's own elements and icons. A test in `site-generator` keeps the list complete.
const PAGE_IDS: &str = "text print-answers print-words i-all i-branch i-compare i-crash i-cut i-dials i-dice i-end i-full \
    i-heal i-isolate i-keys i-left i-message i-more i-ok i-pause i-play i-projector i-read i-reset i-restart i-right \
    i-search i-share i-size i-start i-step-back i-step-on i-theme i-warn i-write i-zoom-in i-zoom-out";

struct Heading {
    /// From `{#id}`.
    explicit_id: Option<String>,
    cutset_id: String,
    github_id: String,
    /// The ids that it gets. The first is the element's own.
    ids: Vec<String>,
}

/// Assigns the ids, avoiding `reserved_ids`, and drops the anchors from raw HTML whose ids are taken.
pub(crate) fn assign<'a>(tokens: Vec<Token<'a>>, source: Snippet<'a>, reserved_ids: &[&str]) -> Vec<Token<'a>> {
    let blocks: Vec<_> = split_elements(&tokens)
        .filter_map(|element| fenced::recognize(element, source))
        .map(|(kind, toml)| FencedBlock { kind, toml, spec: None })
        .collect();
    let mut generated = generated_ids(&tokens, &blocks);
    generated.extend(reserved_ids.iter().map(|&id| id.to_owned()));

    let mut names = UniqueNames { taken: generated.clone(), ..UniqueNames::default() };
    names.taken.extend(blocks.iter().filter_map(FencedBlock::guess_id).map(str::to_owned));
    let mut headings = find_headings(&tokens);
    choose_ids(&mut headings, &mut names);

    // A link to `#text` means the heading "Text", even though the page needs that id for something else.
    let redirects: BTreeMap<String, String> = headings
        .iter()
        .filter(|heading| generated.contains(&heading.github_id))
        .map(|heading| (format!("#{}", heading.github_id), format!("#{}", heading.ids[0])))
        .collect();

    let mut headings = headings.iter();
    let mut output = Vec::with_capacity(tokens.len());
    for mut token in tokens {
        token.anchor = token.anchor.filter(|id| !id.contains(char::is_whitespace) && names.claim(id));
        let mut aliases = Vec::new();
        match &mut token.event {
            Event::Start(Tag::Heading { id, .. }) => {
                let ids = &headings.next().expect("every heading was found").ids;
                *id = Some(ids[0].clone().into());
                aliases.extend(ids[1..].iter().map(|alias| token.with_anchor(alias)));
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                if let Some(target) = redirects.get(dest_url.as_ref()) {
                    *dest_url = target.clone().into();
                }
            }
            _ => {}
        }
        output.push(token);
        output.extend(aliases);
    }
    output
}

/// Lists the ids that the page will have besides those that the author chose.
fn generated_ids(tokens: &[Token<'_>], blocks: &[FencedBlock<'_>]) -> BTreeSet<String> {
    let mut ids: BTreeSet<String> = PAGE_IDS.split(' ').map(str::to_owned).collect();
    for block in blocks {
        match (block.kind, block.guess_id()) {
            (BlockKind::Notes, _) => ids.extend(["notes".to_owned()]),
            (BlockKind::Recall, _) => ids.extend(["from-before".to_owned()]),
            (BlockKind::Lab | BlockKind::History, Some(id)) => {
                ids.insert(format!("{id}-title"));
                if block.kind == BlockKind::History {
                    ids.insert(format!("{id}-keys"));
                }
                if block.toml.text.contains("challenge") {
                    ids.insert(format!("{id}-challenge"));
                }
            }
            _ => {}
        }
    }
    let mut footnote_count = 0;
    for token in tokens {
        match &token.event {
            Event::Start(Tag::FootnoteDefinition(_)) => {
                footnote_count += 1;
                ids.insert(format!("note-{footnote_count}"));
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                ids.extend(dest_url.strip_prefix("term:").map(|term| format!("t-{term}")));
            }
            _ => {}
        }
    }
    ids
}

fn find_headings(mut tokens: &[Token<'_>]) -> Vec<Heading> {
    let mut github_ids = UniqueNames::default();
    let mut headings = Vec::new();
    while let Some(token) = tokens.split_off_first() {
        if let Event::Start(Tag::Heading { id, .. }) = &token.event {
            let title = strip_markup(take_content(&mut tokens));
            headings.push(Heading {
                explicit_id: id.as_deref().map(str::to_owned),
                cutset_id: slug(&title),
                github_id: github_ids.claim_numbered(&github_slug(&title)),
                ids: Vec::new(),
            });
        }
    }
    headings
}

/// Gives out ids in order of precedence. Cutset's come before GitHub's only if they tell all headings apart.
fn choose_ids(headings: &mut [Heading], names: &mut UniqueNames) {
    for heading in &mut *headings {
        // If the author uses an id twice, the linker reports it.
        heading.ids.extend(heading.explicit_id.clone());
        names.taken.extend(heading.explicit_id.clone());
    }
    let distinct: BTreeSet<_> =
        headings.iter().map(|heading| heading.explicit_id.as_ref().unwrap_or(&heading.cutset_id)).collect();
    let rounds = if distinct.len() == headings.len() {
        [Scheme::Cutset, Scheme::GitHub]
    } else {
        [Scheme::GitHub, Scheme::Cutset]
    };
    for scheme in rounds {
        for heading in &mut *headings {
            let id = match scheme {
                Scheme::Cutset if heading.explicit_id.is_some() => continue,
                Scheme::Cutset => &heading.cutset_id,
                Scheme::GitHub => &heading.github_id,
            };
            if names.claim(id) {
                heading.ids.push(id.clone());
            }
        }
    }
    for heading in headings.iter_mut().filter(|heading| heading.ids.is_empty()) {
        let stem = if heading.cutset_id.is_empty() { "section" } else { &heading.cutset_id };
        heading.ids.push(names.claim_numbered(stem));
    }
}

#[derive(Clone, Copy)]
enum Scheme {
    Cutset,
    GitHub,
}

/// GitHub turns each space into a hyphen, and drops everything but hyphens and the characters of words.
fn github_slug(title: &str) -> String {
    let is_kept = |c: &char| {
        *c == '-'
            || c.is_alphabetic()
            || c.general_category_group() == GeneralCategoryGroup::Mark
            || matches!(c.general_category(), GeneralCategory::DecimalNumber | GeneralCategory::ConnectorPunctuation)
    };
    title.to_lowercase().replace(' ', "-").chars().filter(is_kept).collect()
}

#[derive(Default)]
struct UniqueNames {
    taken: BTreeSet<String>,
    /// The last number that was appended to each stem.
    counters: BTreeMap<String, usize>,
}

impl UniqueNames {
    /// Takes a name, and returns whether it was available.
    fn claim(&mut self, name: &str) -> bool {
        !name.is_empty() && self.taken.insert(name.to_owned())
    }

    /// Takes the first available name of `stem`, `stem-1`, `stem-2` and so on.
    fn claim_numbered(&mut self, stem: &str) -> String {
        let counter = self.counters.entry(stem.to_owned()).or_default();
        let mut name = stem.to_owned();
        while !self.taken.insert(name.clone()) {
            *counter += 1;
            name = format!("{stem}-{counter}");
        }
        name
    }
}
