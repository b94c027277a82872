use crate::canvas::{Plot, Rect, Scale, point};

#[test]
fn ticks_are_round_and_far_enough_apart() {
    let scale = Scale::new((130.0, 730.0), 0.0, 300.0);
    assert_eq!([20.0, 50.0, 51.0].map(|gap| scale.tick_step(gap)), [50, 100, 200]);
    assert_eq!(Vec::from_iter(scale.ticks(200)), [200, 400, 600]);
}

#[test]
fn an_empty_range_has_a_position() {
    assert_eq!([0.0, 6e7].map(|value| Scale::new((value, value), 10.0, 90.0).at(value)), [10.0; 2]);
}

#[test]
fn paths_stay_within_the_plot() {
    let plot = Plot::new(Rect::between(point(0.0, 0.0), point(100.0, 50.0)), 10.0, 5.0);
    let values = [(0.0, 1.0), (2.0, 1.0), (4.0, 9.0)];
    assert_eq!(plot.line_path(&values), "M0 40L20 40L40 0");
    assert_eq!(plot.step_area_path(&[], &values, 6.0), "M0 40H40V0H60V50H0Z");
    assert_eq!(plot.step_area_path(&[], &[], 6.0), "");
}
