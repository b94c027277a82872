//! The kinds of fault that a hunt injects, and their relative frequencies.

use core::fmt;
use core::str::FromStr;

use model::system::FaultSearchProfile;

use super::rng::RngStream;

/// A kind of fault or request in a random schedule. Each needs an entry in `KINDS`, in the same order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultKind {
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
    kind: FaultKind,
    name: &'static str,
    weight: u32,
    opt_in_reason: Option<&'static str>,
}

impl KindInfo {
    const fn new(kind: FaultKind, name: &'static str, weight: u32) -> Self {
        Self { kind, name, weight, opt_in_reason: None }
    }

    const fn opt_in(self, reason: &'static str) -> Self {
        Self { opt_in_reason: Some(reason), ..self }
    }
}

const KINDS: [KindInfo; 22] = [
    KindInfo::new(FaultKind::Cut, "cut", 6),
    KindInfo::new(FaultKind::Partition, "partition", 6),
    KindInfo::new(FaultKind::PartitionOneWay, "partition-one-way", 3),
    KindInfo::new(FaultKind::Isolate, "isolate", 6),
    KindInfo::new(FaultKind::Crash, "crash", 10),
    KindInfo::new(FaultKind::Torn, "torn", 4),
    KindInfo::new(FaultKind::Pause, "pause", 5),
    KindInfo::new(FaultKind::Slow, "slow", 3),
    KindInfo::new(FaultKind::Drift, "drift", 2),
    KindInfo::new(FaultKind::Step, "step", 2),
    KindInfo::new(FaultKind::Shape, "shape", 5),
    KindInfo::new(FaultKind::Drop, "drop", 4),
    KindInfo::new(FaultKind::Delay, "delay", 4),
    KindInfo::new(FaultKind::Duplicate, "duplicate", 4),
    KindInfo::new(FaultKind::Expire, "expire", 5),
    KindInfo::new(FaultKind::Request, "request", 10),
    KindInfo::new(FaultKind::Transfer, "transfer", 3),
    KindInfo::new(FaultKind::Members, "members", 4),
    KindInfo::new(FaultKind::Compact, "compact", 2),
    KindInfo::new(FaultKind::Wipe, "wipe", 3).opt_in(
        "Raft assumes that a server never forgets its term, vote and log; \
         protocols that restore a disk from other replicas get this fault by default",
    ),
    KindInfo::new(FaultKind::Lie, "lie", 3)
        .opt_in("a server that acknowledges writes its disk hasn't stored breaks the same assumption"),
    KindInfo::new(FaultKind::WildDrift, "wild-drift", 3)
        .opt_in("a leader's lease is safe only while clock drift stays within the configured bound"),
];

/// The default kinds and weights for a protocol with a workload, which supplies its own requests.
const WORKLOAD_WEIGHTS: [(FaultKind, u32); 9] = [
    (FaultKind::Cut, 8),
    (FaultKind::Partition, 4),
    (FaultKind::Isolate, 2),
    (FaultKind::Crash, 8),
    (FaultKind::Pause, 2),
    (FaultKind::Shape, 2),
    (FaultKind::Drop, 8),
    (FaultKind::Delay, 5),
    (FaultKind::Duplicate, 5),
];

impl FaultKind {
    pub fn all() -> impl Iterator<Item = Self> {
        KINDS.iter().map(|info| info.kind)
    }

    fn info(self) -> &'static KindInfo {
        &KINDS[self as usize]
    }

    /// Returns the name used on the command line and in lesson files.
    pub fn name(self) -> &'static str {
        self.info().name
    }

    /// Returns the reason why this kind is off by default, or `None` if every protocol must survive it.
    pub fn opt_in_reason(self) -> Option<&'static str> {
        self.info().opt_in_reason
    }
}

impl fmt::Display for FaultKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseFaultKindError(String);

impl fmt::Display for ParseFaultKindError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = FaultKind::all().map(FaultKind::name).collect();
        write!(f, "there is no kind of fault `{}`; the kinds are {}", self.0, names.join(", "))
    }
}

impl std::error::Error for ParseFaultKindError {}

impl FromStr for FaultKind {
    type Err = ParseFaultKindError;

    fn from_str(name: &str) -> Result<Self, ParseFaultKindError> {
        Self::all().find(|kind| kind.name() == name).ok_or_else(|| ParseFaultKindError(name.to_owned()))
    }
}

/// A weighted set of fault kinds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultMix {
    /// Relative frequencies. Each kind appears at most once.
    pub weights: Vec<(FaultKind, u32)>,
    /// Whether the protocol may add and remove kinds, which it may not if the user chose them.
    is_default: bool,
}

/// Every kind that the protocol claims to survive.
impl Default for FaultMix {
    fn default() -> Self {
        Self { is_default: true, ..Self::from_kinds(FaultKind::all().filter(|kind| kind.opt_in_reason().is_none())) }
    }
}

impl FaultMix {
    /// Returns a mix of exactly these kinds, with their default weights.
    pub fn from_kinds(kinds: impl IntoIterator<Item = FaultKind>) -> Self {
        Self { weights: kinds.into_iter().map(|kind| (kind, kind.info().weight)).collect(), is_default: false }
    }

    /// Adapts the mix to a protocol. By default, disks are wiped only if it can restore them from other replicas.
    pub(super) fn for_protocol(&self, profile: &FaultSearchProfile) -> Self {
        let wipe = (self.is_default && profile.recovers_wiped_disks).then_some(&FaultKind::Wipe);
        let kinds = self.weights.iter().map(|(kind, _)| kind).chain(wipe).copied();
        if profile.workload.is_none() {
            return Self::from_kinds(kinds);
        }
        let with_weight = |kind: FaultKind| {
            let listed = WORKLOAD_WEIGHTS.iter().find(|(listed, _)| *listed == kind).copied();
            let is_chosen_by_user = !self.is_default && kind != FaultKind::Request;
            listed.or(is_chosen_by_user.then_some((kind, kind.info().weight)))
        };
        Self { weights: kinds.filter_map(with_weight).collect(), is_default: false }
    }

    pub(super) fn has(&self, kind: FaultKind) -> bool {
        self.weights.iter().any(|(other, _)| *other == kind)
    }

    /// Returns a random half of the kinds, or all of them if that half is empty.
    pub(super) fn random_subset(&self, rng: &mut RngStream) -> Self {
        let weights: Vec<(FaultKind, u32)> = self.weights.iter().copied().filter(|_| rng.one_in(2)).collect();
        if weights.is_empty() { self.clone() } else { Self { weights, ..*self } }
    }

    /// Lays the weights end to end, and returns the kind at `offset`.
    fn kind_at(&self, mut offset: u64) -> Option<FaultKind> {
        for &(kind, weight) in &self.weights {
            match offset.checked_sub(u64::from(weight)) {
                None => return Some(kind),
                Some(rest) => offset = rest,
            }
        }
        None
    }

    /// Picks a kind with a probability proportional to its weight. Returns `None` if the mix is empty.
    pub(super) fn pick(&self, rng: &mut RngStream) -> Option<FaultKind> {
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
        for (index, kind) in FaultKind::all().enumerate() {
            assert_eq!(kind as usize, index, "{kind}");
            assert_eq!(kind.name().parse(), Ok(kind));
        }
        assert!("flood".parse::<FaultKind>().unwrap_err().to_string().contains("cut, partition, "));
    }

    #[test]
    fn faults_that_a_protocol_need_not_survive_are_off_by_default() {
        let has = |protocol: &ProtocolConfig, kind| {
            FaultMix::default().for_protocol(&protocol.fault_search_profile(3)).has(kind)
        };
        let raft = ProtocolConfig::Raft(Default::default());
        let quorum = ProtocolConfig::Quorum(Default::default());
        for kind in [FaultKind::Lie, FaultKind::WildDrift] {
            assert!(kind.opt_in_reason().is_some() && !has(&raft, kind) && !has(&quorum, kind), "{kind}");
        }
        assert!(
            !has(&raft, FaultKind::Wipe) && has(&quorum, FaultKind::Wipe),
            "only the quorum store restores wiped disks"
        );
        assert_eq!(
            FaultMix::from_kinds([FaultKind::Crash]).for_protocol(&quorum.fault_search_profile(3)),
            FaultMix::from_kinds([FaultKind::Crash]),
            "an explicit mix gains no kinds"
        );
        assert_eq!(FaultMix::from_kinds([FaultKind::Wipe]).kind_at(2), Some(FaultKind::Wipe));
        assert_eq!(FaultMix::from_kinds([FaultKind::Wipe]).kind_at(3), None);
    }
}
