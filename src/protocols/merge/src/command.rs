//! Typed client commands. No other file knows how they are encoded in an [`Op`].

use model::op::{Op, OpKind};
use sim::ProcessId;

use crate::config::COUNT_MAX;
use crate::state::{BUILT_IN_KEYS, GCounterId, LIST, PLACES, STOCK, Update, VISITORS};

pub(crate) const EXAMPLE_KEYS: &[&str] = &[LIST, "list/1", VISITORS, STOCK, PLACES, "places/B"];

/// A write as the client phrased it. It can be described even if [`Update::decode`] rejects it.
/// `AddStock` has the amount as written, which may not be a number.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Command<'a> {
    CountVisitors(u64),
    AddStock(&'a str),
    TakeStock(u32),
    Admit(u32),
    TransferPlaces { to: &'a str, places: u64 },
    AddItem(&'a str),
    RemoveItem(&'a str),
    SetRegister(Option<&'a str>),
}

impl<'a> Command<'a> {
    pub(crate) fn decode(op: &'a Op) -> Option<Self> {
        let (key, suffix) = split_key(op)?;
        Some(match (op, key, suffix) {
            (Op::Append { value, .. }, VISITORS, None | Some("")) => Self::CountVisitors(value.parse().ok()?),
            (Op::Append { value, .. }, STOCK, None | Some("")) => Self::AddStock(value),
            (Op::Take { count, .. }, STOCK, None | Some("")) => Self::TakeStock(*count),
            (Op::Take { count, .. }, PLACES, None | Some("")) => Self::Admit(*count),
            (Op::Append { value, .. }, PLACES, Some(to)) => Self::TransferPlaces { to, places: value.parse().ok()? },
            (Op::Append { value, .. }, LIST, None | Some("")) => Self::AddItem(value),
            (Op::Delete { .. }, LIST, Some(item)) => Self::RemoveItem(item),
            _ if BUILT_IN_KEYS.contains(&key) => return None,
            (Op::Put { value, .. }, ..) => Self::SetRegister(Some(value)),
            (Op::Delete { .. }, ..) => Self::SetRegister(None),
            _ => return None,
        })
    }
}

impl Update {
    /// Returns the update that `op` asks for, if it is valid among replicas with these names.
    pub(crate) fn decode(op: &Op, names: &[String]) -> Option<Self> {
        let count = |counter, amount: u64| {
            Some(Self::IncrementCounter(counter, amount.try_into().ok().filter(|n| *n <= COUNT_MAX)?))
        };
        let key = op.key()?;
        match Command::decode(op)? {
            Command::TransferPlaces { to, places } => {
                let (to, _) = (0..=u8::MAX).zip(names).find(|(_, name)| *name == to)?;
                count(GCounterId::EscrowTransferredTo(ProcessId(to)), places)
            }
            Command::RemoveItem(item) => Some(Self::RemoveListItem(item.to_owned())),
            Command::SetRegister(value) => Some(Self::SetRegister(key.to_owned(), value.map(str::to_owned))),
            // The remaining commands take no suffix, not even an empty one.
            _ if key.ends_with('/') => None,
            Command::CountVisitors(amount) => count(GCounterId::Visitors, amount),
            Command::AddStock(amount) => count(GCounterId::StockAdded, amount.parse().ok()?),
            Command::TakeStock(amount) => count(GCounterId::StockTaken, amount.into()),
            Command::Admit(amount) => count(GCounterId::PeopleAdmitted, amount.into()),
            Command::AddItem(item) => (!item.is_empty()).then(|| Self::AddListItem(item.to_owned())),
        }
    }
}

/// Splits an operation's key at the first slash, as in `places/B` or `list/eggs`.
pub(crate) fn split_key(op: &Op) -> Option<(&str, Option<&str>)> {
    let key = op.key()?;
    Some(key.split_once('/').map_or((key, None), |(key, suffix)| (key, Some(suffix))))
}

/// Generates a client's `nth` automatic operation, cycling through the keys that accept its kind.
pub(crate) fn generate_op(kind: OpKind, nth: u32) -> Op {
    const ITEMS: [&str; 3] = ["milk", "eggs", "bread"];
    // Avoids staying in phase with the client's cycle of operation kinds.
    let turn = (nth / 5 + nth) as usize;
    let (item, number) = (ITEMS[turn / 3 % ITEMS.len()], nth.to_string());
    match kind {
        OpKind::Put => Op::Put { key: "x".to_owned(), value: number },
        OpKind::Get | OpKind::Cas => Op::Get { key: [LIST, VISITORS, STOCK][turn % 3].to_owned() },
        OpKind::Append => {
            let (key, value) = [(LIST, item), (VISITORS, "1"), (STOCK, "2")][turn % 3];
            Op::Append { key: key.to_owned(), value: value.to_owned() }
        }
        OpKind::Delete => Op::Delete { key: [LIST, "/", item].concat() },
        OpKind::Take => Op::Take { key: [PLACES, STOCK][turn % 2].to_owned(), count: 1 },
    }
}
