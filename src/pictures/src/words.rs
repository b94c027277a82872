//! Text equivalents of the picture: accessible names, and "This lab in words".

use maud::{Markup, PreEscaped, Render, html};
use model::View;
use model::view::{MessageShape, NodeView, Role, Status, StreamView};
use model::words::{epoch_ring_label, join_with_and, pluralize, spell_number};
use sim::{Initiator, ProcessId};

use crate::canvas::split_letter_and_subscript;

use crate::layout::connected_components;
use crate::number::whole_ms;
use crate::units::{ORDINARY_SPACE, bind_units};

/// Formats a share, rounded to a whole percentage.
pub(crate) fn percent(part: u32, whole: u32) -> String {
    format!("{}%", (100 * u64::from(part) + u64::from(whole / 2)) / u64::from(whole.max(1)))
}

/// Returns the names of all processes, by id.
pub fn process_names(view: &View) -> Vec<String> {
    view.nodes.iter().map(|n| n.name.clone()).chain(view.clients.iter().map(|c| c.name.clone())).collect()
}

/// Returns a node's accessible name: `Node D, term 3: leader. 7 log entries, 4 known committed.` It contains the
/// visible text verbatim, so that voice control users can say what they see.
pub fn node_accessible_name(node: &NodeView, epoch_word: &str) -> String {
    if node.status == Status::Down {
        return format!("Node {}, down: crashed.{}", node.name, log_summary_text(node));
    }
    let paused = if node.status == Status::Paused { ", paused" } else { "" };
    let role = node.role_name.to_ascii_lowercase();
    format!("Node {}{}: {role}{paused}.{}", node.name, epoch_suffix(node, epoch_word), log_summary_text(node))
}

/// Returns `, term 3` if the protocol has epochs, or else the node's timestamp, if any.
fn epoch_suffix(node: &NodeView, epoch_word: &str) -> String {
    match (epoch_word, node.latest_timestamp.as_str()) {
        ("", "") => String::new(),
        (_, "") if !node.keeps_log && node.epoch == 0 => String::new(),
        ("", stamp) => [", ", stamp].concat(),
        (word, _) => [", ", &epoch_ring_label(word, node.epoch)].concat(),
    }
}

fn log_summary_text(node: &NodeView) -> String {
    match usize::try_from(node.log.len()).unwrap_or(usize::MAX) {
        _ if !node.keeps_log => String::new(),
        0 => " Empty log.".to_owned(),
        entries => {
            format!(
                " {}, {} known committed.",
                pluralize(entries as u64, "log entry", "log entries"),
                node.log.commit_index
            )
        }
    }
}

fn visible_servers(view: &View) -> Vec<ProcessId> {
    view.nodes.iter().filter(|n| !n.hidden).map(|n| n.id).collect()
}

fn member_names(names: &[String], ids: &[ProcessId]) -> String {
    let found: Vec<String> = ids.iter().filter_map(|id| names.get(id.index()).cloned()).collect();
    join_with_and(&found)
}

/// Returns the stage's accessible name: node count, time and leaders.
pub fn stage_accessible_name(view: &View, drawn_servers: usize) -> String {
    [&pluralize(drawn_servers as u64, "node", "nodes"), " at ", &view.moment(view.at), ". ", &leaders_text(view)]
        .concat()
        .trim_end()
        .to_owned()
}

fn leading_nodes(view: &View) -> impl Iterator<Item = &NodeView> {
    view.nodes.iter().filter(|n| n.status.is_up_or_paused() && n.role == Role::Leader)
}

/// Names the leaders in a sentence. It is empty for a leaderless protocol.
pub(crate) fn leaders_text(view: &View) -> String {
    if !view.has_leaders {
        return String::new();
    }
    let all: Vec<&NodeView> = leading_nodes(view).collect();
    match all.as_slice() {
        [] => "No node leads.".to_owned(),
        [one] => format!("{} leads in {} {}.", one.name, view.epoch_word, one.epoch),
        many => {
            let each: Vec<String> =
                many.iter().map(|n| format!("{} in {} {}", n.name, view.epoch_word, n.epoch)).collect();
            // `capitalize` would add Unicode's case tables, 4 KB, to the first chunk.
            let mut count = spell_number(many.len(), 9);
            count[..1].make_ascii_uppercase();
            format!("{count} nodes believe that they lead: {}.", join_with_and(&each))
        }
    }
}

/// Names the leaders as briefly as possible.
pub fn short_leaders_text(view: &View) -> String {
    let each: Vec<String> =
        leading_nodes(view).map(|n| format!("{} leads in {} {}", n.name, view.epoch_word, n.epoch)).collect();
    if each.is_empty() { "No node leads.".to_owned() } else { format!("{}.", join_with_and(&each)) }
}

/// Describes everything on the stage, for the text view.
pub fn describe_view(view: &View, unused: &[ProcessId]) -> Vec<String> {
    let names = process_names(view);
    let mut all = visible_servers(view);
    all.retain(|id| !unused.contains(id));
    let who = member_names(&names, &all);
    let there = format!(
        "At {} there are {}: {who}. {}",
        view.moment(view.at),
        pluralize(all.len() as u64, "node", "nodes"),
        leaders_text(view)
    );
    let mut sentences = vec![there.trim_end().to_owned()];
    if !unused.is_empty() {
        sentences.push(format!("Not in use: {}.", member_names(&names, unused)));
    }
    for c in &view.cuts {
        let by = if c.author == Initiator::Reader { "you cut" } else { "the lesson cut" };
        let sides: Vec<String> = c.sides.iter().map(|s| member_names(&names, s)).collect();
        sentences.push(format!(
            "At {} ms {by} {}. {} in one direction each are still severed.",
            whole_ms(c.since),
            sides.join(" from "),
            pluralize(c.links.len() as u64, "link", "links")
        ));
    }
    let parts = connected_components(view);
    if parts.len() > 1 {
        let sides: Vec<String> = parts.iter().map(|s| member_names(&names, s)).collect();
        sentences.push(format!("The network is in {} pieces: {}.", parts.len(), sides.join("; ")));
    }
    sentences.extend(view.nodes.iter().filter(|n| all.contains(&n.id)).map(|n| {
        let timer = n.election_timer.filter(|_| n.heartbeat_timer.is_none() && n.status == Status::Up);
        let waits = timer.map(|t| format!(" Its timer runs out in {} ms.", t.fires_at.since(view.at).0 / 1_000));
        format!("{}{}", node_accessible_name(n, view.epoch_word), waits.unwrap_or_default())
    }));
    for c in view.clients.iter().filter(|c| c.pending_op.is_some()) {
        if let Some((op, since)) = &c.pending_op {
            sentences.push(format!("{} has waited {} ms for {op}.", c.name, view.at.since(*since).0 / 1_000));
        }
    }
    sentences.push(if view.message_streams.is_empty() {
        messages_in_flight_text(view)
    } else {
        streams_text(view, &names)
    });
    let broken: Vec<String> = view
        .invariants
        .iter()
        .filter_map(|p| {
            p.violation
                .as_ref()
                .map(|b| format!("The promise “{}” broke at {} ms: {}.", p.name, whole_ms(b.at), b.description))
        })
        .collect();
    match (broken.is_empty(), view.invariants.is_empty()) {
        (true, false) => sentences.push("No promise is broken.".to_owned()),
        _ => sentences.extend(broken),
    }
    sentences
}

/// `Messages a second: from c1 to A 280 (call), from A to c1 276 (answer).`
fn streams_text(view: &View, names: &[String]) -> String {
    let name = |id: ProcessId| names.get(id.index()).map_or("", String::as_str);
    let one =
        |s: &StreamView| format!("from {} to {} {} ({})", name(s.from), name(s.to), s.messages_per_second, s.kind);
    let each: Vec<String> = view.message_streams.iter().map(one).collect();
    format!("Messages a second: {}.", join_with_and(&each))
}

fn messages_in_flight_text(view: &View) -> String {
    let mut kinds: Vec<(&str, usize)> = Vec::new();
    for m in &view.messages {
        let kind = if matches!(m.shape, MessageShape::Heartbeat) { "heartbeat" } else { m.kind };
        match kinds.iter_mut().find(|(k, _)| *k == kind) {
            Some((_, n)) => *n += 1,
            None => kinds.push((kind, 1)),
        }
    }
    if kinds.is_empty() {
        return "No message is on its way.".to_owned();
    }
    let one = |(kind, n): &(&str, usize)| if *n == 1 { (*kind).to_owned() } else { format!("{kind} ({n})") };
    let each: Vec<String> = kinds.iter().map(one).collect();
    format!("{} on the way: {}.", pluralize(view.messages.len() as u64, "message", "messages"), join_with_and(&each))
}

/// Formats an event with its time, for a screen reader's log.
pub fn timed_event_text(view: &View, event: &model::view::EventView) -> String {
    [&view.moment(event.at), ": ", &event.text].concat()
}

/// Draws a title as a link to its own anchor.
pub fn render_self_link(id: &str, title: &str) -> Markup {
    html! { a href={ "#" (id) } { (title) } }
}

/// What follows the article "A" in generated sentences, where it must not be taken for the server A. The sentences
/// can't mark their names instead, because a lab's `phrases` match them as plain text.
const WORDS_AFTER_ARTICLE: [&str; 9] =
    ["key", "link", "message", "promise", "request", "single", "timer", "vote", "write"];

/// Styles the process names in a text as in the picture.
pub fn render_with_styled_names(text: &str, names: &[String]) -> Markup {
    let mut out = String::new();
    let mut rest = text;
    while !rest.is_empty() {
        // A name may have several words, as `ledger-north` does.
        let starts_text =
            |name: &&String| rest.strip_prefix(&**name).is_some_and(|tail| !tail.starts_with(is_name_char));
        let name_length = names.iter().filter(starts_text).map(String::len).max().filter(|length| *length > 0);
        let end = name_length.or_else(|| rest.find(|c| !is_name_char(c))).unwrap_or(rest.len());
        let (word, tail) = rest.split_at(end);
        let is_article = word == "A" && tail.split(' ').nth(1).is_some_and(|next| WORDS_AFTER_ARTICLE.contains(&next));
        if !is_article && name_length.is_some() {
            render_process_name(word).render_to(&mut out);
        } else {
            word.render_to(&mut out);
        }
        let gap = tail.find(is_name_char).unwrap_or(tail.len());
        tail[..gap].render_to(&mut out);
        rest = &tail[gap..];
    }
    PreEscaped(bind_units(&out, ORDINARY_SPACE))
}

/// Whether a character can be part of a name. Unicode's tables would add too much to the WASM.
const fn is_name_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || !c.is_ascii()
}

/// Renders a caption, in which `*A*` marks a node's name and backticks mark code.
pub fn render_caption(text: &str) -> Markup {
    let caption = html! {
        @for (i, part) in text.split('`').enumerate() {
            @if i % 2 == 1 {
                code { (part) }
            } @else {
                @for (i, part) in part.split('*').enumerate() {
                    @if i % 2 == 1 { span.nd { (part) } } @else { (render_with_subscripts(part)) }
                }
            }
        }
    };
    PreEscaped(bind_units(&caption.0, ORDINARY_SPACE))
}

/// Turns subscript digits into `<sub>` elements, because the fonts' Latin subsets lack them.
fn render_with_subscripts(text: &str) -> Markup {
    html! {
        @for c in text.chars() {
            @if ('₀'..='₉').contains(&c) { sub { (u32::from(c) - u32::from('₀')) } } @else { (c) }
        }
    }
}

/// Styles a process's name as in the picture. In a live lab it is marked as not to be translated.
pub fn render_process_name(name: &str) -> Markup {
    let (letter, index) = split_letter_and_subscript(name);
    let translate = crate::IS_IN_PAGE.then_some("no");
    html! { span.nd translate=[translate] { (letter) } @if !index.is_empty() { sub { (index) } } }
}

/// Splits text at the spaces after a sentence's last mark, unless a lower-case letter follows, as after `e.g.`.
pub fn split_sentences(text: &str) -> Vec<&str> {
    let (mut sentences, mut start) = (Vec::new(), 0);
    for (mark, _) in text.match_indices(['.', '?', '!']) {
        let rest = text[mark + 1..].trim_start();
        if mark + 1 + rest.len() < text.len() && !rest.starts_with(|letter: char| letter.is_ascii_lowercase()) {
            sentences.push(&text[start..=mark]);
            start = text.len() - rest.len();
        }
    }
    sentences.push(&text[start..]);
    sentences
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sentences_keep_a_number_with_its_unit() {
        for markup in [render_caption("After 5 s."), render_with_styled_names("After 5 s.", &[])] {
            assert_eq!(markup.0, "After 5<span class=\"nb\"> </span>s.");
        }
    }

    #[test]
    fn lists_read_as_sentences() {
        let of = |items: &[&str]| join_with_and(&items.iter().map(|s| (*s).to_owned()).collect::<Vec<_>>());
        assert_eq!(of(&["A"]), "A");
        assert_eq!(of(&["A", "B"]), "A and B");
        assert_eq!(of(&["A", "B", "C"]), "A, B and C");
    }

    #[test]
    fn the_article_is_not_styled_as_the_server_a() {
        let styled = |text: &str| render_with_styled_names(text, &["A".to_owned()]).0.matches("<span").count();
        assert_eq!(styled("A write was accepted, but a read at A misses it."), 1);
        assert_eq!(styled("A writes 3."), 1);
        assert_eq!(styled("A timer of B fires"), 0);
    }

    #[test]
    fn a_name_stays_as_typed_unless_it_is_a_generated_one() {
        let names = ["route53", "s3", "db", "db-east.1", "c1"].map(str::to_owned);
        let styled = render_with_styled_names("route53, s3, db-east.1 and c1.", &names).0.replace(r#" class="nd""#, "");
        assert_eq!(
            styled,
            "<span>route53</span>, <span>s3</span>, <span>db-east.1</span> and <span>c</span><sub>1</sub>."
        );
    }

    #[test]
    fn a_caption_sets_names_and_their_figures() {
        let set = render_caption("*c*₁ reads `x` < *A*").into_string();
        assert_eq!(set, r#"<span class="nd">c</span><sub>1</sub> reads <code>x</code> &lt; <span class="nd">A</span>"#);
    }

    #[test]
    fn an_abbreviation_or_a_decimal_point_ends_no_sentence() {
        assert_eq!(
            split_sentences("Wait 1.5 s, e.g. here. Why? B leads."),
            ["Wait 1.5 s, e.g. here.", "Why?", "B leads."]
        );
    }
}
