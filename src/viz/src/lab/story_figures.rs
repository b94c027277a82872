//! The numbers that a lab's story is about: its ledger, its stock, its tallies and its protocol's figures.

use labs::Stake;
use model::view::{Figure, Unit};
use model::words::with_commas;
use pictures::figures::inflect_name_after_number;
use pictures::stakes::amounts_total;
use registry::Run;

/// A number that the reader can see in the lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoryFigure {
    /// Identifies it in another run, where it may have another label.
    pub(crate) name: String,
    /// The words beside it, which may begin with the sign of its unit.
    pub(crate) label: String,
    pub(crate) value: i64,
    pub(crate) kind: FigureKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FigureKind {
    /// An amount that follows its label: `Her card was charged 60`.
    Amount,
    /// A number that shows that something has gone wrong.
    Harm,
    /// A count of requests that succeeded.
    Tally,
    /// A rate that varies by chance.
    Noisy,
    Other,
}

/// Returns the figures at a run's cursor.
pub(crate) fn story_figures(run: &Run, stake: &Stake) -> Vec<StoryFigure> {
    let mut figures = Vec::new();
    let mut add = |label: &str, value, kind| figures.push(StoryFigure::new(label, label, value, kind));
    if stake.ledger.is_some() || stake.inventory.is_some() || !stake.tallies.is_empty() {
        let impact = run.business_impact(&stake.impact_query());
        if let Some(ledger) = &stake.ledger {
            let kind = if ledger.compares_counts { FigureKind::Other } else { FigureKind::Amount };
            add(&ledger.recorded_heading, amounts_total(ledger, &impact.ledger.recorded_by_servers), kind);
        }
        for (tally, counts) in stake.tallies.iter().zip(&impact.outcome_counts) {
            add(&tally.accepted_label, counts.succeeded.into(), FigureKind::Tally);
        }
        if stake.inventory.is_some() {
            add("Sold in all", impact.items_sold.into(), FigureKind::Other);
        }
    }
    for figure in run.summary().figures {
        let kind = match figure {
            Figure { indicates_error: true, .. } => FigureKind::Harm,
            Figure { is_noisy: true, .. } => FigureKind::Noisy,
            _ => FigureKind::Other,
        };
        figures.push(StoryFigure::new(&figure.name, figure.label.unwrap_or(&figure.name), figure.value, kind));
    }
    figures
}

impl StoryFigure {
    fn new(name: &str, label: &str, value: i64, kind: FigureKind) -> Self {
        Self { name: name.replace('*', ""), label: label.replace('*', ""), value, kind }
    }

    /// Formats a value in the figure's unit: `€12`.
    fn format_value(&self, value: i64) -> String {
        let (prefix, suffix) = Unit::split(&self.label).0.affixes();
        [if value < 0 { "−" } else { "" }, prefix, &with_commas(value.unsigned_abs()), suffix].concat()
    }

    /// Returns it as the lab shows it, beside another value if there is one: `8 instead of 18 orders processed`.
    pub(crate) fn phrase(&self, other: Option<i64>) -> String {
        let (mut values, words) = (self.format_value(self.value), Unit::split(&self.label).1);
        values.extend(other.map(|other| [" instead of ", &self.format_value(other)].concat()));
        match self.kind {
            FigureKind::Amount => [&inflect_name_after_number(words, 0), " ", &values].concat(),
            _ => [&values, " ", &inflect_name_after_number(words, other.unwrap_or(self.value))].concat(),
        }
    }
}
