//! The kinds of fault that a hunt injects, and their relative frequencies.

use core::fmt;
use core::str::FromStr;

use model::system::FaultSearchProfile;

use super::rng::RngStream;

/// A kind of fault or request in a random schedule. Each needs an entry in `KINDS`, in the same order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// Cut one link, in one direction or both.
    Cut,
    /// Split the servers into two or three groups.
    Partition,
    /// Split them so that only one direction is cut.
    PartitionOneWay,
    /// Cut a server off from all others.
    Isolate,
    /// Crash a server, losing its unsynced writes.
    Crash,
    /// Crash a server, keeping some of its unsynced writes.
    Torn,
    /// Suspend a server without losing its memory.
    Pause,
    /// Make a server take up to 100 ms per input.
    Slow,
    /// Make a clock drift within the bound that the protocol assumes.
    Drift,
    /// Make a wall clock jump.
    Step,
    /// Make links drop, duplicate, reorder or delay messages.
    Shape,
    /// Drop one message in flight.
    Drop,
    /// Delay one message in flight.
    Delay,
    /// Duplicate one message in flight.
    Duplicate,
    /// Fire a server's timer early.
    Expire,
    /// Make a client send a request.
    Request,
    /// Transfer leadership.
    Transfer,
    /// Change the cluster's membership.
    Members,
    /// Compact a server's log into a snapshot.
    Compact,
    /// Crash a server and erase its disk.
    Wipe,
    /// Make a server's fsync report success without persisting anything.
    Lie,
    /// Make a clock drift beyond the bound that the protocol assumes.
    WildDrift,
}

struct KindInfo {
    kind: Kind,
    name: &'static str,
    weight: u32,
    opt_in_reason: Option<&'static str>,
}

impl KindInfo {
    const fn new(kind: Kind, name: &'static str, weight: u32) -> Self {
        Self { kind, name, weight, opt_in_reason: None }
    }

    const fn opt_in(self, reason: &'static str) -> Self {
        Self { opt_in_reason: Some(reason), ..self }
    }
}

const KINDS: [KindInfo; 22] = [
    KindInfo::new(Kind::Cut, "cut", 6),
    KindInfo::new(Kind::Partition, "partition", 6),
    KindInfo::new(Kind::PartitionOneWay, "partition-one-way", 3),
    KindInfo::new(Kind::Isolate, "isolate", 6),
    KindInfo::new(Kind::Crash, "crash", 10),
    KindInfo::new(Kind::Torn, "torn", 4),
    KindInfo::new(Kind::Pause, "pause", 5),
    KindInfo::new(Kind::Slow, "slow", 3),
    KindInfo::new(Kind::Drift, "drift", 2),
    KindInfo::new(Kind::Step, "step", 2),
    KindInfo::new(Kind::Shape, "shape", 5),
    KindInfo::new(Kind::Drop, "drop", 4),
    KindInfo::new(Kind::Delay, "delay", 4),
    KindInfo::new(Kind::Duplicate, "duplicate", 4),
    KindInfo::new(Kind::Expire, "expire", 5),
    KindInfo::new(Kind::Request, "request", 10),
    KindInfo::new(Kind::Transfer, "transfer", 3),
    KindInfo::new(Kind::Members, "members", 4),
    KindInfo::new(Kind::Compact, "compact", 2),
    KindInfo::new(Kind::Wipe, "wipe", 3).opt_in(
        "Raft assumes that a server never forgets its term, vote and log; \
         protocols that restore a disk from other replicas get this fault by default",
    ),
    KindInfo::new(Kind::Lie, "lie", 3)
        .opt_in("a server that acknowledges writes its disk hasn't stored breaks the same assumption"),
    KindInfo::new(Kind::WildDrift, "wild-drift", 3)
        .opt_in("a leader's lease is safe only while clock drift stays within the configured bound"),
];

/// The default kinds and weights for a protocol with a workload, which supplies its own requests.
const WORKLOAD_WEIGHTS: [(Kind, u32); 9] = [
    (Kind::Cut, 8),
    (Kind::Partition, 4),
    (Kind::Isolate, 2),
    (Kind::Crash, 8),
    (Kind::Pause, 2),
    (Kind::Shape, 2),
    (Kind::Drop, 8),
    (Kind::Delay, 5),
    (Kind::Duplicate, 5),
];

impl Kind {
    pub fn all() -> impl Iterator<Item = Self> {
        KINDS.iter().map(|info| info.kind)
    }

    fn info(self) -> &'static KindInfo {
        &KINDS[self as usize]
    }

    /// Returns the name used on the command line and in lesson files.
    pub fn word(self) -> &'static str {
        self.info().name
    }

    /// Returns the reason why this kind is off by default, or `None` if every protocol must survive it.
    pub fn beyond(self) -> Option<&'static str> {
        self.info().opt_in_reason
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseFaultKindError(String);

impl fmt::Display for ParseFaultKindError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = Kind::all().map(Kind::word).collect();
        write!(f, "there is no kind of fault `{}`; the kinds are {}", self.0, names.join(", "))
    }
}

impl std::error::Error for ParseFaultKindError {}

impl FromStr for Kind {
    type Err = ParseFaultKindError;

    fn from_str(name: &str) -> Result<Self, ParseFaultKindError> {
        Self::all().find(|kind| kind.word() == name).ok_or_else(|| ParseFaultKindError(name.to_owned()))
    }
}

/// A weighted set of fault kinds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mix {
    /// Relative frequencies. Each kind appears at most once.
    pub weights: Vec<(Kind, u32)>,
    /// Whether the protocol may add and remove kinds, which it may not if the user chose them.
    is_default: bool,
}

/// Every kind that the protocol claims to survive.
impl Default for Mix {
    fn default() -> Self {
        Self { is_default: true, ..Self::of(Kind::all().filter(|kind| kind.beyond().is_none())) }
    }
}

impl Mix {
    /// Returns a mix of exactly these kinds, with their default weights.
    pub fn of(kinds: impl IntoIterator<Item = Kind>) -> Self {
        Self { weights: kinds.into_iter().map(|kind| (kind, kind.info().weight)).collect(), is_default: false }
    }

    /// Adapts the mix to a protocol. By default, disks are wiped only if it can restore them from other replicas.
    pub(super) fn for_protocol(&self, profile: &FaultSearchProfile) -> Self {
        let wipe = (self.is_default && profile.recovers_wiped_disks).then_some(&Kind::Wipe);
        let kinds = self.weights.iter().map(|(kind, _)| kind).chain(wipe).copied();
        if profile.workload.is_none() {
            return Self::of(kinds);
        }
        let with_weight = |kind: Kind| {
            let listed = WORKLOAD_WEIGHTS.iter().find(|(listed, _)| *listed == kind).copied();
            let is_chosen_by_user = !self.is_default && kind != Kind::Request;
            listed.or(is_chosen_by_user.then_some((kind, kind.info().weight)))
        };
        Self { weights: kinds.filter_map(with_weight).collect(), is_default: false }
    }

    pub(super) fn has(&self, kind: Kind) -> bool {
        self.weights.iter().any(|(other, _)| *other == kind)
    }

    /// Returns a random half of the kinds, or all of them if that half is empty.
    pub(super) fn random_subset(&self, rng: &mut RngStream) -> Self {
        let weights: Vec<(Kind, u32)> = self.weights.iter().copied().filter(|_| rng.one_in(2)).collect();
        if weights.is_empty() { self.clone() } else { Self { weights, ..*self } }
    }

    /// Lays the weights end to end, and returns the kind at `offset`.
    fn kind_at(&self, mut offset: u64) -> Option<Kind> {
        for &(kind, weight) in &self.weights {
            match offset.checked_sub(u64::from(weight)) {
                None => return Some(kind),
                Some(rest) => offset = rest,
            }
        }
        None
    }

    /// Picks a kind with a probability proportional to its weight. Returns `None` if the mix is empty.
    pub(super) fn pick(&self, rng: &mut RngStream) -> Option<Kind> {
        let total_weight = self.weights.iter().map(|(_, weight)| u64::from(*weight)).sum();
        self.kind_at(rng.below(total_weight))
    }
}

#[cfg(test)]
mod tests {
    use registry::ProtocolConfig;

    use super::*;

    #[test]
    fn the_table_is_in_variant_order_and_every_name_parses() {
        for (index, kind) in Kind::all().enumerate() {
            assert_eq!(kind as usize, index, "{kind}");
            assert_eq!(kind.word().parse(), Ok(kind));
        }
        assert!("flood".parse::<Kind>().unwrap_err().to_string().contains("cut, partition, "));
    }

    #[test]
    fn faults_that_a_protocol_need_not_survive_are_off_by_default() {
        let has =
            |protocol: &ProtocolConfig, kind| Mix::default().for_protocol(&protocol.fault_search_profile(3)).has(kind);
        let raft = ProtocolConfig::Raft(Default::default());
        let quorum = ProtocolConfig::Quorum(Default::default());
        for kind in [Kind::Lie, Kind::WildDrift] {
            assert!(kind.beyond().is_some() && !has(&raft, kind) && !has(&quorum, kind), "{kind}");
        }
        assert!(!has(&raft, Kind::Wipe) && has(&quorum, Kind::Wipe), "only the quorum store restores wiped disks");
        assert_eq!(
            Mix::of([Kind::Crash]).for_protocol(&quorum.fault_search_profile(3)),
            Mix::of([Kind::Crash]),
            "an explicit mix gains no kinds"
        );
        assert_eq!(Mix::of([Kind::Wipe]).kind_at(2), Some(Kind::Wipe));
        assert_eq!(Mix::of([Kind::Wipe]).kind_at(3), None);
    }
}
