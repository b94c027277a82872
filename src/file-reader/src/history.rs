//! A history, read and judged as `cutset check --consistency strongest` does it, within the limits of a page.

use std::fmt::Display;
use std::io::{self, Read};

use check::history::{Level, Limits, ModelKind, Options, Recorder, Verdict};
use check::transactions;
use history_formats::{First, Pairs, Reading, Recorded, first, report};

use crate::shown;
use labs::file_report::FileReport;

/// A fifth of the command's steps, and memory that a phone has to spare.
const LIMITS: Limits = Limits { steps: 10_000_000, bytes: 256 << 20 };
/// The most text that a packed file may hold, in bytes. The page limits the file itself.
const TEXT_MAX: u64 = 64 << 20;

/// The command's options, as the reader has typed them.
#[derive(Clone, Copy, Debug, Default)]
pub struct Given<'a> {
    /// `--initial`, one on each line.
    pub initial: &'a str,
    /// `--model`, or nothing.
    pub model: &'a str,
    /// `--pairs`, or nothing.
    pub pairs: &'a str,
}

/// What a history comes to. How far the work is goes to `tell`.
pub(crate) fn judge(name: &str, bytes: &[u8], given: Given<'_>, tell: &dyn Fn(FileReport)) -> FileReport {
    let file = File { name, tell };
    file.judge(bytes, given).unwrap_or_else(|problem| FileReport::Unreadable { problems: vec![problem] })
}

struct File<'a> {
    name: &'a str,
    tell: &'a dyn Fn(FileReport),
}

impl File<'_> {
    fn judge(&self, bytes: &[u8], given: Given<'_>) -> Result<FileReport, String> {
        let initial = given.initial.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::parse);
        let initial: Vec<First> = initial.collect::<Result<_, _>>().map_err(|why| format!("`--initial`: {why}"))?;
        let kind = ModelKind::ALL.into_iter().find(|kind| kind.word() == given.model);
        let pairs: Option<Pairs> = given.pairs.parse().ok();
        let text = history_formats::text(Counted { bytes, read: 0, tell: self.tell }).map_err(|why| self.wrong(why))?;
        let mut text = text.take(TEXT_MAX + 1);
        let recorded = history_formats::read(&mut text, Reading { pairs, is_exact: false });
        if text.limit() == 0 {
            return Ok(FileReport::TooLong { why: format!("It unpacks to more than {} MiB.", TEXT_MAX >> 20) });
        }
        match recorded.map_err(|why| self.wrong(why))? {
            Recorded::Operations(recorder, assumed) => self.operations(recorder, assumed, &initial, kind),
            Recorded::Transactions(_) if kind.is_some() || pairs.is_some() => {
                Err(self.wrong("has transactions, and `--model` and `--pairs` are for single operations"))
            }
            Recorded::Transactions(recorder) => self.transactions(recorder, &initial),
        }
    }

    fn operations(
        &self,
        recorder: Recorder,
        mut notes: Vec<String>,
        initial: &[First],
        kind: Option<ModelKind>,
    ) -> Result<FileReport, String> {
        let (history, remarks) = first::history(recorder, initial, Reading::default()).map_err(|problem| problem.0)?;
        notes.extend(remarks);
        (self.tell)(FileReport::Judging { size: report::size(&history) });
        let options = Options { kind, limits: LIMITS, threads: 1 };
        let judge = |levels| check::history::judge(&history, levels, options).map_err(|misfit| self.wrong(misfit));
        let mut report = judge(&[Level::Linearizable])?;
        notes.extend(first::hint(&history, &report));
        let mut judged = shown::operations(&history, &report, notes);
        if report.verdict(Level::Linearizable) == Some(&Verdict::Holds) {
            report.verdicts = Level::ALL.map(|level| (level, Verdict::Holds)).into();
        } else {
            // The weaker levels can take much longer.
            (self.tell)(FileReport::Partly(Box::new(judged.clone())));
            report = judge(&Level::ALL)?;
        }
        judged.levels = shown::levels(&history, &report);
        Ok(FileReport::Judged(Box::new(judged)))
    }

    fn transactions(&self, recorder: transactions::Recorder, initial: &[First]) -> Result<FileReport, String> {
        use history_formats::transactions::report::{notes, size};
        let history = first::transactions(recorder, initial).map_err(|problem| problem.0)?;
        (self.tell)(FileReport::Judging { size: size(&history) });
        let report = transactions::judge(&history, transactions::Level::StrictSerializable, LIMITS);
        let notes = notes(&history, &report, !initial.is_empty());
        Ok(FileReport::Judged(Box::new(shown::transactions(&history, &report, notes))))
    }

    fn wrong(&self, what: impl Display) -> String {
        format!("{}: {what}", self.name)
    }
}

/// How many bytes are read between two words about it.
const TOLD_EVERY: usize = 128 << 10;

/// Bytes that say how many of them have been read.
struct Counted<'a> {
    bytes: &'a [u8],
    read: usize,
    tell: &'a dyn Fn(FileReport),
}

impl Read for Counted<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let before = self.read;
        self.read += self.bytes.read(buffer)?;
        if self.read / TOLD_EVERY > before / TOLD_EVERY {
            (self.tell)(FileReport::Reading { bytes: self.read });
        }
        Ok(self.read - before)
    }
}
