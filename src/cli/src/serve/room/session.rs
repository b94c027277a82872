//! All that an open room holds. Closing the room drops it.
//!
//! It does no I/O and reads no clock: the time is passed in.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use serde::Serialize;

use super::board::{Board, Row};
use super::fields::Fields;
use super::limits;
use super::messages::{Answer, Post, Put, Question, SeatId};
use super::pace::Pace;
use super::refusal::Refusal;
use super::seats::{Attendance, Seating, Seats};
use crate::serve::peer::Peer;

#[derive(Debug, Default)]
pub(super) struct Session {
    id: String,
    /// Counts the changes that participants see.
    public_at: u64,
    /// Counts the changes that the key sees.
    keyed_at: u64,
    public: Fields,
    private: Fields,
    /// Whether the limits for an address are lifted.
    all: bool,
    seats: Seats,
    /// The attendance that `keyed_at` stands for.
    attendance: Attendance,
    /// The choices of each seat that has answered the present question.
    answers: BTreeMap<SeatId, Vec<u8>>,
    board: Board,
    pace: Pace,
}

/// What participants see.
#[derive(Debug, Serialize)]
pub(super) struct PublicView<'a> {
    room: &'a str,
    at: u64,
    #[serde(flatten)]
    fields: &'a Fields,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    unseated: bool,
}

/// What the key sees.
#[derive(Debug, Serialize)]
pub(super) struct KeyedView<'a> {
    #[serde(flatten)]
    public: PublicView<'a>,
    #[serde(flatten)]
    private: &'a Fields,
    all: bool,
    here: [usize; 3],
    answers: Vec<usize>,
    answered: usize,
    done: Vec<Row<'a>>,
    crowded: &'a [IpAddr],
}

impl Session {
    pub(super) fn new(id: String) -> Self {
        Self { id, public_at: 1, keyed_at: 1, ..Self::default() }
    }

    pub(super) fn put(&mut self, put: Put, now: Duration) {
        let question = self.question();
        let is_public = self.public.write(put.public);
        let is_private = self.private.write(put.private);
        if self.question() != question {
            self.answers.clear();
        }
        let is_switched = put.all.is_some_and(|all| all != self.all);
        if is_switched {
            (self.all, self.pace) = (!self.all, Pace::default());
            self.seats.forget_crowded();
        }
        self.public_at += u64::from(is_public);
        self.keyed_at += u64::from(is_public || is_private || is_switched);
        self.count_seats(now);
    }

    /// Notes a request of a seat, and returns whether it is seated.
    pub(super) fn sit(&mut self, seat: SeatId, peer: Peer, follows: Option<bool>, now: Duration) -> bool {
        let seating = self.seats.sit(seat, peer, follows, self.all, now);
        if let Seating::Replaced(forgotten) = seating {
            self.answers.remove(&forgotten);
            self.board.remove(forgotten);
            self.keyed_at += 1;
        }
        self.count_seats(now);
        seating != Seating::Refused
    }

    /// Counts a POST against its address, whatever it holds.
    pub(super) fn admit(&mut self, peer: Peer, now: Duration) -> Result<(), Refusal> {
        if peer.is_local { Ok(()) } else { self.pace.take(peer.address, self.scale(), now).map_err(Refusal::TooFast) }
    }

    pub(super) fn post(&mut self, seat: SeatId, peer: Peer, post: Post, now: Duration) -> Result<(), Refusal> {
        if !self.sit(seat, peer, None, now) {
            return Err(Refusal::Unseated);
        }
        let changed = match post {
            Post::Answer(answer) => self.answer(seat, answer)?,
            Post::Done(done) => self.board.enter(seat, done)?,
        };
        self.keyed_at += u64::from(changed);
        Ok(())
    }

    /// Brings the attendance up to this moment. It changes with time alone, too.
    pub(super) fn count_seats(&mut self, now: Duration) {
        let attendance = self.seats.attendance(now);
        self.keyed_at += u64::from(attendance != self.attendance);
        self.attendance = attendance;
    }

    /// The next moment at which the keyed view changes if no request arrives.
    pub(super) fn next_change(&self, now: Duration) -> Option<Duration> {
        self.seats.next_change(now)
    }

    pub(super) fn id(&self) -> &str {
        &self.id
    }

    pub(super) fn public_at(&self) -> u64 {
        self.public_at
    }

    pub(super) fn keyed_at(&self) -> u64 {
        self.keyed_at
    }

    /// By how much the limits for an address are multiplied.
    pub(super) fn scale(&self) -> u32 {
        if self.all { limits::ALL } else { 1 }
    }

    pub(super) fn is_seated(&self, seat: SeatId) -> bool {
        self.seats.has(seat)
    }

    pub(super) fn code(&self, run: u64) -> Option<&str> {
        self.board.code(run)
    }

    pub(super) fn public_view(&self, unseated: bool) -> PublicView<'_> {
        PublicView { room: &self.id, at: self.public_at, fields: &self.public, unseated }
    }

    pub(super) fn keyed_view(&self) -> KeyedView<'_> {
        let count = |choice| self.answers.values().flatten().filter(|pick| usize::from(**pick) == choice).count();
        KeyedView {
            public: PublicView { at: self.keyed_at, ..self.public_view(false) },
            private: &self.private,
            all: self.all,
            here: self.attendance.here,
            answers: (0..self.question().map_or(0, |question| question.choices)).map(count).collect(),
            answered: self.answers.len(),
            done: self.board.rows(),
            crowded: &self.attendance.crowded,
        }
    }

    fn question(&self) -> Option<Question> {
        Question::of(self.public.get("ask"))
    }

    /// Returns whether the seat's answer is different now.
    fn answer(&mut self, seat: SeatId, Answer { ask, round, picks }: Answer) -> Result<bool, Refusal> {
        let is_revealed = self.public.get("said")["id"] == ask;
        let open = self.question().filter(|question| question.id == ask && question.round == round && !is_revealed);
        let choices = open.ok_or(Refusal::MovedOn)?.choices;
        if picks.iter().any(|pick| usize::from(*pick) >= choices) {
            return Err(Refusal::malformed(format_args!("the question has only {choices} choices")));
        }
        let changed = self.answers.remove(&seat).unwrap_or_default() != picks;
        if !picks.is_empty() {
            self.answers.insert(seat, picks);
        }
        Ok(changed)
    }
}
