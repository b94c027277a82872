//! Where requests meet: the room behind its lock, and the requests that wait for it to change.
//!
//! It knows nothing of HTTP. What it answers is JSON.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use serde::Serialize;
use tokio::sync::watch;

use super::clock::Clock;
use super::messages::{Poll, Put, Seen};
use super::refusal::Refusal;
use super::session::Session;
use super::{key, limits};
use crate::serve::peer::Peer;

/// There is no room: a page stops asking.
const NO_ROOM: &str = "{}";
/// The page's room may come back: it asks again.
const WAITS: &str = r#"{"waits":true}"#;
/// The room has ended with its server, which may be started again.
const STOPPED: &str = r#"{"stopped":true}"#;

#[derive(Debug)]
pub(super) struct Hub {
    pub(super) clock: Clock,
    state: Mutex<State>,
    /// Wakes participants.
    public: watch::Sender<()>,
    /// Wakes requests with the key. Apart from `public`, or every answer would wake the whole room.
    keyed: watch::Sender<()>,
}

#[derive(Debug, Default)]
struct State {
    open: Option<Session>,
    /// The id of the room that was closed last, so that a phone that slept through the end is told of it.
    closed: Option<String>,
    /// The id of the room that was open when the server was told to stop.
    stopped: Option<String>,
    is_stopping: bool,
}

impl Hub {
    pub(super) fn new(clock: Clock) -> Self {
        Self { clock, state: Mutex::default(), public: watch::Sender::new(()), keyed: watch::Sender::new(()) }
    }

    /// Applies a PUT, and returns the keyed view.
    pub(super) fn put(&self, put: Put) -> Result<String, Refusal> {
        self.with(|state, now| {
            if put.open && state.open.is_none() && !state.is_stopping {
                state.open = Some(Session::new(key::random::<8>().map_err(|_| Refusal::NoRandomness)?));
            }
            let session = state.open.as_mut().ok_or(Refusal::Closed)?;
            session.put(put, now);
            Ok(json(&session.keyed_view()))
        })
    }

    pub(super) fn close(&self) {
        self.with(|state, _| state.close());
    }

    pub(super) fn stop(&self) {
        self.with(|state, _| {
            state.stopped = state.open.take().map(|session| session.id().to_owned());
            state.is_stopping = true;
        });
    }

    /// Does something in the room, if it is open.
    pub(super) fn inside<T>(
        &self,
        act: impl FnOnce(&mut Session, Duration) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        self.with(|state, now| act(state.open.as_mut().ok_or(Refusal::Closed)?, now))
    }

    /// By how much the limits for an address are multiplied, if the room is open.
    pub(super) fn scale(&self) -> Option<u32> {
        self.with(|state, _| state.open.as_ref().map(Session::scale))
    }

    /// The public view, as soon as it differs from what the page has seen.
    pub(super) async fn public_view(&self, Poll { seen, seat, follows }: Poll<'_>, peer: Peer) -> String {
        let mut was_seated = None;
        let look = |session: &mut Session, now, is_late| {
            // A seat is heard when its request arrives, not each time that it wakes. One that was refused tries again.
            let is_seated = seat.is_none_or(|seat| {
                (was_seated.is_some() && session.is_seated(seat)) || session.sit(seat, peer, follows, now)
            });
            let is_news = was_seated.replace(is_seated).is_some_and(|was| was != is_seated)
                || seen != Some(Seen { room: session.id(), at: session.public_at() });
            if is_news || is_late { Look::Answer(json(&session.public_view(!is_seated))) } else { Look::Wait(None) }
        };
        self.wait(&self.public, seen, look).await
    }

    /// The keyed view, as soon as it differs from what the page has seen, but not at once if it has seen this room.
    pub(super) async fn keyed_view(&self, seen: Option<Seen<'_>>) -> String {
        let earliest = self.clock.now() + limits::VIEW_PAUSE;
        let look = |session: &mut Session, now, is_late: bool| {
            session.count_seats(now);
            match seen.filter(|seen| seen.room == session.id()) {
                Some(_) if now < earliest => Look::Wait(Some(earliest)),
                Some(seen) if seen.at == session.keyed_at() && !is_late => Look::Wait(session.next_change(now)),
                _ => Look::Answer(json(&session.keyed_view())),
            }
        };
        self.wait(&self.keyed, seen, look).await
    }

    /// Looks at the open room whenever `changes` wakes it, until `look` answers, which it must once it is told that it
    /// is late. For a closed room it answers by itself.
    async fn wait(
        &self,
        changes: &watch::Sender<()>,
        seen: Option<Seen<'_>>,
        mut look: impl FnMut(&mut Session, Duration, bool) -> Look,
    ) -> String {
        let deadline = self.clock.now() + limits::WAIT;
        // Subscribed before the first look, so that no change falls between the two.
        let mut changes = changes.subscribe();
        let mut has_entered = false;
        loop {
            let found = self.with(|state, now| {
                let Some(room) = seen.map(|seen| seen.room) else {
                    return state.open.as_mut().map_or_else(|| Look::Answer(NO_ROOM.into()), |it| look(it, now, true));
                };
                match &mut state.open {
                    // Its room was closed, and another was opened before it woke.
                    Some(session) if has_entered && session.id() != room => Look::Answer(NO_ROOM.into()),
                    Some(session) => {
                        has_entered = true;
                        look(session, now, now >= deadline)
                    }
                    None if state.stopped.as_deref() == Some(room) => Look::Answer(STOPPED.into()),
                    None if has_entered || state.closed.as_deref() == Some(room) => Look::Answer(NO_ROOM.into()),
                    None if state.is_stopping || now >= deadline => Look::Answer(WAITS.into()),
                    None => Look::Wait(None),
                }
            });
            let again = match found {
                Look::Answer(answer) => return answer,
                Look::Wait(again) => again.map_or(deadline, |again| again.min(deadline)),
            };
            tokio::select! {
                _ = changes.changed() => {}
                () = self.clock.until(again) => {}
            }
        }
    }

    /// The only way to the state: afterwards it wakes the requests that have something new to see.
    fn with<T>(&self, act: impl FnOnce(&mut State, Duration) -> T) -> T {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let before = state.marks();
        let result = act(&mut state, self.clock.now());
        let after = state.marks();
        drop(state);
        for (changes, (before, after)) in [&self.public, &self.keyed].into_iter().zip(before.into_iter().zip(after)) {
            if before != after {
                changes.send_replace(());
            }
        }
        result
    }
}

/// What a waiting request finds.
enum Look {
    Answer(String),
    /// Nothing yet. With the moment at which to look again even if nothing wakes it.
    Wait(Option<Duration>),
}

impl State {
    fn close(&mut self) {
        if let Some(session) = self.open.take() {
            self.closed = Some(session.id().to_owned());
        }
    }

    /// For participants and for the key, a value that changes whenever their waiting requests must look again.
    fn marks(&self) -> [impl PartialEq + use<>; 2] {
        let mark = |at: fn(&Session) -> u64| (self.is_stopping, self.open.as_ref().map(|it| (at(it), it.scale())));
        [mark(Session::public_at), mark(Session::keyed_at)]
    }
}

fn json(view: &impl Serialize) -> String {
    serde_json::to_string(view).expect("a view is made of strings, numbers, lists and JSON")
}
