//! Parses one page, and collects its ids, its links, and the mistakes that don't depend on other pages.

use std::collections::BTreeSet;

use html_tokenizer::{StartTag, Token};

use crate::util::html_tokens::{self, ID_REFERENCE_ATTRIBUTES, decode};

const LINK_ATTRIBUTES: [&str; 3] = ["href", "src", "action"];

#[derive(Debug, Default)]
pub(crate) struct PageScan {
    pub(crate) ids: BTreeSet<String>,
    /// Unresolved, exactly as they appear in the HTML.
    pub(crate) links: BTreeSet<String>,
    pub(crate) errors: Vec<String>,
    /// Ids that attributes such as `aria-labelledby` expect on this page.
    referenced_ids: BTreeSet<String>,
}

impl PageScan {
    pub(crate) fn new(html: &str) -> Self {
        let mut scan = Self::default();
        scan.visit_document(html);
        for id in scan.referenced_ids.difference(&scan.ids) {
            scan.errors.push(format!("no element has the id `{id}`"));
        }
        scan
    }

    fn visit_document(&mut self, html: &str) {
        let mut open_elements: Vec<String> = Vec::new();
        for token in html_tokenizer::tokens(html) {
            match token {
                Token::StartTag(tag) => {
                    let name = decode(&tag.name);
                    self.visit_start_tag(&name, &tag);
                    if html_tokens::needs_end_tag(&tag) {
                        open_elements.push(name);
                    }
                }
                Token::EndTag(tag) => {
                    let name = decode(&tag.name);
                    match open_elements.pop() {
                        Some(innermost) if innermost == name => {}
                        Some(innermost) => {
                            self.errors.push(format!("</{name}> closes <{innermost}>"));
                            // Every later end tag would be reported too.
                            return;
                        }
                        None => self.errors.push(format!("</{name}> closes nothing")),
                    }
                }
                Token::Error(error) => self.errors.push(format!("HTML error: {}", error.value)),
                _ => {}
            }
        }
        self.errors.extend(open_elements.iter().map(|name| format!("<{name}> is never closed")));
    }

    fn visit_start_tag(&mut self, name: &str, tag: &StartTag<()>) {
        for (key, value) in &tag.attributes {
            let key = decode(key);
            let value = decode(value);
            match key.as_str() {
                "id" if !self.ids.insert(value.clone()) => self.errors.push(format!("the id `{value}` is used twice")),
                "style" => {
                    self.errors.push(format!("<{name}> has a style attribute, which the security policy blocks"));
                }
                key if key.starts_with("on") => self.errors.push(format!("<{name}> has an inline handler, {key}")),
                key if LINK_ATTRIBUTES.contains(&key) => {
                    self.links.insert(value);
                }
                key if ID_REFERENCE_ATTRIBUTES.contains(&key) => {
                    self.referenced_ids.extend(value.split_whitespace().map(str::to_owned));
                }
                _ => {
                    if let Some(id) = value.strip_prefix("url(#").and_then(|rest| rest.strip_suffix(')')) {
                        self.referenced_ids.insert(id.to_owned());
                    }
                }
            }
        }
        let attribute = |key: &str| html_tokens::attribute(tag, key);
        match name {
            "script" if attribute("src").is_none() => {
                self.errors.push("a script is inline, which the security policy blocks".into());
            }
            "style" => self.errors.push("a style is inline, which the security policy blocks".into()),
            "meta" if attribute("name").is_some_and(|name| name.starts_with("app-") || name == "search") => {
                self.links.extend(attribute("content").unwrap_or_default().split(' ').map(str::to_owned));
            }
            _ => {}
        }
    }
}
