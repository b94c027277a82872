//! The numbers that a lab's story is about: its ledger, its stock, its tallies and its protocol's figures.

use labs::Stake;
use model::view::{Figure, Unit};
use model::words::{Sentence, Vocabulary, say};
use pictures::stakes::{amounts_total, unnoticed_oversold_count};
use registry::Run;

/// A number that the reader can see in the lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoryFigure {
    /// Its name identifies it in another run, where it may have other words.
    pub(crate) figure: Figure,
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
    Other,
}

/// Returns the figures at a run's cursor.
pub(crate) fn story_figures(run: &Run, stake: &Stake) -> Vec<StoryFigure> {
    let mut figures = Vec::new();
    let mut add = |figure, kind| figures.push(StoryFigure { figure, kind });
    // A label is formatted like a caption.
    let labelled = |label: &str, value| Figure::of_lab(&label.replace('*', ""), value);
    if stake.ledger.is_some() || stake.inventory.is_some() || !stake.tallies.is_empty() {
        let impact = run.business_impact(&stake.impact_query());
        if let Some(ledger) = &stake.ledger {
            let kind = if ledger.compares_counts { FigureKind::Other } else { FigureKind::Amount };
            add(labelled(&ledger.recorded_heading, amounts_total(ledger, &impact.ledger.recorded_by_servers)), kind);
        }
        for (tally, counts) in stake.tallies.iter().zip(&impact.outcome_counts) {
            add(labelled(&tally.accepted_label, counts.succeeded.into()), FigureKind::Tally);
        }
        if stake.inventory.is_some() {
            let n = impact.items_sold;
            let sold = Figure::new("Sold in all", n.into(), Unit::Count, say!("sold in all"));
            add(sold.stated_as(say!(items_sold, "{n} {n|has|have} been sold in all")), FigureKind::Other);
        }
    }
    for figure in run.summary().figures {
        let kind = if figure.indicates_error { FigureKind::Harm } else { FigureKind::Other };
        add(figure, kind);
    }
    figures
}

/// Says that more items have been sold than there were, if that is so.
pub(crate) fn describe_overselling(run: &Run, stake: &Stake) -> Option<Sentence> {
    let impact = stake.inventory.as_ref().map(|_| run.business_impact(&stake.impact_query()))?;
    let noticed = impact.stock_per_partition.iter().map(|side| side.oversold).max().filter(|excess| *excess > 0);
    let n = unnoticed_oversold_count(&impact).or(noticed)?;
    Some(say!("{n} {n|[item] has|[items] have} been sold that never existed."))
}

impl StoryFigure {
    pub(crate) fn name(&self) -> &str {
        &self.figure.name
    }

    pub(crate) const fn value(&self) -> i64 {
        self.figure.value
    }

    /// Returns it as the lab shows it: `8 orders processed`.
    pub(crate) fn phrase(&self, vocabulary: &Vocabulary) -> Sentence {
        let Self { figure, kind } = self;
        let value = figure.unit.value(figure.value);
        match figure.words_after(figure.value, vocabulary) {
            _ if *kind == FigureKind::Amount => say!("{words} {value}", words = figure.plural()),
            Some(words) => say!("{value} {words}"),
            None => say!("{words}: {value}", words = figure.plural()),
        }
    }

    /// Whether its [phrase](Self::phrase) has the words before the number.
    pub(crate) fn begins_with_words(&self, vocabulary: &Vocabulary) -> bool {
        self.kind == FigureKind::Amount || self.figure.words_after(self.figure.value, vocabulary).is_none()
    }
}
