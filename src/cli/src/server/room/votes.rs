//! The votes on every question that the room has been asked.
//!
//! The presenter's pages keep a copy, and give it to a restarted server. Copies can be merged in any order, because each
//! ballot has the time at which it was cast.

use std::collections::BTreeMap;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::error::RoomError;
use super::limits;
use super::seat_id::SeatId;

/// The members of the `ask` field that the server needs for counting answers.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Question {
    pub(super) id: String,
    /// Increases with each asking, and so distinguishes repeats of a question.
    pub(super) round: u64,
    pub(super) choice_count: usize,
}

impl Question {
    pub(super) fn from_json(json: &Value) -> Option<Self> {
        let choice_count = json["choices"].as_u64().filter(|count| limits::CHOICES_PER_QUESTION.contains(count))?;
        Some(Self {
            id: json["id"].as_str()?.to_owned(),
            round: json["round"].as_u64()?,
            choice_count: choice_count as usize,
        })
    }
}

/// The sorted letters of an answer. An answer without any is withdrawn.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(try_from = "String")]
pub(super) struct Choices(String);

impl TryFrom<String> for Choices {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let mut letters: Vec<char> = text.chars().collect();
        if letters.len() > limits::CHOICES_PER_ANSWER || !letters.iter().all(char::is_ascii_lowercase) {
            return Err("`answers` must be at most two lower-case letters");
        }
        letters.sort_unstable();
        Ok(Self(letters.into_iter().collect()))
    }
}

impl Choices {
    /// Returns the index of each choice, with 0 for `a`.
    pub(super) fn indices(&self) -> impl Iterator<Item = usize> {
        self.0.bytes().map(|letter| usize::from(letter - b'a'))
    }

    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// The field `votes`.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Votes {
    /// The presenter has cleared the votes of all earlier rounds.
    since: u64,
    /// In the order of their rounds.
    polls: Vec<Poll>,
}

/// One asking of a question.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct Poll {
    id: String,
    round: u64,
    /// The question as it was asked. Only the presenter's pages read it.
    wording: Value,
    ballots: BTreeMap<BallotId, Ballot>,
    /// The version of the presenter's view in which it last changed.
    #[serde(skip)]
    version: u64,
}

/// A digest of a seat and a round. It is the same after a restart, but doesn't connect a seat's votes with each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
struct BallotId(u64);

impl BallotId {
    fn new(seat: SeatId, question: &Question) -> Self {
        Self(BuildHasherDefault::<DefaultHasher>::default().hash_one((seat, question.round)))
    }
}

#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct Ballot {
    /// When it was cast, in ms. It increases with each change, so that the later of two copies wins.
    #[serde(rename = "n")]
    time: u64,
    #[serde(rename = "answers")]
    choices: Choices,
}

impl Poll {
    fn is_of(&self, question: &Question) -> bool {
        self.id == question.id && self.round == question.round
    }

    fn has_space_for(&self, id: BallotId) -> bool {
        self.ballots.len() < limits::BALLOTS_PER_POLL || self.ballots.contains_key(&id)
    }
}

impl Votes {
    /// Replaces a seat's vote, and returns whether that changed it. `version` is that of the presenter's next view.
    pub(super) fn cast(
        &mut self,
        question: &Question,
        wording: &Value,
        seat: SeatId,
        choices: Choices,
        now: Duration,
        version: u64,
    ) -> Result<bool, RoomError> {
        let poll = self.find_or_add(&question.id, question.round, wording).ok_or(RoomError::QuestionClosed)?;
        let id = BallotId::new(seat, question);
        if !poll.has_space_for(id) {
            return Err(RoomError::NoSeat);
        }
        let ballot = poll.ballots.entry(id).or_default();
        let has_changed = ballot.choices != choices;
        if has_changed {
            poll.version = version;
        }
        // A repeat counts as later too, because the ballot may have come from a copy that is out of date.
        *ballot = Ballot { time: ballot.time.saturating_add(1).max(now.as_millis() as u64), choices };
        Ok(has_changed)
    }

    /// Adds a copy from the presenter's pages, and returns whether it had anything new.
    pub(super) fn merge(&mut self, copy: Self, version: u64) -> bool {
        let mut has_changed = copy.since > self.since;
        self.since = self.since.max(copy.since);
        self.polls.retain(|poll| poll.round >= self.since);
        for Poll { id, round, wording, ballots, .. } in copy.polls {
            let Some(poll) = self.find_or_add(&id, round, &wording) else { continue };
            for (id, ballot) in ballots {
                if poll.has_space_for(id) && poll.ballots.get(&id).is_none_or(|own| own.time < ballot.time) {
                    poll.ballots.insert(id, ballot);
                    (poll.version, has_changed) = (version, true);
                }
            }
        }
        has_changed
    }

    /// Returns the polls that have changed after a version of the presenter's view, or `None` if there is nothing to report.
    pub(super) fn changes_after(&self, version: u64) -> Option<Self> {
        let polls: Vec<Poll> = self.polls.iter().filter(|poll| poll.version > version).cloned().collect();
        (self.since > 0 || !polls.is_empty()).then_some(Self { since: self.since, polls })
    }

    /// Returns the choices of each seat that has voted on a question.
    pub(super) fn on(&self, question: &Question) -> Vec<&Choices> {
        let ballots = self.polls.iter().filter(|poll| poll.is_of(question)).flat_map(|poll| poll.ballots.values());
        ballots.map(|ballot| &ballot.choices).filter(|choices| !choices.is_empty()).collect()
    }

    /// Returns a seat's choices, if it has voted on a question.
    pub(super) fn of_seat(&self, seat: SeatId, question: &Question) -> Option<&Choices> {
        let ballot =
            self.polls.iter().find(|poll| poll.is_of(question))?.ballots.get(&BallotId::new(seat, question))?;
        Some(&ballot.choices).filter(|choices| !choices.is_empty())
    }

    /// Returns `None` if the round has been cleared, or is older than all those that the room has space for.
    fn find_or_add(&mut self, id: &str, round: u64, wording: &Value) -> Option<&mut Poll> {
        let is_wanted = |poll: &Poll| poll.id == id && poll.round == round;
        if round >= self.since && !self.polls.iter().any(is_wanted) {
            let poll =
                Poll { id: id.to_owned(), round, wording: wording.clone(), ballots: BTreeMap::new(), version: 0 };
            self.polls.insert(self.polls.partition_point(|other| other.round <= round), poll);
            self.polls.drain(..self.polls.len().saturating_sub(limits::POLLS));
        }
        self.polls.iter_mut().find(|poll| is_wanted(poll))
    }
}
