//! `cutset claims`: replays everything that the lessons claim of their labs, and says what a lesson lacks; or whether what
//! they claim holds with other seeds, too.

use std::path::{Path, PathBuf};

use course::claims::Luck;
use course::problem::suggest;
use course::{Course, claims};
use course::{Origin, Page};

use crate::problem::Problem;
use crate::seeds::Seeds;
use crate::{out, stock};

/// Which course, and with which luck.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The folder of the course [default: this folder if it holds one, else content]
    #[arg(value_name = "DIR")]
    content: Option<PathBuf>,
    /// Judge claims, answers and challenges with each of these seeds in place of the labs' own, such as 0..30
    #[arg(long)]
    seeds: Option<Seeds>,
    /// Only this lesson: its id
    #[arg(long)]
    lesson: Option<String>,
    /// List where lessons depart from the rules of the stock course, such as a lesson without a challenge
    #[arg(long)]
    advice: bool,
    /// Fail if a lesson departs from those rules
    #[arg(long)]
    strict: bool,
}

/// Replays all claims and prints those that are false, then any warnings, then the count.
pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let default = Path::new(if stock::is_course(Path::new(".")) { "." } else { "content" });
    let course = stock::read_course(options.content.as_deref().unwrap_or(default))?;
    let pages = pages(&course, options.lesson.as_deref())?;
    if let Some(seeds) = options.seeds {
        return with_luck(&claims::replay_with_seeds(pages, &seeds.into()));
    }
    let mut report = claims::replay_pages(pages.iter().copied());
    let own_repairs = course.repairs.iter().filter(|repair| !repair.file.starts_with("(stock)"));
    report.add(claims::replay_repairs(own_repairs.filter(|_| options.lesson.is_none())));
    for failure in &report.failed {
        out::line(failure);
    }
    let summary = format!("{} claims replayed, {} false", report.replayed, report.failed.len());
    let mut missing = course::whole::missing(&course);
    if options.lesson.is_some() {
        missing.retain(|problem| pages.iter().any(|page| page.file == problem.file));
    }
    if options.strict && !missing.is_empty() && report.failed.is_empty() {
        out::line(summary);
        return Err(Problem::of_course(&missing));
    }
    let (warnings, advice): (Vec<_>, Vec<_>) = missing.iter().partition(|found| course.warnings.contains(found));
    warnings.iter().for_each(|warning| out::complain(format_args!("warning: {warning}")));
    if options.advice {
        advice.iter().for_each(|advice| out::line(format_args!("advice: {advice}")));
    } else if !advice.is_empty() {
        out::line(format_args!("Optional tips on teaching: {}. --advice lists them", advice.len()));
    }
    out::line(summary);
    if report.failed.is_empty() {
        Ok(())
    } else {
        Err(Problem("to see what happens in a lab, use `cutset run FILE#LAB`; then change the lab or the claim".into()))
    }
}

/// The course's own pages, or that of one lesson.
fn pages<'c>(course: &'c Course, lesson: Option<&str>) -> Result<Vec<&'c Page>, Problem> {
    let Some(id) = lesson else { return Ok(course.pages().filter(|page| page.origin != Origin::Stock).collect()) };
    let found = course.lesson(id).map(|lesson| vec![&lesson.page]);
    found.ok_or_else(|| {
        let help = suggest(id, course.lessons().map(|lesson| &*lesson.id));
        Problem(format!("no lesson `{id}` is written; {help}"))
    })
}

/// Prints what holds by luck and does not say so, and the other way round.
fn with_luck(luck: &Luck) -> Result<(), Problem> {
    for unlucky in &luck.failed {
        out::line(unlucky);
    }
    out::line(format_args!(
        "Claims tried with each seed: {}. Marked `by_luck`: {}. To fix: {}.",
        luck.judged,
        luck.excused,
        luck.failed.len()
    ));
    if luck.failed.is_empty() {
        Ok(())
    } else {
        Err(Problem("make each of these hold with every seed, or correct its `by_luck`".into()))
    }
}
