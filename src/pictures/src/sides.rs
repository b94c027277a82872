//! Assigns clients to the sides of a cut, where the reader hasn't.

use model::View;
use sim::ProcessId;

use crate::canvas::side_of_line;
use crate::layout::{Layout, count_client_facing_servers};
use crate::viewport::Viewport;

/// Adds each unassigned client to the side of the servers it is limited to, or else to the side it is drawn on.
pub fn assign_clients_to_sides(view: &View, frame: Viewport, sides: &[Vec<ProcessId>]) -> Vec<Vec<ProcessId>> {
    let layout = Layout::of(view, frame);
    let side_with = |id: ProcessId| sides.iter().position(|side| side.contains(&id));
    let line = sides.first().filter(|_| sides.len() == 2).and_then(|side| layout.dividing_line(side));
    let asked = count_client_facing_servers(view);
    let mut groups = sides.to_vec();
    for client in view.clients.iter().filter(|client| side_with(client.id).is_none()) {
        let at = layout.position(client.id);
        let linked: Vec<ProcessId> = view.links.iter().filter(|l| l.b == client.id).map(|l| l.a).collect();
        let side = if linked.len() < asked {
            let count = |nth: usize| linked.iter().filter(|id| sides[nth].contains(id)).count();
            (0..sides.len()).rev().max_by_key(|&nth| count(nth))
        } else {
            let hand = |place| line.map(|(from, to)| side_of_line(from, to, place) > 0.0);
            let beside = view.nodes.iter().map(|node| node.id).filter(|&id| hand(layout.position(id)) == hand(at));
            beside
                .min_by(|&a, &b| at.distance(layout.position(a)).total_cmp(&at.distance(layout.position(b))))
                .and_then(side_with)
        };
        if let Some(side) = side {
            groups[side].push(client.id);
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use labs::{Lab, Size};
    use registry::random;

    use super::*;
    use crate::fixture::two_leaders_lab;

    fn ids(ids: &[u8]) -> Vec<ProcessId> {
        ids.iter().map(|&id| ProcessId(id)).collect()
    }

    fn view(scenario: &registry::Scenario) -> View {
        Lab { scenario: scenario.clone(), ..two_leaders_lab(Size::Full) }.start().view()
    }

    #[test]
    fn a_client_goes_with_its_servers_or_with_those_beside_it_unless_it_was_put_somewhere() {
        let mut scenario = two_leaders_lab(Size::Full).scenario;
        let sides = [ids(&[2, 3, 4]), ids(&[0, 1])];
        let expected = [ids(&[2, 3, 4, 6]), ids(&[0, 1, 5])];
        assert_eq!(assign_clients_to_sides(&view(&scenario), Viewport::WIDE, &sides), expected);
        scenario.clients.iter_mut().for_each(|client| client.linked_servers.clear());
        assert_eq!(assign_clients_to_sides(&view(&scenario), Viewport::WIDE, &sides), expected);
        let put = [ids(&[2, 3, 4, 5]), ids(&[0, 1])];
        assert_eq!(
            assign_clients_to_sides(&view(&scenario), Viewport::WIDE, &put),
            [ids(&[2, 3, 4, 5, 6]), ids(&[0, 1])]
        );
    }

    #[test]
    fn in_every_protocol_each_client_is_on_exactly_one_side() {
        for protocol in registry::ProtocolConfig::all() {
            for (number, frame) in (0..8).zip([Viewport::WIDE, Viewport::NARROW].into_iter().cycle()) {
                let view = view(&random::scenario(protocol.name(), number));
                let (first, rest): (Vec<_>, Vec<_>) = view.nodes.iter().map(|node| node.id).partition(|id| id.0 == 0);
                let mut placed = assign_clients_to_sides(&view, frame, &[first, rest]).concat();
                placed.sort();
                let all: Vec<_> = (0..).map(ProcessId).take(view.nodes.len() + view.clients.len()).collect();
                assert_eq!(placed, all, "{} {number}", protocol.name());
            }
        }
    }
}
