//! What pages send, read and checked as far as that can be done without the room's state.

use serde::Deserialize;
use serde_json::{Map, Value};

use super::refusal::Refusal;
use super::{limits, words};

/// What a browser calls itself in the room: 16 random hex digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SeatId(u64);

impl SeatId {
    fn read(text: &str) -> Result<Self, Refusal> {
        let is_hex = text.len() == 16 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        let id = u64::from_str_radix(text, 16).ok().filter(|_| is_hex);
        id.map(Self).ok_or_else(|| Refusal::malformed("`seat` must be 16 hex digits"))
    }
}

/// What a GET asks for.
#[derive(Debug)]
pub(super) enum Get<'a> {
    State(Poll<'a>),
    Run(u64),
    Ways,
    Address,
}

/// A request for the room's state.
#[derive(Clone, Copy, Debug)]
pub(super) struct Poll<'a> {
    pub(super) seen: Option<Seen<'a>>,
    pub(super) seat: Option<SeatId>,
    pub(super) follows: Option<bool>,
}

/// The state that a page has already.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Seen<'a> {
    pub(super) room: &'a str,
    pub(super) at: u64,
}

impl<'a> Get<'a> {
    /// Reads a query. None of its values needs escaping, and unknown names are ignored.
    pub(super) fn read(query: &'a str) -> Result<Self, Refusal> {
        let value = |name| {
            let mut pairs = query.split('&').map(|pair| pair.split_once('=').unwrap_or((pair, "")));
            pairs.find_map(|(other, value)| (other == name).then_some(value))
        };
        if value("ways").is_some() {
            return Ok(Self::Ways);
        }
        if value("address").is_some() {
            return Ok(Self::Address);
        }
        if let Some(number) = value("run") {
            return number.parse().map(Self::Run).map_err(|_| Refusal::malformed("`run` must be a number"));
        }
        let seen = value("seen").filter(|seen| !seen.is_empty()).map(|seen| {
            let parts = seen.split_once('.').and_then(|(room, at)| Some(Seen { room, at: at.parse().ok()? }));
            parts.ok_or_else(|| Refusal::malformed("`seen` must be `room`, a dot and `at`"))
        });
        let follows = value("follows").map(|follows| match follows {
            "0" | "1" => Ok(follows == "1"),
            _ => Err(Refusal::malformed("`follows` must be 0 or 1")),
        });
        let seat = value("seat").map(SeatId::read);
        Ok(Self::State(Poll { seen: seen.transpose()?, seat: seat.transpose()?, follows: follows.transpose()? }))
    }
}

/// What the presenter changes.
#[derive(Debug, Default)]
pub(super) struct Put {
    pub(super) open: bool,
    pub(super) all: Option<bool>,
    /// The fields for everyone that it names. `null` clears one.
    pub(super) public: Map<String, Value>,
    /// The same, of those for the key only.
    pub(super) private: Map<String, Value>,
}

impl Put {
    pub(super) fn read(body: &[u8]) -> Result<Self, Refusal> {
        let mut put = Self::default();
        for (name, value) in object(body)? {
            let switch = || match value {
                Value::Null => Ok(false),
                Value::Bool(is_on) => Ok(is_on),
                _ => Err(Refusal::malformed(format_args!("`{name}` must be true or false"))),
            };
            match name.as_str() {
                "open" => put.open = switch()?,
                "all" => put.all = Some(switch()?),
                "place" | "ask" | "said" | "run" => drop(put.public.insert(name, value)),
                "cue" | "screen" | "desk" => drop(put.private.insert(name, value)),
                _ => return Err(Refusal::malformed(format_args!("the room has no field `{name:.32}`"))),
            }
        }
        let set = |name| put.public.get(name).filter(|value| !value.is_null());
        if set("ask").is_some_and(|ask| Question::of(ask).is_none()) {
            return Err(Refusal::malformed("`ask` needs an `id`, a `round`, and from 2 to 26 `choices`"));
        }
        if let Some(run) = set("run") {
            let code = run["code"].as_str().ok_or_else(|| Refusal::malformed("`run` needs a `code`"))?;
            labs::decode_run(code).map_err(Refusal::BadRun)?;
        }
        Ok(put)
    }
}

/// What the server understands of the field `ask`.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Question {
    pub(super) id: String,
    pub(super) round: f64,
    pub(super) choices: usize,
}

impl Question {
    pub(super) fn of(ask: &Value) -> Option<Self> {
        let choices = ask["choices"].as_u64().filter(|choices| limits::CHOICES.contains(choices))?;
        Some(Self { id: ask["id"].as_str()?.to_owned(), round: ask["round"].as_f64()?, choices: choices as usize })
    }
}

/// What a participant tells the room.
#[derive(Debug)]
pub(super) enum Post {
    Answer(Answer),
    Done(Done),
}

/// An answer to a question.
#[derive(Debug)]
pub(super) struct Answer {
    pub(super) ask: String,
    pub(super) round: f64,
    /// The choices, counted from 0, in order. None takes the answer back.
    pub(super) picks: Vec<u8>,
}

/// A passed challenge.
#[derive(Debug)]
pub(super) struct Done {
    pub(super) plate: String,
    pub(super) faults: u16,
    pub(super) run: Option<Shared>,
}

/// A run that its author lets the room see.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shared {
    pub(super) code: String,
    pub(super) says: String,
    pub(super) name: Option<String>,
}

impl Post {
    pub(super) fn read(body: &[u8]) -> Result<(SeatId, Self), Refusal> {
        let mut members = object(body)?;
        let seat = members.remove("seat").unwrap_or_default();
        let seat = SeatId::read(seat.as_str().unwrap_or_default())?;
        if members.contains_key("done") {
            return Ok((seat, Self::Done(Done::read(members)?)));
        }
        if body.len() > limits::ANSWER_BYTES {
            return Err(Refusal::TooLarge(limits::ANSWER_BYTES));
        }
        Ok((seat, Self::Answer(Answer::read(members)?)))
    }
}

impl Answer {
    fn read(members: Map<String, Value>) -> Result<Self, Refusal> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Sent {
            ask: String,
            round: f64,
            answers: String,
        }
        let Sent { ask, round, answers } = Sent::deserialize(Value::Object(members)).map_err(Refusal::malformed)?;
        if answers.len() > limits::LETTERS || !answers.bytes().all(|letter| letter.is_ascii_lowercase()) {
            return Err(Refusal::malformed("`answers` must be at most two lower-case letters"));
        }
        let mut picks: Vec<_> = answers.bytes().map(|letter| letter - b'a').collect();
        picks.sort_unstable();
        Ok(Self { ask, round, picks })
    }
}

impl Done {
    fn read(members: Map<String, Value>) -> Result<Self, Refusal> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Sent {
            done: String,
            faults: u16,
            run: Option<String>,
            name: Option<String>,
        }
        let Sent { done, faults, run, name } = Sent::deserialize(Value::Object(members)).map_err(Refusal::malformed)?;
        let is_of_id = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'/');
        if !(1..=limits::PLATE_BYTES).contains(&done.len()) || !done.bytes().all(is_of_id) {
            return Err(Refusal::malformed("`done` must be the id of a lab"));
        }
        if usize::from(faults) > model::scenario::SCRIPT_ACTIONS_MAX {
            return Err(Refusal::malformed("`faults` is more than a run can hold"));
        }
        Ok(Self { plate: done, faults, run: run.map(|code| Shared::read(code, name.as_deref())).transpose()? })
    }
}

impl Shared {
    fn read(code: String, name: Option<&str>) -> Result<Self, Refusal> {
        let name = name.map(words::plain).filter(|name| !name.is_empty());
        if name.as_ref().is_some_and(|name| name.chars().count() > limits::NAME_CHARS) {
            return Err(Refusal::malformed(format_args!("a name has at most {} characters", limits::NAME_CHARS)));
        }
        let (run, _) = labs::decode_run(&code).map_err(Refusal::BadRun)?;
        Ok(Self { code, says: words::says(&run), name })
    }
}

fn object(body: &[u8]) -> Result<Map<String, Value>, Refusal> {
    serde_json::from_slice(body).map_err(Refusal::malformed)
}
