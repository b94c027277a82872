//! `cutset licences`: prints the notices that `cargo xtask licences` generates.

use crate::output;

const NOTICES: &str = include_str!("../../../../public/licences.txt");
const BYTE_ORDER_MARK: char = '\u{feff}';

pub(super) fn run() {
    output::print(NOTICES.trim_start_matches(BYTE_ORDER_MARK));
}
