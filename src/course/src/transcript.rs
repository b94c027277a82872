//! A lab in words, for whoever reads the static page without its drawing.

use model::scenario::ValidationError;
use model::view::{EventKind, NodeView, Role, Status, StoreEntry, View};
use model::words::join_with_and;
use sim::Time;

use labs::Lab;

/// What happens in a lab up to its poster, and how things stand then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transcript {
    /// The key events, in order of time.
    pub lines: Vec<Line>,
    /// How many client requests and commits were left out to keep it short.
    pub left_out: usize,
    /// One sentence a node, then one a client that waits.
    pub state: Vec<String>,
}

/// One event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// When.
    pub at: Time,
    /// What kind of thing it is.
    pub kind: EventKind,
    /// What happened: a short sentence without a full stop.
    pub text: String,
}

/// More events than this, and clients' requests and commits are left out.
const LINES_MAX: usize = 24;

impl Transcript {
    /// Runs the lab up to its poster and writes down what matters.
    ///
    /// # Errors
    /// Why the lab's scenario can't be run.
    pub fn of(lab: &Lab) -> Result<Self, ValidationError> {
        let mut run = lab.scenario.start()?;
        run.seek(lab.poster);
        let mut lines: Vec<Line> = run
            .events(Time::ZERO, lab.poster)
            .into_iter()
            .filter(|event| event.kind.belongs_in_run_summary())
            .map(|event| Line { at: event.at, kind: event.kind, text: event.text })
            .collect();
        let all = lines.len();
        if all > LINES_MAX {
            lines.retain(|line| !matches!(line.kind, EventKind::ClientOp | EventKind::RequestStep | EventKind::Commit));
        }
        let left_out = all - lines.len();
        Ok(Self { lines, left_out, state: state(&run.view()) })
    }
}

/// How each node stands, and which clients wait, as sentences.
pub fn state(view: &View) -> Vec<String> {
    let nodes = view.nodes.iter().map(|node| sentence(node, view));
    let clients = view.clients.iter().filter_map(|client| {
        let (what, since) = client.pending_op.as_ref().filter(|(_, since)| *since < view.at)?;
        Some(format!("{} has waited for an answer to {what} for {}.", client.name, view.at.since(*since)))
    });
    nodes.chain(clients).collect()
}

fn sentence(node: &NodeView, view: &View) -> String {
    let (name, epoch_word, elects) = (&node.name, view.epoch_word, view.has_leaders);
    if node.status == Status::Down {
        return format!("{name} is down.");
    }
    if epoch_word.is_empty() {
        return without_epoch(node, view.is_plain_store);
    }
    let part = match node.role {
        _ if (!node.keeps_log || !elects) && node.epoch > 0 => {
            format!("{name}, in {epoch_word} {}: {}", node.epoch, node.role_name.to_lowercase())
        }
        _ if !node.keeps_log => format!("{name} is a {}", node.role_name.to_lowercase()),
        Role::Leader | Role::Standalone => format!("{name} leads in {epoch_word} {}", node.epoch),
        Role::Candidate => format!("{name} asks to lead in {epoch_word} {}", node.epoch),
        Role::Follower if node.epoch == 0 => format!("{name} follows, before the first {epoch_word}"),
        Role::Follower => format!("{name} follows in {epoch_word} {}", node.epoch),
    };
    let part = if node.status == Status::Paused { format!("{part}, and is paused") } else { part };
    if !node.keeps_log {
        return format!("{part}.");
    }
    let known = node.log.committed_len();
    match node.log.len() {
        0 => format!("{part}; its log is empty."),
        1 if known == 1 => format!("{part}; its log has 1 entry, known to be committed."),
        1 => format!("{part}; its log has 1 entry, not known to be committed."),
        all if all == known => format!("{part}; its log has {all} entries, all known to be committed."),
        all => format!("{part}; its log has {all} entries, {known} of them known to be committed."),
    }
}

/// A node of a protocol without epochs: what it is, what it holds, and when it did something last.
fn without_epoch(node: &NodeView, is_plain_store: bool) -> String {
    let (name, role) = (&node.name, node.role_name.to_lowercase());
    let paused = if node.status == Status::Paused { ", and is paused" } else { "" };
    let value = |pair: &StoreEntry| pair.value.as_ref().map(|value| format!("{} = {value}", pair.key));
    let values: Vec<String> = node.kv_entries.iter().filter_map(value).collect();
    let holds = match values[..] {
        [] if is_plain_store => "; it holds nothing".to_owned(),
        // Other nodes hold more than keys, such as a topic or a list of members.
        [] => String::new(),
        _ => format!("; it holds {}", join_with_and(&values)),
    };
    let latest = &node.latest_timestamp;
    let stamp = if latest.is_empty() { String::new() } else { format!("; its latest stamp is {latest}") };
    format!("{name} is a {role}{paused}{holds}{stamp}.")
}
