//! Finds the place for a menu: beside its target, inside the window, and over as little else as possible.

use pictures::canvas::Rect;

/// The distance between a menu and its target, in px.
pub(crate) const GAP: f32 = 8.0;

/// Places a menu of this size. If it fits on no side of its target, it gets less height, and has to scroll.
pub(crate) fn place_menu((width, height): (f32, f32), target: Rect, window: Rect, keep_clear: &[Rect]) -> Rect {
    let at = |left: f32, top: f32, height: f32| {
        let height = height.min(window.height());
        let left = left.min(window.right - width).max(window.left);
        Rect::new(left, top.min(window.bottom - height).max(window.top), width, height)
    };
    let (above, below) = (target.top - GAP, target.bottom + GAP);
    let mut best = if window.bottom - below > above - window.top {
        at(target.left, below, window.bottom - below)
    } else {
        at(target.left, window.top, above - window.top)
    };
    let mut least_covered = f32::MAX;
    // Centred on the target, or flush with one of its edges.
    for share in [0.5, 0.0, 1.0] {
        let (left, top) =
            (target.left + (target.width() - width) * share, target.top + (target.height() - height) * share);
        for (left, top) in
            [(target.right + GAP, top), (target.left - GAP - width, top), (left, below), (left, above - height)]
        {
            let place = at(left, top, height);
            let covered: f32 = keep_clear.iter().map(|area| place.shared_area(*area)).sum();
            if place.distance(target) >= 0.0 && covered < least_covered {
                (best, least_covered) = (place, covered);
            }
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_menu_is_beside_its_target_and_inside_the_window() {
        let window = Rect::new(8.0, 60.0, 374.0, 596.0);
        for (x, y) in (0..9_u16).flat_map(|x| (0..14_u16).map(move |y| (x * 40, 60 + y * 40))) {
            for size in [(220.0, 130.0), (374.0, 200.0), (370.0, 900.0)] {
                let target = Rect::new(x.into(), y.into(), 60.0, 60.0);
                let menu = place_menu(size, target, window, &[]);
                assert!((0.0..=GAP).contains(&menu.distance(target)), "{menu:?} for {target:?}");
                assert!(menu.shared_area(window) >= menu.shared_area(menu), "{menu:?} leaves the window");
            }
        }
    }

    #[test]
    fn a_menu_takes_the_free_side() {
        let (window, target) = (Rect::new(0.0, 0.0, 900.0, 700.0), Rect::new(400.0, 300.0, 50.0, 50.0));
        let taken = [Rect::new(460.0, 0.0, 400.0, 700.0), Rect::new(0.0, 360.0, 900.0, 60.0)];
        let menu = place_menu((220.0, 130.0), target, window, &taken);
        assert!(taken.iter().all(|area| menu.distance(*area) >= 0.0), "{menu:?}");
    }
}
