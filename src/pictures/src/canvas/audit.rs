//! Checks each canvas as its labels are placed, so that a test can draw any picture and then ask what was wrong with it.

use core::cell::RefCell;

use super::{Canvas, PlacedLabel, Priority, Rect};

/// The parts of a canvas that only the audit needs.
#[derive(Default)]
pub(super) struct Contents {
    /// The words of each text, in the order of their bounds.
    pub(super) texts: Vec<String>,
    pub(super) processes: Vec<Rect>,
}

impl Contents {
    pub(super) fn extend(&mut self, other: &Self) {
        self.texts.extend_from_slice(&other.texts);
        self.processes.extend_from_slice(&other.processes);
    }
}

thread_local! {
    static FAULTS: RefCell<Option<Vec<String>>> = const { RefCell::new(None) };
}

/// Draws something, and returns it with the faults of its layout.
pub fn audit<T>(draw: impl FnOnce() -> T) -> (T, Vec<String>) {
    FAULTS.set(Some(Vec::new()));
    (draw(), FAULTS.take().unwrap_or_default())
}

pub(super) fn record(canvas: &Canvas, placed: &[Option<PlacedLabel>]) {
    FAULTS.with_borrow_mut(|faults| {
        if let Some(faults) = faults {
            check_words(canvas, placed, faults);
            check_processes(canvas, faults);
        }
    });
}

fn check_words(canvas: &Canvas, placed: &[Option<PlacedLabel>], faults: &mut Vec<String>) {
    let mut words: Vec<_> = canvas.contents.texts.iter().cloned().zip(canvas.obstacles.texts.iter().copied()).collect();
    for (label, placed) in canvas.labels.iter().zip(placed) {
        match (placed, label.wordings.last()) {
            (Some(placed), _) => words.push((label.wordings[placed.wording].plain_text(), placed.bounds)),
            (None, Some(shortest)) if label.priority == Priority::Required => {
                faults.push(format!("“{}” is required, and has no room", shortest.plain_text()));
            }
            (None, _) => {}
        }
    }
    for (nth, (text, bounds)) in words.iter().enumerate() {
        // Letters don't quite fill their bounds.
        let letters = bounds.inflate(-0.5, -1.0);
        if !canvas.bounds().contains(&letters) {
            faults.push(format!("“{text}” leaves the picture"));
        }
        if canvas.obstacles.marks.iter().any(|mark| mark.overlaps(&letters) && !mark.contains(&letters)) {
            faults.push(format!("“{text}” lies across the edge of a mark"));
        }
        for (other, _) in words[nth + 1..].iter().filter(|(_, other)| other.overlaps(bounds)) {
            faults.push(format!("“{text}” lies on “{other}”"));
        }
    }
}

fn check_processes(canvas: &Canvas, faults: &mut Vec<String>) {
    // The bounds of round marks can overlap at their corners.
    let inner = |bounds: &Rect| {
        let inset = 0.15 * bounds.width().min(bounds.height());
        bounds.inflate(-inset, -inset)
    };
    let all: Vec<Rect> = canvas.contents.processes.iter().map(inner).collect();
    if all.iter().enumerate().any(|(nth, one)| all[nth + 1..].iter().any(|other| one.overlaps(other))) {
        faults.push("two processes overlap".to_owned());
    }
    if !canvas.contents.processes.iter().all(|one| canvas.bounds().inflate(1.0, 1.0).contains(one)) {
        faults.push("a process leaves the picture".to_owned());
    }
}
