//! A protocol's list of invariants.

/// The evidence that one of a protocol's invariants is violated. [`invariants!`](crate::invariants!) implements it.
pub trait InvariantViolation {
    /// The invariants: the name of each, and what it guarantees.
    const INVARIANTS: &'static [(&'static str, &'static str)];

    /// Returns the index in [`Self::INVARIANTS`] of the invariant that was violated.
    fn invariant_index(&self) -> usize;
}

/// Defines a protocol's enum `Invariant`, in display order. Each variant has its name and meaning for readers:
///
/// ```text
/// invariants! {
///     OneVotePerTerm: "One vote", "A server votes for one candidate a term at most", violated by VotedTwice;
/// }
/// ```
///
/// If the protocol's `Violation` is an enum, `violated by` names its variants, and it gets the methods `invariant` and
/// `mark_reported`. If it is a struct, it needs a field `invariant`.
#[macro_export]
macro_rules! invariants {
    (@ |$violation:ident| $invariant:expr; $($(#[$doc:meta])* $Name:ident: $name:literal, $meaning:literal;)+) => {
        /// A safety property of the protocol.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Invariant {$(#[doc = $meaning] $(#[$doc])* $Name,)+}

        impl Invariant {
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$Name),+];
        }

        impl $crate::invariants::InvariantViolation for Violation {
            const INVARIANTS: &[(&str, &str)] = &[$(($name, $meaning)),+];

            fn invariant_index(&self) -> usize {
                let $violation = self;
                $invariant as usize
            }
        }
    };
    ($($(#[$doc:meta])* $Name:ident: $name:literal, $meaning:literal;)+) => {
        $crate::invariants!(@ |it| it.invariant; $($(#[$doc])* $Name: $name, $meaning;)+);
    };
    ($($(#[$doc:meta])* $Name:ident: $name:literal, $meaning:literal, violated by $($Variant:ident)|+;)+) => {
        $crate::invariants!(@ |it| it.invariant(); $($(#[$doc])* $Name: $name, $meaning;)+);

        impl Violation {
            pub fn invariant(&self) -> Invariant {
                match self {$($(Self::$Variant { .. })|+ => Invariant::$Name,)+}
            }

            /// Marks its invariant as reported. Returns whether this is the first violation of it.
            pub fn mark_reported(&self, reported: &mut [bool; Invariant::ALL.len()]) -> bool {
                !core::mem::replace(&mut reported[self.invariant() as usize], true)
            }
        }
    };
}
