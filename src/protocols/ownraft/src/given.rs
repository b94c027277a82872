//! Starts a script's node from a given term, vote and log.

use model::process::RoleHandler as _;
use protocol_raft::InitialDisk;
use protocol_scripts::{Node, ScriptsProcess, Value, limits};
use sim::Context;

use crate::fields::{field, split_placeholder};

/// Given entries are deposits of 0 from the client at this position, which no run has. Replies to it are discarded.
pub(crate) const FORMER_CLIENT: u8 = limits::CLIENTS as u8;

/// Overwrites the fields of a node that has just run `on_start`, wherever it keeps them.
pub(crate) fn install(given: &InitialDisk, node: &mut Node, ctx: &mut Context<'_, ScriptsProcess>) {
    node.this = with_given(&node.this, given);
    // A script with its log on disk may derive other state from it when it starts.
    if let Some(disk) = node.this.get("disk").filter(|disk| disk.get("log").is_some()) {
        node.this = Value::map([("disk", disk.clone())]);
        node.start(ctx);
        node.this = with_given(&node.this, given);
    }
    node.save(ctx);
}

fn with_given(this: &Value, given: &InitialDisk) -> Value {
    let placeholder = split_placeholder(field(this, "log")).0.iter().cloned();
    let entries = (1..).zip(&given.log_entry_terms).map(|(index, term)| entry(index, *term));
    let this = with_field(this, "log", Value::List(placeholder.chain(entries).collect()));
    let this = with_field(&this, "term", Value::Int(given.term.cast_signed()));
    match given.voted_for {
        Some(candidate) => with_field(&this, "vote", Value::Int(candidate.0.into())),
        None => this,
    }
}

/// Sets a field in memory, on disk, or both. One that is unset goes where the term is.
fn with_field(this: &Value, name: &str, value: Value) -> Value {
    let disk = this.get("disk").unwrap_or(&Value::Unit);
    let located_by = if this.get(name).or(disk.get(name)).is_some() { name } else { "term" };
    let mut changed = this.clone();
    if disk.get(located_by).is_some() {
        changed = changed.with("disk", disk.with(name, value.clone()));
    }
    if this.get(located_by).is_some() { changed.with(name, value) } else { changed }
}

fn entry(index: i64, term: u64) -> Value {
    let client = char::from(b'a' + FORMER_CLIENT).to_string();
    let request = Value::map([
        ("amount", Value::Int(0)),
        ("client", Value::text(&client)),
        ("id", Value::text(&format!("{client}{index}"))),
        ("op", Value::text("deposit")),
        ("seq", Value::Int(index)),
    ]);
    Value::map([("index", Value::Int(index)), ("req", request), ("term", Value::Int(term.cast_signed()))])
}
