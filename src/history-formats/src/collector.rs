//! Passes each parsed event to the recorder for single operations, or to the one for transactions.

use check::history::Recorder;
use check::transactions;

use crate::ReadError;
use crate::event::{is_transaction, parse_event};
use crate::fields::Fields;
use crate::pairs::{PairMode, PairRecorder};
use crate::sessions::Sessions;
use crate::transactions::event::parse_transaction_event;
use crate::workload::describe_unsupported;

/// The number of events after an invalid one that are searched for signs of an unsupported workload.
const LOOKAHEAD_EVENTS: u32 = 1_000;

/// The recorded events of a file. Its first client event decides the variant.
pub enum RecordedEvents {
    /// Single operations, with notes on the assumptions made while reading them.
    Operations(Recorder, Vec<String>),
    Transactions(transactions::Recorder),
}

pub(crate) struct Collector {
    operations: PairRecorder,
    sessions: Sessions,
    /// Used instead of `operations` and `sessions` if the first event is a transaction.
    transactions: Option<transactions::Recorder>,
    event_count: u32,
    is_exact: bool,
    /// The first error, and the number of events still to examine before it is reported.
    deferred_error: Option<(ReadError, u32)>,
}

impl Collector {
    pub(crate) fn new(pairs: Option<PairMode>, is_exact: bool) -> Self {
        Self {
            operations: PairRecorder::new(pairs),
            sessions: Sessions::default(),
            transactions: None,
            event_count: 0,
            is_exact,
            deferred_error: None,
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.event_count == 0
    }

    /// Returns the error that [`Self::push`] is still holding back, if any.
    pub(crate) fn take_deferred_error(&mut self) -> Option<ReadError> {
        self.deferred_error.take().map(|(error, _)| error)
    }

    /// Records a client event. Returns `false` for anything else.
    ///
    /// An unsupported workload often shows up first as a read with a strange value. So an error is held back for a
    /// while, in case a later event identifies the workload and allows a more helpful message.
    pub(crate) fn push(&mut self, line: u32, fields: &Fields<'_>) -> Result<bool, ReadError> {
        let (error, events_left) = match self.deferred_error.take() {
            Some(deferred_error) => deferred_error,
            None => match self.record(line, fields) {
                Ok(is_event) => return Ok(is_event),
                Err(error) => (error, LOOKAHEAD_EVENTS),
            },
        };
        match describe_unsupported(fields) {
            Some(message) => Err(ReadError(format!("line {line}: {message}"))),
            None if events_left == 0 => Err(error),
            None => {
                self.deferred_error = Some((error, events_left - 1));
                Ok(true)
            }
        }
    }

    fn record(&mut self, line: u32, fields: &Fields<'_>) -> Result<bool, ReadError> {
        let with_line = |message| ReadError(format!("line {line}: {message}"));
        if self.event_count == 0 {
            self.transactions = is_transaction(fields).then(|| transactions::Recorder::new(self.is_exact));
        }
        if let Some(recorder) = &mut self.transactions {
            let event = parse_transaction_event(fields, |client| recorder.is_open(client));
            let Some(event) = event.map_err(with_line)? else { return Ok(false) };
            recorder.record(line, event).map_err(|error| ReadError(error.to_string()))?;
        } else {
            let event =
                parse_event(fields, |client| self.operations.open_function(&self.sessions.process_name(client)));
            let Some(mut event) = event.map_err(with_line)? else { return Ok(false) };
            self.sessions.assign(&mut event);
            self.operations.record(line, event)?;
        }
        self.event_count = self.event_count.saturating_add(1);
        Ok(true)
    }

    pub(crate) fn finish(self) -> RecordedEvents {
        if let Some(recorder) = self.transactions {
            return RecordedEvents::Transactions(recorder);
        }
        let (recorder, pairs_note) = self.operations.finish();
        RecordedEvents::Operations(
            recorder,
            pairs_note.map(str::to_owned).into_iter().chain(self.sessions.note()).collect(),
        )
    }
}
