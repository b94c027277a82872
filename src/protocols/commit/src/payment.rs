//! Accounts, and the payments that change them.

use serde::{Deserialize, Serialize};
use sim::OpId;

/// The number of accounts in each database.
pub(crate) const ROWS: usize = 4;
pub(crate) const OPENING_BALANCE: i64 = 100;
/// The accounts' owners. The first of each pair is in the first database.
const OWNERS: [&str; 2 * ROWS] = ["Ana", "Ben", "Cleo", "Dan", "Eva", "Finn", "Gus", "Hana"];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Account(u8);

impl Account {
    pub(crate) fn new(side: usize, row: usize) -> Self {
        Self((2 * row + side) as u8)
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        OWNERS.iter().position(|owner| owner.eq_ignore_ascii_case(name)).map(|nth| Self(nth as u8))
    }

    pub(crate) fn owner(self) -> &'static str {
        OWNERS[usize::from(self.0)]
    }

    /// Returns the database that holds it: 0 or 1.
    pub(crate) fn side(self) -> usize {
        usize::from(self.0 % 2)
    }

    pub(crate) fn row(self) -> usize {
        usize::from(self.0 / 2)
    }

    /// Returns the account in the same row of the other database.
    pub(crate) fn partner(self) -> Self {
        Self(self.0 ^ 1)
    }
}

/// A transfer to the payer's partner, or a purchase, which involves only the payer's database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Payment {
    /// The id of the client's operation, which is also the transaction's.
    pub id: OpId,
    pub payer: Account,
    /// The amount, in euros.
    pub amount: u32,
    pub is_transfer: bool,
}

impl Payment {
    /// Returns the change to its account in one database.
    pub(crate) fn change_at(self, side: usize) -> i64 {
        if side == self.payer.side() { -i64::from(self.amount) } else { self.amount.into() }
    }

    pub(crate) fn account_at(self, side: usize) -> Account {
        Account::new(side, self.payer.row())
    }
}
