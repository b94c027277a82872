//! The size of a quorum, which a protocol and its pictures share.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum QuorumSizeRule {
    /// More than half.
    #[default]
    Majority,
    /// Half, rounded down: the rule broken on purpose. Two such quorums need not have a server in common.
    HalfRoundedDown,
}

impl QuorumSizeRule {
    /// The quorum size for this many voters; at least 1.
    pub const fn size(self, voters: u8) -> u8 {
        match self {
            Self::Majority => voters / 2 + 1,
            Self::HalfRoundedDown if voters < 2 => 1,
            Self::HalfRoundedDown => voters / 2,
        }
    }
}
