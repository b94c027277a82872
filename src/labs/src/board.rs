//! A history that the page draws and the reader can change: operations of a few processes as intervals, and the models
//! that it is judged by.
//!
//! This part compiles to WASM. It knows no lab and no protocol.

use core::fmt;
use core::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use check::history::{Datum, Event, Function, History, Kind, Level, Limits, Options, Recorder, Report, judge};
use serde::{Deserialize, Serialize};

/// The most processes.
pub const PROCESSES_MAX: usize = 6;
/// The most operations.
pub const ACTS_MAX: usize = 20;
/// The latest moment.
pub const UNTIL_MAX: u32 = 1_000;
/// The longest key or value, in characters.
pub const WORD_MAX: usize = 8;

/// A history on the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Board {
    /// Stable: links and progress hang on it. Lower-case words joined by hyphens.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Its plate's number within the course, such as `11-2`.
    pub number: String,
    /// What the reader should see in it, as plain text; `*A*` sets a process's name.
    pub caption: String,
    /// The processes' names, from top to bottom.
    pub processes: Vec<String>,
    /// What they do, in the order of the block.
    pub acts: Vec<Act>,
    /// The moment at its right end. It begins at 0. Moments have no unit.
    pub until: u32,
    /// The models that it is judged by, the strongest first.
    pub ask: Vec<Level>,
    /// What the reader is asked to bring about, if anything.
    pub aim: Option<Aim>,
}

/// An operation of a process.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Act {
    /// Whose: a place among the processes.
    pub by: u8,
    /// What.
    pub does: Does,
    /// When it is asked.
    pub from: u32,
    /// When it is answered; `None` if it never is.
    pub to: Option<u32>,
}

/// What an operation asks, and what it is told.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Does {
    /// Whether it writes. If not, it reads.
    pub writes: bool,
    /// What it is about.
    pub key: String,
    /// What is written, or was read; empty if nothing was there.
    pub value: String,
}

/// A task that the judge of histories judges.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Aim {
    /// What to bring about, in a sentence.
    pub goal: String,
    /// The models that it has to satisfy.
    pub holds: Vec<Level>,
    /// The models that it must not satisfy.
    pub fails: Vec<Level>,
    /// How many operations it may have.
    pub operations: u8,
    /// Help, a step at a time.
    pub hints: Vec<String>,
    /// Operations that do it.
    pub solution: Vec<Act>,
}

/// A goal of a task, and whether it is reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reached {
    /// The goal in words.
    pub text: String,
    /// Whether it is.
    pub holds: bool,
}

/// The history of some operations on a board. A process does one thing at a time; of what happens at one moment,
/// requests are made before answers come.
pub fn history(processes: &[String], acts: &[Act]) -> History {
    let mut events: Vec<(u32, Kind, usize)> = Vec::new();
    for (place, act) in acts.iter().enumerate() {
        events.push((act.from, Kind::Invoke, place));
        events.extend(act.to.map(|to| (to, Kind::Ok, place)));
    }
    events.sort_by_key(|&(at, kind, place)| (at, kind == Kind::Ok, place));
    let mut recorder = Recorder::new();
    for (at, kind, place) in events {
        let Act { by, does, .. } = &acts[place];
        let told = does.writes || kind == Kind::Ok;
        let event = Event {
            process: processes.get(usize::from(*by)).cloned().unwrap_or_default(),
            kind,
            function: if does.writes { Function::Write } else { Function::Read },
            key: Datum::Text(does.key.clone()),
            value: if told { datum(&does.value) } else { Datum::Nil },
            time: Some(u64::from(at)),
        };
        // What can't be, such as two things at once, is not in the history.
        let _ = recorder.take(u32::try_from(place + 1).unwrap_or(u32::MAX), event);
    }
    recorder.finish()
}

fn datum(value: &str) -> Datum {
    match value.parse::<i64>() {
        _ if value.is_empty() => Datum::Nil,
        Ok(number) if number.to_string() == value => Datum::Int(number),
        _ => Datum::Text(value.to_owned()),
    }
}

/// Judges a board's history by these models.
pub fn report(history: &History, levels: &[Level]) -> Option<Report> {
    let limits = Limits { steps: 100_000, bytes: 16 << 20 };
    judge(history, levels, Options { limits, ..Options::default() }).ok()
}

/// The operation on the board that one of its history is.
pub fn place_of(history: &History, op: u32) -> Option<usize> {
    Some(history.ops().get(op as usize)?.line as usize - 1)
}

impl Aim {
    /// How far these operations come.
    pub fn reached(&self, processes: &[String], acts: &[Act]) -> Vec<Reached> {
        let mut levels = self.holds.clone();
        levels.extend(&self.fails);
        let report = report(&history(processes, acts), &levels);
        let found = |level: Level| report.as_ref().and_then(|report| report.verdict(level));
        let first = |text: String| {
            let mut letters = text.chars();
            letters.next().map_or_else(String::new, |letter| letter.to_uppercase().chain(letters).collect())
        };
        let kept = self.holds.iter().map(|&level| Reached {
            text: first(level.phrase().to_owned()),
            holds: matches!(found(level), Some(check::history::Verdict::Holds)),
        });
        let broken = self.fails.iter().map(|&level| Reached {
            text: format!("Not {}", level.phrase()),
            holds: matches!(found(level), Some(check::history::Verdict::Fails(_))),
        });
        let few = Reached {
            text: format!("{} operations, no more", self.operations),
            holds: acts.len() <= usize::from(self.operations),
        };
        kept.chain(broken).chain([few]).collect()
    }

    /// Whether these operations do it.
    pub fn is_met(&self, processes: &[String], acts: &[Act]) -> bool {
        self.reached(processes, acts).iter().all(|goal| goal.holds)
    }
}

/// As an author writes it: `write x 1`, `read x nothing`.
impl FromStr for Does {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let (writes, key, value) = match words[..] {
            ["write", key, value] if value != "nothing" => (true, key, value),
            ["read", key, "nothing"] => (false, key, ""),
            ["read", key, value] => (false, key, value),
            _ => {
                return Err(format!(
                    "`{text}` is nothing that a process can do: `write x 1`, `read x 1` or `read x nothing`"
                ));
            }
        };
        for word in [key, value] {
            if word.chars().count() > WORD_MAX {
                return Err(format!("`{word}` is too long: {WORD_MAX} characters at most"));
            }
        }
        Ok(Self { writes, key: key.to_owned(), value: value.to_owned() })
    }
}

/// As the page draws it: `x = 1`, `read x: 1`.
impl fmt::Display for Does {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { key, .. } = self;
        match (self.writes, &*self.value) {
            (true, value) => write!(f, "{key} = {value}"),
            (false, "") => write!(f, "read {key}: –"),
            (false, value) => write!(f, "read {key}: {value}"),
        }
    }
}

/// A board as text, for the page that mounts it: base64url of postcard.
pub fn encode(board: &Board) -> String {
    let bytes = postcard::to_allocvec(board).expect("it is made of strings, numbers and lists");
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Reads a board from the bytes that a page's own text stands for; `None` if they are none.
pub fn decode(bytes: &[u8]) -> Option<Board> {
    match postcard::take_from_bytes(bytes) {
        Ok((board, [])) => Some(board),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn act(by: u8, does: &str, from: u32, to: u32) -> Act {
        Act { by, does: does.parse().unwrap(), from, to: Some(to) }
    }

    fn names() -> Vec<String> {
        ["A", "B"].map(String::from).to_vec()
    }

    fn strongest(acts: &[Act]) -> Vec<Level> {
        report(&history(&names(), acts), &Level::ALL).unwrap().strongest()
    }

    #[test]
    fn a_read_of_nothing_after_a_write_is_sequential_and_not_linearizable() {
        let write = act(0, "write x 1", 0, 10);
        assert_eq!(strongest(&[write.clone(), act(1, "read x nothing", 20, 30)]), [Level::Sequential]);
        assert_eq!(strongest(&[write.clone(), act(1, "read x nothing", 10, 30)]), [Level::Linearizable], "they touch");
        assert_eq!(strongest(&[Act { to: None, ..write }, act(1, "read x nothing", 20, 30)]), [Level::Linearizable]);
    }

    #[test]
    fn a_store_buffer_is_causal_and_not_sequential() {
        let acts = [
            act(0, "write x 1", 0, 10),
            act(1, "write y 1", 0, 10),
            act(0, "read y nothing", 20, 30),
            act(1, "read x nothing", 20, 30),
        ];
        assert_eq!(strongest(&acts), [Level::Causal]);
    }

    #[test]
    fn an_aim_is_met_by_its_operations_alone() {
        let aim = Aim {
            goal: String::new(),
            holds: vec![Level::Sequential],
            fails: vec![Level::Linearizable],
            operations: 2,
            hints: Vec::new(),
            solution: Vec::new(),
        };
        let stale = vec![act(0, "write x 1", 0, 10), act(1, "read x nothing", 20, 30)];
        assert!(aim.is_met(&names(), &stale));
        let goals: Vec<String> = aim.reached(&names(), &[]).into_iter().map(|goal| goal.text).collect();
        assert_eq!(goals, ["Sequentially consistent", "Not linearizable", "2 operations, no more"]);
        assert!(!aim.is_met(&names(), &[]), "nothing at all is linearizable");
        let more = [stale, vec![act(0, "read x 1", 40, 50)]].concat();
        assert!(!aim.is_met(&names(), &more), "one too many");
    }

    #[test]
    fn a_board_survives_being_written_and_read() {
        let board = Board {
            id: "a".into(),
            title: "T".into(),
            number: "11-1".into(),
            caption: "C".into(),
            processes: names(),
            acts: vec![act(0, "write x 1", 0, 10)],
            until: 100,
            ask: vec![Level::Linearizable],
            aim: None,
        };
        let bytes = URL_SAFE_NO_PAD.decode(encode(&board)).unwrap();
        assert_eq!(decode(&bytes), Some(board));
        assert_eq!(decode(&bytes[1..]), None);
    }

    #[test]
    fn what_a_process_does_reads_as_it_is_written() {
        for (text, shown) in [("write x 1", "x = 1"), ("read y 2", "read y: 2"), ("read x nothing", "read x: –")] {
            assert_eq!(text.parse::<Does>().unwrap().to_string(), shown);
        }
        for wrong in ["write x", "write x nothing", "cas x 1 2", "", "read x 123456789"] {
            assert!(wrong.parse::<Does>().is_err(), "{wrong}");
        }
    }
}
