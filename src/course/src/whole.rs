//! The rules of good teaching. They are warnings, so that a new rule never refuses a course that was read before.
//! Only our own course has to keep them (`cutset claims --strict`).

use std::collections::BTreeSet;

use crate::course::{Block, Course, Lesson, Origin, Page};
use crate::problem::Problem;

/// The fewest labs of a lesson.
const LABS: usize = 3;
/// The fewest questions before a lab.
const PREDICTS: usize = 2;
/// How many questions bring earlier lessons back.
const RECALLS: usize = 3;
/// How many words of prose a lesson has: the fewest and the most.
const WORDS: (usize, usize) = (1_200, 2_500);

/// What the course's own lessons lack, ordered by file and line.
pub fn missing(course: &Course) -> Vec<Problem> {
    let is_own = |lesson: &&Lesson| lesson.page.origin != Origin::Stock;
    let mut found: Vec<Problem> = course
        .lessons()
        .filter(is_own)
        .flat_map(|one| [lesson(one), minutes(one), unwritten(course, one)].concat())
        .collect();
    let marked: BTreeSet<(&str, &str)> =
        course.lessons().flat_map(|lesson| lesson.page.terms.iter().map(move |term| (&*lesson.id, &**term))).collect();
    for term in &course.glossary {
        if let Some(lesson) = course.lesson(&term.lesson).filter(is_own)
            && !marked.contains(&(&*lesson.id, &*term.id))
        {
            let what = format!("the glossary says that this lesson introduces `{}`", term.term);
            found.push(problem(&lesson.page, 1, &what, &format!("mark it: [{}](term:{})", term.term, term.id)));
        }
    }
    found.extend(course.warnings.iter().cloned());
    found.sort();
    found
}

fn problem(page: &Page, line: usize, what: &str, help: &str) -> Problem {
    Problem { file: page.file.clone(), line, what: what.to_owned(), help: help.to_owned() }
}

fn lesson(lesson: &Lesson) -> Vec<Problem> {
    let (meta, page) = (&lesson.meta, &lesson.page);
    let mut found = Vec::new();
    let mut lacks = |line: usize, what: &str, help: &str| found.push(problem(page, line, what, help));
    let labs = page.labs().count();
    let challenges = page.labs().filter(|block| block.lab.challenge.is_some()).count();
    for (there, what, help) in [
        (!meta.goals.is_empty(), "the lesson has no goals", "add `goals`"),
        (!meta.takeaways.is_empty(), "there is nothing to take away", "add `takeaways`"),
        (!meta.sources.is_empty(), "the lesson has no sources", "add [[sources]]"),
        (meta.misconception.is_some(), "no misconception is met", "add `misconception`"),
        (meta.incident.is_some(), "no incident is told", "add [incident] and a section for it"),
        (page.real_systems > 0, "no real system is named", "add a `real` block"),
        (challenges > 0, "the lesson has no challenge", "add a [challenge] to a lab"),
        (labs >= LABS, &*format!("too few labs: {labs}"), "aim for three"),
        (
            page.recalls.len() >= RECALLS,
            &*format!("too few questions about earlier lessons: {}", page.recalls.len()),
            "write three `recall` blocks",
        ),
        (
            page.predicts().count() >= PREDICTS,
            &*format!("too few questions before a lab: {}", page.predicts().count()),
            "write two `predict` blocks at least",
        ),
        (page.notes().next().is_some(), "the lesson has no speaker notes", "add `notes` blocks"),
        (
            (WORDS.0..=WORDS.1).contains(&page.words),
            &*format!("words of prose: {}", page.words),
            "write 1,200 to 2,500",
        ),
    ] {
        if !there {
            lacks(1, what, help);
        }
    }
    for block in page.labs() {
        let id = &block.lab.id;
        if block.leaves_out.is_empty() {
            lacks(block.line, &format!("lab `{id}` does not say what its model leaves out"), "add `leaves_out`");
        }
        if block.point.is_empty() {
            lacks(block.line, &format!("lab `{id}` has no point"), "say its one idea in `point`");
        } else if block.point.trim_end_matches('.').contains(". ") {
            lacks(
                block.line,
                &format!("lab `{id}` has more than one point"),
                "say it in one sentence, or make two labs",
            );
        }
    }
    let judged = |id: &str| {
        page.boards().any(|block| block.board.id == id && !(block.holds.is_empty() && block.fails.is_empty()))
    };
    let is_backed = |predict: &&crate::course::Predict| match &predict.attack {
        Some(attack) => attack.expected.is_some(),
        None => !predict.claims.is_empty() || judged(&predict.plate),
    };
    for predict in page.predicts().filter(|predict| !is_backed(predict)) {
        let what = format!("nothing shows that the answer to `{}` is right", predict.id);
        let help = match predict.at {
            Some(_) => "add a [[claim]] to it, which its lab has to keep",
            None if predict.attack.is_some() => "end its `attack` with `survives` or `breaks within 10`",
            None => "let its history say what it satisfies: `holds`, `fails`",
        };
        lacks(predict.line, &what, help);
    }
    for bare in &page.bare {
        let what = format!("no lab of this page has the number {}, and its paragraph names no source", bare.number);
        lacks(bare.line, &what, "have it computed ({{…}}), link its source, or leave it out");
    }
    if let Some(incident) = &meta.incident {
        let told =
            page.body.iter().any(|block| matches!(block, Block::Html(html) if html.contains("<h2 id=\"incident\">")));
        if !told {
            lacks(1, "no section tells of the incident", "end the heading of its section with {#incident}");
        }
        if !meta.sources.iter().any(|source| source.url == incident.url) {
            lacks(1, "the incident's own account is not among the sources", "add its `url` to [[sources]]");
        }
    }
    found
}

/// Words that a reader of such text takes in a minute.
const WORDS_PER_MINUTE: usize = 150;

/// The longest lesson, in minutes: one sitting.
const LONGEST: u32 = 45;

/// Returns the minutes that these blocks and so many words take a reader who does everything.
fn estimate(blocks: &[Block], words: usize) -> usize {
    let doing = blocks.iter().map(|block| match block {
        Block::Html(_) | Block::Notes(_) => 0,
        Block::Predict(_) => 1,
        Block::Worksheet(_) => 5,
        Block::Board(block) if block.board.aim.is_none() => 3,
        Block::Lab(block) if block.lab.challenge.is_none() => 4,
        Block::Board(_) | Block::Lab(_) => 7,
    });
    words.div_ceil(WORDS_PER_MINUTE) + doing.sum::<usize>()
}

/// Returns the minutes that a page's optional exercises take, if it has any.
pub fn practice_minutes(page: &Page) -> Option<usize> {
    page.practice.map(|start| estimate(&page.body[start.first_block..], page.words - start.words_before))
}

/// Returns the number of blocks and of words before a page's optional exercises.
fn without_practice(page: &Page) -> (usize, usize) {
    page.practice.map_or((page.body.len(), page.words), |it| (it.first_block, it.words_before))
}

/// Returns the minutes that a lesson takes without its optional exercises.
pub(crate) fn lesson_minutes(page: &Page) -> usize {
    let (blocks, words) = without_practice(page);
    estimate(&page.body[..blocks], words) + page.recalls.len()
}

/// Readers and hosts plan by the minutes, so they may be rounded up, and never down.
fn minutes(Lesson { meta, page, .. }: &Lesson) -> Vec<Problem> {
    let mut found = Vec::new();
    let (least, (_, words)) = (lesson_minutes(page), without_practice(page));
    let most = least + least.div_ceil(4);
    if !(least..=most).contains(&(meta.minutes as usize)) {
        let what = format!("its {} minutes are not what {words} words and the labs take", meta.minutes);
        let help = format!("plan {least} to {most}, with `minutes` in its front matter or its speaker notes");
        found.push(problem(page, 1, &what, &help));
    }
    if meta.minutes > LONGEST {
        let what = format!("{} minutes don't fit one sitting", meta.minutes);
        found.push(problem(page, 1, &what, &format!("cut the lesson to {LONGEST}, or split it")));
    }
    let told: u32 = page.notes().map(|notes| notes.minutes).sum();
    if told > 0 && told != meta.minutes {
        let what = format!("the speaker notes take {told} minutes, the lesson {}", meta.minutes);
        found.push(problem(page, 1, &what, "let them add up to the lesson's"));
    }
    found
}

/// A reader can't have read what is still to come.
fn unwritten(course: &Course, Lesson { meta, page, .. }: &Lesson) -> Vec<Problem> {
    let recalled = page.recalls.iter().map(|recall| (recall.line, &recall.from));
    let named = recalled.chain(meta.builds_on.iter().map(|id| (1, id)));
    let lacks = |(line, id)| problem(page, line, &format!("the lesson `{id}` is still to come"), "name a written one");
    named.filter(|(_, id)| course.entry(id).is_some_and(|entry| entry.lesson.is_none())).map(lacks).collect()
}
