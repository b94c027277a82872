//! Sentences and headlines about a run of scripts.

use model::Op;
use model::headline::{Narrate, Narration, NarrationContext, first_fitting_text};
use model::words::{Describe, Names};
use sim::{Event, ProcessId, Protocol as _, Span, Time, World};

use crate::interpreter::Input;
use crate::invariants::ListMistake;
use crate::service::Request;
use crate::value::describe_entries;
use crate::{Message, Note, Scripts, ScriptsProcess, Timer, Value, Violation};

/// The keys under which scripts usually say what kind a message is.
const KIND_KEYS: [&str; 4] = ["type", "kind", "op", "t"];

impl Describe for Scripts {
    fn describe_violation(names: &Names, violation: &Violation) -> String {
        match violation {
            Violation::WrongAnswer { client, request, answer, possible } => {
                let (who, answer) = (names.of(*client), quoted(answer));
                let right = possible.iter().map(quoted).collect::<Vec<_>>().join(" or ");
                match request {
                    Request::Balance { .. } => {
                        let bank = names.of(request.fixed_node().unwrap_or(*client));
                        format!("{who} reads {answer} at {bank}, but by the earlier replies it has to be {right}")
                    }
                    Request::Read => format!("{who} reads {answer}, but by the earlier replies it has to be {right}"),
                    Request::Propose(_) => format!("{who} is told that {answer} is chosen, but it has to be {right}"),
                    _ => format!("{who} is told {answer}, but by the earlier replies it has to be {right}"),
                }
            }
            Violation::WrongList { client, item, mistake } => {
                let (who, item) = (names.of(*client), quoted(item));
                match mistake {
                    ListMistake::NotAList => format!("{who} asks for an array of items, and gets {item}"),
                    ListMistake::NeverOrdered => format!("{who} gets a list with {item}, which nobody ordered"),
                    ListMistake::Repeated => {
                        format!("{who} gets a list that has {item} more often than it was ordered")
                    }
                    ListMistake::Vanished => format!("{who} gets a list without {item}, which was listed before"),
                    ListMistake::Fewer => format!("{who} gets a list that has {item} less often than an earlier one"),
                }
            }
            Violation::Error { node, error } if error.line == 0 => format!("{} stops: {error}", names.of(*node)),
            Violation::Error { node, error } => format!("{} stops at {error}", names.of(*node)),
        }
    }

    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        match note {
            Note::QueueFull => format!("{me} drops a request: too many are waiting"),
            Note::Handled(handled) => {
                let saves = handled.call.this.get("disk") != handled.result.get("disk");
                let handler = match &handled.call.input {
                    Input::Timer(name) => format!("on_timer for {}", quoted(&Value::text(name))),
                    input => input.handler().to_owned(),
                };
                format!("{me} runs {handler}{}", if saves { ", and changes its disk" } else { "" })
            }
        }
    }

    fn describe_message(_names: &Names, message: &Message) -> String {
        match message {
            Message::Request(request) => format!("the request to {} ({})", describe_request(request), id_of(request)),
            Message::Reply(id, answer) => format!("the reply {} ({id})", quoted(answer)),
            Message::Peer(message) => format!("the message {}", summarize(message)),
        }
    }

    fn describe_custom_op(op: &Op) -> Option<String> {
        match op {
            Op::Put { key, value } if ["write", "deposit", "order", "transfer", "propose"].contains(&&**key) => {
                Some(format!("{key} {value}"))
            }
            Op::Get { key } if key == "payer" || key == "payee" => Some(format!("read the {key}'s balance")),
            Op::Get { key } if key == "list" => Some("list the orders".to_owned()),
            Op::Get { key } if key == "read" => Some(key.clone()),
            _ => None,
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        Self::TIMERS.iter().find(|(_, named)| *named == timer).map_or("script", |(name, _)| name)
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), model::words::format_span_rounded(after));
        match timer {
            Timer::Script(_) => format!("A timer of {me}'s script runs out after {after}"),
            Timer::Loopback => format!("{me} receives a message from itself"),
            Timer::NextOp | Timer::Retry => format!("{me}'s {} timer runs out after {after}", Self::timer_name(timer)),
        }
    }

    fn describe_unanswered(names: &Names, world: &World<Self>) -> Option<String> {
        let mut processes = (0..).map(ProcessId).zip(world.processes());
        processes.find_map(|(id, process)| {
            let (client, who) = (process.as_ref().and_then(ScriptsProcess::client)?, names.of(id));
            let request = client.pending.as_ref().or(client.unsatisfied.as_ref())?;
            let task = Self::describe_custom_op(&request.to_op())?;
            let was_just_answered = client.answered.0 + 1 >= client.started;
            Some(match (request, client.unlisted_items.first()) {
                (Request::List, Some(item)) if was_just_answered => {
                    let count = |items: &[Value]| items.iter().filter(|other| *other == item).count();
                    match (count(&client.ordered_items), count(&client.unlisted_items), quoted(item)) {
                        (1, _, item) => format!("{who}'s order for {item} was acknowledged, but still isn't listed"),
                        (all, lacking, item) => format!("{who}'s {all} orders for {item} were acknowledged, but the list still lacks {lacking} of them"),
                    }
                }
                _ if client.unsatisfied.is_some() => format!("{who}'s attempts to {task} are still all aborted"),
                _ => format!("{who}'s request to {task} ({}) still has no answer", client.request_id()),
            })
        })
    }
}

impl Narrate for Scripts {
    fn narrate_note(_scene: &NarrationContext<'_, Self>, _event: &Event<Self>, _note: &Note) -> Option<Narration> {
        None
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> String {
        let short = match violation {
            Violation::Error { node, .. } => format!("{}'s script fails.", scene.name(*node)),
            Violation::WrongAnswer { client, .. } | Violation::WrongList { client, .. } => {
                format!("{} gets a wrong answer.", scene.name(*client))
            }
        };
        first_fitting_text([Self::describe_violation(scene.names, violation) + ".", short])
    }
}

/// Returns a value for a sentence, with text in quotes.
pub fn quoted(value: &Value) -> String {
    match value {
        Value::Text(_) => format!("“{}”", value.words()),
        Value::List(items) if items.is_empty() => "an empty list".to_owned(),
        Value::List(_) | Value::Map(_) => format!("[{}]", value.words()),
        _ => value.words(),
    }
}

pub fn id_of(request: &Value) -> &str {
    request.get("id").and_then(Value::as_text).unwrap_or_default()
}

/// Returns a client's `req` in the infinitive: `deposit 30`.
pub(crate) fn describe_request(request: &Value) -> String {
    let words = ["op", "value", "amount", "item"].into_iter().filter_map(|key| request.get(key)).map(Value::words);
    words.collect::<Vec<_>>().join(" ").replace("balance", "read the balance")
}

/// Returns a script's message with its kind first: `prepare (amount 30, id a1)`.
pub(crate) fn summarize(message: &Value) -> String {
    let Some((kind_key, kind)) = kind_of(message) else { return quoted(message) };
    match describe_entries(message.entries().iter().filter(|(key, _)| **key != *kind_key)) {
        rest if rest.is_empty() => kind.words(),
        rest => format!("{} ({rest})", kind.words()),
    }
}

/// Returns the key and the value with which a script's message says what kind it is.
pub fn kind_of(message: &Value) -> Option<(&'static str, &Value)> {
    KIND_KEYS.into_iter().find_map(|key| Some((key, message.get(key).filter(|it| it.as_text().is_some())?)))
}
