//! Finds the events that predicates refer to by quoting their descriptions.

use model::view::EventView;
use model::words::has_words;
use registry::Run;
use sim::Time;

/// The events of one branch that match a quote. Describing an event is slow, so each is read only once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct QuotedEvents {
    events: Vec<EventView>,
    read_until: Time,
}

impl QuotedEvents {
    /// Catches up with the run's cursor, forwards or backwards. The quotes have to be the same each time.
    pub(super) fn update(&mut self, run: &Run, quotes: &[Vec<String>]) {
        if quotes.is_empty() {
            return;
        }
        // The last moment is read again, because the reader may have added an action at that time.
        let from = self.read_until.min(run.cursor_time());
        let until = run.cursor_time();
        self.events.retain(|event| event.at < from);
        let is_quoted = |event: &EventView| quotes.iter().any(|quote| matches(event, quote));
        self.events.extend(run.events(from, until).into_iter().filter(is_quoted));
        self.read_until = until;
    }

    /// Returns the events that match one of the quotes passed to [`Self::update`], in order.
    pub(super) fn matching(&self, quote: &[String]) -> impl Iterator<Item = &EventView> {
        self.events.iter().filter(|event| matches(event, quote))
    }
}

fn matches(event: &EventView, quote: &[String]) -> bool {
    quote.iter().all(|words| has_words(&event.text, words))
}
