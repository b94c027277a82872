//! Finds the place for a menu: beside its target, inside the window, and over as little else as possible.

/// The distance between a menu and its target, in px.
pub(crate) const GAP: f64 = 8.0;

/// A rectangle in the window, in px.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Area {
    pub(crate) left: f64,
    pub(crate) top: f64,
    pub(crate) right: f64,
    pub(crate) bottom: f64,
}

impl Area {
    pub(crate) fn new(left: f64, top: f64, width: f64, height: f64) -> Self {
        Self { left, top, right: left + width, bottom: top + height }
    }

    pub(crate) fn size(self) -> (f64, f64) {
        (self.right - self.left, self.bottom - self.top)
    }

    /// Returns the width of the gap to another area, which is negative if they overlap.
    pub(crate) fn distance(self, to: Self) -> f64 {
        (to.left - self.right).max(self.left - to.right).max(to.top - self.bottom).max(self.top - to.bottom)
    }

    fn overlap(self, other: Self) -> f64 {
        (self.right.min(other.right) - self.left.max(other.left)).max(0.0)
            * (self.bottom.min(other.bottom) - self.top.max(other.top)).max(0.0)
    }
}

/// Places a menu of this size. If it fits on no side of its target, it gets less height, and has to scroll.
pub(crate) fn place_menu((width, height): (f64, f64), target: Area, window: Area, keep_clear: &[Area]) -> Area {
    let at = |left: f64, top: f64, height: f64| {
        let height = height.min(window.size().1);
        let left = left.min(window.right - width).max(window.left);
        Area::new(left, top.min(window.bottom - height).max(window.top), width, height)
    };
    let (above, below) = (target.top - GAP, target.bottom + GAP);
    let mut best = if window.bottom - below > above - window.top {
        at(target.left, below, window.bottom - below)
    } else {
        at(target.left, window.top, above - window.top)
    };
    let mut least_covered = f64::MAX;
    // Centred on the target, or flush with one of its edges.
    for share in [0.5, 0.0, 1.0] {
        let (left, top) =
            (target.left + (target.size().0 - width) * share, target.top + (target.size().1 - height) * share);
        for (left, top) in
            [(target.right + GAP, top), (target.left - GAP - width, top), (left, below), (left, above - height)]
        {
            let place = at(left, top, height);
            let covered: f64 = keep_clear.iter().map(|area| place.overlap(*area)).sum();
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
        let window = Area::new(8.0, 60.0, 374.0, 596.0);
        for (x, y) in (0..9).flat_map(|x| (0..14).map(move |y| (x * 40, 60 + y * 40))) {
            for size in [(220.0, 130.0), (374.0, 200.0), (370.0, 900.0)] {
                let target = Area::new(x.into(), y.into(), 60.0, 60.0);
                let menu = place_menu(size, target, window, &[]);
                assert!((0.0..=GAP).contains(&menu.distance(target)), "{menu:?} for {target:?}");
                assert!(menu.overlap(window) >= menu.overlap(menu), "{menu:?} leaves the window");
            }
        }
    }

    #[test]
    fn a_menu_takes_the_free_side() {
        let (window, target) = (Area::new(0.0, 0.0, 900.0, 700.0), Area::new(400.0, 300.0, 50.0, 50.0));
        let taken = [Area::new(460.0, 0.0, 400.0, 700.0), Area::new(0.0, 360.0, 900.0, 60.0)];
        let menu = place_menu((220.0, 130.0), target, window, &taken);
        assert!(taken.iter().all(|area| menu.distance(*area) >= 0.0), "{menu:?}");
    }
}
