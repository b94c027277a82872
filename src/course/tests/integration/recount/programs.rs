//! The figures of programs, and the queues and outages on their map.

use model::view::scene::{MapLayout, SceneKind, SceneView};

use super::{Moment, count, for_each_moment, is_action, number_after};

fn occurrences(moment: &Moment<'_>, words: &[&str]) -> i64 {
    count(moment.events.iter().filter(|it| words.iter().all(|word| it.text.contains(word))))
}

/// Returns a row's value, if anything has been committed to it.
fn committed(moment: &Moment<'_>, row: &str) -> Option<i64> {
    let words = format!(" {row} is now ");
    let commit = moment.events.iter().rfind(|it| it.text.contains(&words))?;
    let is_wiped =
        moment.events[commit.id.0 as usize..].iter().any(|it| it.process == commit.process && is_action(it, "empt"));
    if is_wiped { Some(0) } else { number_after(&commit.text, &words) }
}

#[test]
fn figures_count_the_orders_items_and_commits() {
    for_each_moment("programs", 40, |moment| {
        for (name, item) in
            [("Parcels sent", "parcel"), ("Shipments", "shipment"), ("Emails sent", "mail"), ("With a bow", "bow")]
        {
            moment.assert_figure(name, occurrences(moment, &[&format!(" sends the {item} for ")]));
        }
        moment.assert_figure("€ of goods sent", 30 * occurrences(moment, &[" sends the parcel for "]));
        moment.assert_figure(
            "Attempts",
            occurrences(moment, &[" starts on order "]) + occurrences(moment, &[" retries order "]),
        );
        moment.assert_figure("Changes released", occurrences(moment, &[" finishes order "]));
        for (name, row) in [
            ("Orders paid", "paid"),
            ("Seats free", "seats"),
            ("Bookings for one room and hour", "bookings"),
            ("€ in the database", "price"),
            ("€ in the cache", "cached"),
        ] {
            if let Some(value) = committed(moment, row) {
                moment.assert_figure(name, value);
            }
        }
        let customers = || moment.scenario.clients.iter().filter(|it| it.name != "Ops");
        let ended =
            |how: &str| customers().map(|it| occurrences(moment, &[&format!(" from {} {how}", it.name)])).sum::<i64>();
        for name in ["Accepted", "Orders accepted", "Lamps sold"] {
            moment.assert_figure(name, ended("is accepted"));
        }
        for name in ["Failed", "Orders failed"] {
            moment.assert_figure(name, ended("fails") + ended("may or may not"));
        }
        check_map(moment);
    });
}

fn check_map(moment: &Moment<'_>) {
    let Some(SceneView::Services(view)) = moment.run.scene(SceneKind::Map) else { return };
    for store in view.queues.iter().map(|queue| queue.store) {
        let messages = || view.queues.iter().filter(|queue| queue.store == store).flat_map(|queue| &queue.messages);
        let own = || {
            moment.events.iter().rev().filter(|it| it.process == Some(store)).take_while(|it| !is_action(it, "empt"))
        };
        let [stored, sent] =
            [" stores order ", " as sent"].map(|words| count(own().filter(|it| it.text.contains(words))));
        assert_eq!(count(messages().filter(|it| it.removed_at.is_none())), stored - sent, "{}", moment.place);
    }
    if view.layout != MapLayout::Fan {
        return;
    }
    let mut blamed = 0;
    for instance in &view.instances {
        let failed: i64 = instance.outages.iter().map(|outage| i64::from(outage.impact.failed)).sum();
        let calls =
            occurrences(moment, &[&format!(" sends {} ", moment.scenario.nodes[instance.id.index()]), " for order "]);
        assert!(failed <= calls, "a service fails only orders that called it: {}", moment.place);
        blamed += failed;
    }
    assert!(blamed <= count(view.orders.iter().filter(|it| it.succeeded == Some(false))), "{}", moment.place);
}
