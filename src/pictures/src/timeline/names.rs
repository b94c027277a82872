//! The names of lanes, and the margin that holds them.

use model::view::{NodeView, RunOverview};

use crate::canvas::{Metrics, TextStyle, Wording, trailing_digits};

/// A name that is wider than this is abbreviated.
const NAME_WIDTH_MAX: f32 = 104.0;

/// Returns a lane's name. One like `A` or `c1` is large, with its number as a subscript.
pub fn lane_name(name: &str, class: &'static str, servers: &[NodeView]) -> Wording {
    let (digits, small) = (trailing_digits(name).len(), TextStyle::SMALL_NAME.class(class));
    if name.len() == digits + 1 && digits <= 5 {
        Wording::name(TextStyle::NAME.larger(1).class(class), name)
    } else {
        // A name from a file can be of any length, and `abbreviate` tries each shorter one.
        let name = name.char_indices().nth(64).map_or(name, |(end, _)| &name[..end]);
        Wording::new(small, &Metrics::DESK.abbreviate(small, NAME_WIDTH_MAX, name, servers))
    }
}

/// Returns the width of a margin that holds each of these names.
pub fn margin_for(names: &mut dyn Iterator<Item = &str>) -> f32 {
    let width = |name| match Metrics::DESK.width(TextStyle::SMALL_NAME, name) {
        NAME_WIDTH_MAX.. => NAME_WIDTH_MAX,
        _ => lane_name(name, "", &[]).size(Metrics::DESK).x,
    };
    names.fold(22.0, |most, name| (width(name) + 6.0).ceil().max(most))
}

/// Returns the width of the margin for a run's servers and clients.
pub fn margin_of(story: &RunOverview) -> f32 {
    let clients = story.client_lanes.iter().map(|lane| &*lane.name);
    margin_for(&mut story.server_lanes.iter().map(|lane| &*lane.name).chain(clients))
}
