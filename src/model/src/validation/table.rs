//! Checks each of a protocol's settings against the bounds in its table.

use super::{
    WithErrorPath as _, check_count, check_number, check_server_id, check_servers, check_share, check_span_range,
    ensure,
};
use crate::scenario::{
    CLOCK_DRIFT_PPM_MAX, LATENCY_MIN, NAME_BYTES_MAX, Scenario, TIMER_INTERVAL_MIN, ValidationError,
};
use crate::settings::{FieldRef, ListKind, Table, entries, latency_bounds};

/// Finds the first setting that is out of bounds. `what` is the table's key, such as `tier`.
pub(super) fn check(scenario: &Scenario, table: &mut dyn Table, what: &str) -> Result<(), ValidationError> {
    for (row, field) in entries(table) {
        let key = row.key;
        match field {
            FieldRef::Switch(_) | FieldRef::Choice(_) | FieldRef::NodeCount(_) => Ok(()),
            FieldRef::OptionalPeriod(None) | FieldRef::OptionalNumber(None, ..) | FieldRef::OptionalNode(None) => {
                Ok(())
            }
            FieldRef::Period(span) | FieldRef::OptionalPeriod(Some(span)) => {
                check_span_range((*span, *span), TIMER_INTERVAL_MIN).at(key)
            }
            FieldRef::Range(range) => check_span_range(*range, TIMER_INTERVAL_MIN).at(key),
            FieldRef::Duration(&mut span, most) => {
                ensure(span <= most, key, || format!("{span} is too long; choose at most {most}"))
            }
            FieldRef::Latency(latency) => check_span_range(latency_bounds(*latency), LATENCY_MIN).at(key),
            FieldRef::Share(share) => check_share(*share).at(key),
            FieldRef::Drift(ppm) => check_number((*ppm).into(), 0, CLOCK_DRIFT_PPM_MAX.into()).at(key),
            FieldRef::Number(number, least, most) | FieldRef::OptionalNumber(Some(number), least, most) => {
                check_number((*number).into(), least.into(), most.into()).at(key)
            }
            FieldRef::Number64(number, most) => check_number(*number, 0, most).at(key),
            FieldRef::Numbers(numbers, most) => check_count("entries", numbers.len(), most).at(key),
            FieldRef::Lines(lines, most) => check_count("entries", lines.len(), most).at(key),
            FieldRef::Name(name) => {
                let fits = (1..=NAME_BYTES_MAX).contains(&name.len()) && !name.contains(char::is_control);
                ensure(fits, key, || format!("a {what} has a name of 1 to {NAME_BYTES_MAX} bytes"))
            }
            FieldRef::Node(id) | FieldRef::OptionalNode(Some(id)) => check_server_id(scenario, *id).at(key),
            FieldRef::Nodes(ids) => check_servers(scenario, ids, key),
            FieldRef::Custom(custom) => custom.check().at(key),
            FieldRef::Table(table) => check(scenario, table, key).map_err(|error| error.prefix_path(key)),
            FieldRef::List(list, kind) => {
                let items = list.items();
                if let ListKind::UpTo(most) | ListKind::OnePerDeclaredNode(most) = kind {
                    check_count("of these", items.len(), most).at(key)?;
                }
                for (nth, item) in items.into_iter().enumerate() {
                    let place = if kind == ListKind::Optional { key.to_owned() } else { format!("{key}[{nth}]") };
                    check(scenario, item, key).map_err(|error| error.prefix_path(&place))?;
                }
                Ok(())
            }
        }?;
    }
    Ok(())
}
