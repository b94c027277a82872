//! Every limit of the room. Those for an address do not apply to this machine.

use std::time::Duration;

/// The body of a PUT.
pub(super) const PUT_BYTES: usize = 64 << 10;
/// The body of a POST about a passed challenge.
pub(super) const DONE_BYTES: usize = 16 << 10;
/// The body of a POST with an answer.
pub(super) const ANSWER_BYTES: usize = 512;
/// How long a body may take to arrive.
pub(super) const BODY_TIME: Duration = Duration::from_secs(10);

/// How long a request waits for a change.
pub(super) const WAIT: Duration = Duration::from_secs(15);
/// How long a waiting request with the key waits at least, so that a burst of answers comes as a few views.
pub(super) const VIEW_PAUSE: Duration = Duration::from_millis(250);
/// How long after its last request a seat is quiet.
pub(super) const QUIET: Duration = Duration::from_secs(30);
/// How long after its last request a seat is forgotten.
pub(super) const FORGOTTEN: Duration = Duration::from_secs(600);

/// Seats in the room.
pub(super) const SEATS: usize = 400;
/// Seats from one address.
pub(super) const SEATS_PER_ADDRESS: usize = 4;
/// Connections from one address.
pub(super) const CONNECTIONS_PER_ADDRESS: usize = 64;
/// POSTs from one address at once.
pub(super) const POSTS_AT_ONCE: u32 = 20;
/// The time between two POSTs from one address after those.
pub(super) const POST_EVERY: Duration = Duration::from_millis(500);
/// By how much `all` multiplies the limits for an address: enough for one address to fill the room.
pub(super) const ALL: u32 = (SEATS / SEATS_PER_ADDRESS) as u32;
/// Addresses whose recent POSTs are remembered.
pub(super) const POSTING_ADDRESSES: usize = 4096;
/// Addresses that are reported as crowded.
pub(super) const CROWDED_ADDRESSES: usize = 16;

/// The choices of a question: each has a letter.
pub(super) const CHOICES: std::ops::RangeInclusive<u64> = 2..=26;
/// Letters in an answer: two people may share a screen.
pub(super) const LETTERS: usize = 2;
/// Challenges that one seat has passed.
pub(super) const PLATES_PER_SEAT: usize = 64;
/// The id of a lab.
pub(super) const PLATE_BYTES: usize = 128;
/// Runs that are kept.
pub(super) const RUNS: usize = 100;
/// Runs that are kept for one seat, so that one participant can't push out everyone else's.
pub(super) const RUNS_PER_SEAT: usize = 10;
/// A participant's name.
pub(super) const NAME_CHARS: usize = 24;
