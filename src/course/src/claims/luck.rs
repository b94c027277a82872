//! Luck: what pages say of their labs, judged with other seeds than the labs have. What a text states as a rule holds
//! for those, too; what does not says so ([`Claim::by_luck`]).

use core::fmt;
use core::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

use registry::Scenario;

use super::attempt::attempt;
use super::{SOLVED, TAKES_DOING, findings, idly};
use crate::course::{LabBlock, Page};
use labs::Claim;

/// The seeds with which the course is judged. Whether something needs to be excused is judged by them, too.
pub const SEEDS: Range<u64> = 0..30;

/// What judging with other seeds came to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Luck {
    /// How many claims, answers and challenge runs were judged, each with every seed.
    pub judged: usize,
    /// How many of them hold by the luck of their lab's seed, as their authors say.
    pub excused: usize,
    /// Those that are not as their authors say.
    pub failed: Vec<Unlucky>,
}

/// Something that holds by luck and does not say so, or says so and holds all the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unlucky {
    /// The lesson's file.
    pub file: String,
    /// The claim's line in it, or its lab's, from 1.
    pub line: usize,
    /// The lab's id.
    pub lab: String,
    /// What is claimed.
    pub claimed: String,
    /// With how many seeds it was judged.
    pub seeds: usize,
    /// The seeds with which it does not hold, in order.
    pub without: Vec<u64>,
    /// What was found with the first of them; empty if there is none.
    pub found: String,
}

/// `lesson.md:42: lab crowd: claimed at 9000 ms: …; holds with 21 of 30 seeds, and with seed 4 found: …`.
impl fmt::Display for Unlucky {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { file, line, lab, claimed, seeds, without, found } = self;
        write!(f, "{file}:{line}: lab {lab}: claimed {claimed}; holds with ")?;
        match without.first() {
            Some(first) => {
                write!(f, "{} of {seeds} seeds, and with seed {first} found: {found}", seeds - without.len())
            }
            None => write!(f, "all {seeds} seeds: leave out `by_luck`"),
        }
    }
}

/// A lab with all that its page says of it.
struct Subject<'c> {
    file: &'c str,
    block: &'c LabBlock,
    /// Its own, and those that make answers right.
    claims: Vec<&'c Claim>,
}

/// Judges with each of these seeds what pages claim of their labs, and whether challenges can be solved.
pub fn replay_with_seeds<'c>(pages: impl IntoIterator<Item = &'c Page>, seeds: &Range<u64>) -> Luck {
    let subjects: Vec<Subject<'_>> = pages.into_iter().flat_map(subjects).collect();
    let tries: Vec<(usize, u64)> = (0..subjects.len()).flat_map(|nth| seeds.clone().map(move |s| (nth, s))).collect();
    let next = AtomicUsize::new(0);
    let mut judged: Vec<(usize, u64, Vec<Option<String>>)> = thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            let (sender, next, tries, subjects) = (sender.clone(), &next, &tries, &subjects);
            scope.spawn(move || {
                while let Some(&(nth, seed)) = tries.get(next.fetch_add(1, Ordering::Relaxed)) {
                    if sender.send((nth, seed, subjects[nth].judge(seed))).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        receiver.into_iter().collect()
    });
    judged.sort_by_key(|(nth, seed, _)| (*nth, *seed));
    let mut luck = Luck::default();
    for (nth, subject) in subjects.iter().enumerate() {
        let of_it: Vec<_> =
            judged.iter().filter(|(of, ..)| *of == nth).map(|(_, seed, found)| (*seed, found)).collect();
        luck.sum_up(subject, &of_it, seeds);
    }
    luck
}

fn subjects(page: &Page) -> impl Iterator<Item = Subject<'_>> {
    page.labs().map(|block| {
        let answers =
            page.predicts().filter(|predict| predict.plate == block.lab.id).flat_map(|predict| &predict.claims);
        Subject { file: &page.file, block, claims: block.claims.iter().chain(answers).collect() }
    })
}

impl Subject<'_> {
    /// What is said, with its line, and whether it is excused.
    fn said(&self) -> Vec<(usize, String, bool)> {
        let claims = self.claims.iter().map(|claim| (claim.line, claim.to_string(), claim.by_luck));
        let challenge = self.block.lab.challenge.iter().flat_map(|_| [SOLVED, TAKES_DOING]);
        claims.chain(challenge.map(|what| (self.block.line, what.to_owned(), self.block.by_luck))).collect()
    }

    /// What speaks against each thing that is said, with this seed; `None` if it holds.
    fn judge(&self, seed: u64) -> Vec<Option<String>> {
        let lab = &self.block.lab;
        let scenario = Scenario { seed, ..lab.scenario.clone() };
        let mut found: Vec<Option<String>> = match findings(&scenario, self.claims.iter().copied()) {
            Ok(findings) => findings.into_iter().map(|found| (!found.holds).then_some(found.found)).collect(),
            Err(invalid) => vec![Some(invalid); self.claims.len()],
        };
        if let Some(challenge) = &lab.challenge {
            found.push(attempt(&challenge.solved(&scenario), challenge).err().map(|missed| missed.why));
            found.push(idly(&scenario, challenge));
        }
        found
    }
}

impl Luck {
    /// Adds what was found of a lab with each seed.
    fn sum_up(&mut self, subject: &Subject<'_>, found: &[(u64, &Vec<Option<String>>)], seeds: &Range<u64>) {
        let said = subject.said();
        let against = |nth: usize| found.iter().filter_map(move |(seed, found)| Some((*seed, found[nth].as_ref()?)));
        let fails = |nth: usize| against(nth).next().is_some();
        // Both runs of a challenge are excused by one key.
        let challenge = subject.claims.len()..said.len();
        let challenge_fails = challenge.clone().any(fails);
        // Fewer seeds, or others, may all be lucky.
        let sure = SEEDS.into_iter().all(|seed| seeds.contains(&seed));
        for (nth, (line, claimed, excused)) in said.into_iter().enumerate() {
            self.judged += 1;
            self.excused += usize::from(excused);
            let needed = fails(nth) || challenge_fails && challenge.contains(&nth);
            let is_as_it_says = if excused { needed || !sure } else { !fails(nth) };
            if is_as_it_says {
                continue;
            }
            self.failed.push(Unlucky {
                file: subject.file.to_owned(),
                line,
                lab: subject.block.lab.id.clone(),
                claimed,
                seeds: found.len(),
                without: against(nth).map(|(seed, _)| seed).collect(),
                found: against(nth).next().map_or_else(String::new, |(_, found)| found.clone()),
            });
        }
    }
}
