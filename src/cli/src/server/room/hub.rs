//! Shares the room's state between requests, and implements long polling: a request waits until the state changes.
//!
//! It returns JSON, and knows nothing about HTTP.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use serde::Serialize;
use serde_json::json;
use tokio::sync::watch;

use super::clock::Clock;
use super::error::RoomError;
use super::messages::{LastSeen, StatePoll, Update};
use super::session::Session;
use super::{key, limits};
use crate::server::peer::Peer;

/// There is no room, so the page stops polling.
const REPLY_NO_ROOM: &str = "{}";
/// A room may open again, so the page keeps polling.
const REPLY_KEEP_WAITING: &str = r#"{"waits":true}"#;
/// The room ended because the server shut down. It may be restarted.
const REPLY_STOPPED: &str = r#"{"stopped":true}"#;

const ROOM_ID_CHARS: usize = 8;

#[derive(Debug)]
pub(super) struct Hub {
    pub(super) clock: Clock,
    state: Mutex<State>,
    // There are two channels, so that one participant's answer doesn't wake all the others.
    participant_changes: watch::Sender<()>,
    presenter_changes: watch::Sender<()>,
}

#[derive(Debug, Default)]
struct State {
    /// `None` while the room is closed.
    session: Option<Session>,
    /// The room that was closed last, so that a phone that slept through the end still learns of it.
    closed_room_id: Option<String>,
    /// The room that was open when the shutdown began.
    stopped_session: Option<Session>,
    is_shutting_down: bool,
}

/// The next step of a long poll.
enum PollStep {
    Reply(String),
    /// Waits for a change, or for the poll's timeout.
    Wait,
    /// Waits likewise, but checks again at this time even if nothing has changed.
    WaitUntil(Duration),
}

/// The values whose change wakes long polls.
struct Snapshot {
    participant_version: Option<u64>,
    presenter_version: Option<u64>,
    /// Raising the limits can give a waiting participant a seat.
    limit_multiplier: Option<u32>,
    is_shutting_down: bool,
}

impl Hub {
    pub(super) fn new(clock: Clock) -> Self {
        Self {
            clock,
            state: Mutex::default(),
            participant_changes: watch::Sender::new(()),
            presenter_changes: watch::Sender::new(()),
        }
    }

    /// Applies the presenter's update, and returns the presenter's view.
    pub(super) fn update(&self, update: Update) -> Result<String, RoomError> {
        self.with_state(|state, now| {
            if update.opens_room && state.session.is_none() && !state.is_shutting_down {
                let room_id = key::random_base32(ROOM_ID_CHARS).map_err(|_| RoomError::NoRandomness)?;
                state.session = Some(Session::new(room_id));
            }
            let session = state.session.as_mut().ok_or(RoomError::RoomClosed)?;
            let version_before = session.presenter_version();
            session.update(update, now);
            Ok(to_json(&session.presenter_view(version_before)))
        })
    }

    pub(super) fn close(&self) {
        self.with_state(|state, _| {
            if let Some(session) = state.session.take() {
                state.closed_room_id = Some(session.room_id().to_owned());
            }
        });
    }

    pub(super) fn shut_down(&self) {
        self.with_state(|state, _| {
            state.stopped_session = state.session.take();
            state.is_shutting_down = true;
        });
    }

    /// Calls `action` with the session and the current time. Fails if the room is closed.
    pub(super) fn with_session<T>(
        &self,
        action: impl FnOnce(&mut Session, Duration) -> Result<T, RoomError>,
    ) -> Result<T, RoomError> {
        self.with_state(|state, now| action(state.session.as_mut().ok_or(RoomError::RoomClosed)?, now))
    }

    /// Returns the factor for per-address limits, or `None` if the room is closed.
    pub(super) fn limit_multiplier(&self) -> Option<u32> {
        self.with_state(|state, _| state.session.as_ref().map(Session::limit_multiplier))
    }

    pub(super) fn run_code(&self, run_id: u64) -> Option<String> {
        self.with_state(|state, _| state.session.as_ref()?.run_code(run_id).map(str::to_owned))
    }

    /// Returns the participants' view as soon as it differs from the one that the page has seen.
    pub(super) async fn poll_participant_view(&self, poll: StatePoll<'_>, peer: Peer) -> String {
        // `None` until the first check.
        let mut was_seated = None;
        let next_step = |session: &mut Session, now, must_reply| {
            let is_seated = match poll.seat {
                None => true,
                // A seat counts as active when its request arrives, not each time the request wakes.
                Some(seat) if was_seated.is_some() && session.is_seated(seat) => true,
                Some(seat) => session.check_in(seat, peer, poll.is_following, now),
            };
            let has_seating_changed = was_seated == Some(!is_seated);
            was_seated = Some(is_seated);
            let current = LastSeen { room_id: session.room_id(), version: session.participant_version() };
            if must_reply || has_seating_changed || poll.seen != Some(current) {
                PollStep::Reply(to_json(&session.participant_view(poll.seat, is_seated)))
            } else {
                PollStep::Wait
            }
        };
        self.long_poll(&self.participant_changes, poll.seen, next_step).await
    }

    /// Returns the presenter's view once it differs from the one that the page has seen. Only a turn skips the batching.
    pub(super) async fn poll_presenter_view(&self, seen: Option<LastSeen<'_>>) -> String {
        let earliest_reply = self.clock.now() + limits::PRESENTER_POLL_DELAY;
        let seen_version =
            |session: &Session| seen.filter(|seen| seen.room_id == session.room_id()).map(|seen| seen.version);
        let next_step = |session: &mut Session, now, must_reply: bool| {
            session.refresh_attendance(now);
            match seen_version(session) {
                Some(seen) if now < earliest_reply && !session.has_turn_since(seen) => {
                    PollStep::WaitUntil(earliest_reply)
                }
                Some(seen) if seen == session.presenter_version() && !must_reply => {
                    session.next_attendance_change(now).map_or(PollStep::Wait, PollStep::WaitUntil)
                }
                seen => PollStep::Reply(to_json(&session.presenter_view(seen.unwrap_or(0)))),
            }
        };
        let reply = self.long_poll(&self.presenter_changes, seen, next_step).await;
        // The votes that arrived last would otherwise end with the server.
        let last_votes = self.with_state(|state, _| {
            let session = state.stopped_session.as_ref()?;
            session.votes_after(seen_version(session)?)
        });
        last_votes.map_or(reply, |votes| json!({ "stopped": true, "votes": votes }).to_string())
    }

    /// Calls `next_step(session, now, must_reply)` at once and after each change, until it replies.
    ///
    /// While the room is closed, this function decides on the reply itself.
    async fn long_poll(
        &self,
        changes: &watch::Sender<()>,
        seen: Option<LastSeen<'_>>,
        mut next_step: impl FnMut(&mut Session, Duration, bool) -> PollStep,
    ) -> String {
        let deadline = self.clock.now() + limits::POLL_TIMEOUT;
        let seen_room_id = seen.map(|seen| seen.room_id);
        // Subscribe before the first check, so that no change is missed.
        let mut changes = changes.subscribe();
        let mut was_open = false;
        loop {
            let step = self.with_state(|state, now| {
                let must_reply = seen.is_none() || now >= deadline;
                let Some(session) = &mut state.session else {
                    return state.step_while_closed(seen_room_id, was_open, must_reply);
                };
                if was_open && seen_room_id != Some(session.room_id()) {
                    // The room was closed, and another was opened before this request woke.
                    return PollStep::Reply(REPLY_NO_ROOM.into());
                }
                was_open = true;
                next_step(session, now, must_reply)
            });
            let wake_at = match step {
                PollStep::Reply(json) => return json,
                PollStep::Wait => deadline,
                PollStep::WaitUntil(time) => time.min(deadline),
            };
            tokio::select! {
                _ = changes.changed() => {}
                () = self.clock.sleep_until(wake_at) => {}
            }
        }
    }

    /// Calls `action` under the lock, and then wakes the polls it affects. All access to the state goes through here.
    fn with_state<T>(&self, action: impl FnOnce(&mut State, Duration) -> T) -> T {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let before = state.snapshot();
        let result = action(&mut state, self.clock.now());
        let after = state.snapshot();
        drop(state);

        let affects_everyone =
            before.is_shutting_down != after.is_shutting_down || before.limit_multiplier != after.limit_multiplier;
        if affects_everyone || before.participant_version != after.participant_version {
            self.participant_changes.send_replace(());
        }
        if affects_everyone || before.presenter_version != after.presenter_version {
            self.presenter_changes.send_replace(());
        }
        result
    }
}

impl State {
    /// Decides what a poll does when there is no session. `was_open` means that there was one earlier in this poll.
    fn step_while_closed(&self, seen_room_id: Option<&str>, was_open: bool, must_reply: bool) -> PollStep {
        let reply = if seen_room_id.is_none() {
            REPLY_NO_ROOM
        } else if seen_room_id == self.stopped_session.as_ref().map(Session::room_id) {
            REPLY_STOPPED
        } else if was_open || seen_room_id == self.closed_room_id.as_deref() {
            REPLY_NO_ROOM
        } else if must_reply || self.is_shutting_down {
            REPLY_KEEP_WAITING
        } else {
            // The page's room is from before a restart, so the presenter will probably open a new one.
            return PollStep::Wait;
        };
        PollStep::Reply(reply.into())
    }

    fn snapshot(&self) -> Snapshot {
        let session = self.session.as_ref();
        Snapshot {
            participant_version: session.map(Session::participant_version),
            presenter_version: session.map(Session::presenter_version),
            limit_multiplier: session.map(Session::limit_multiplier),
            is_shutting_down: self.is_shutting_down,
        }
    }
}

fn to_json(view: &impl Serialize) -> String {
    serde_json::to_string(view).expect("a view contains only JSON-compatible values")
}
