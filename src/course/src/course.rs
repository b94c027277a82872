//! The course as it was read: parts, lessons, pages and their blocks.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use check::history::Level;
use check::hunt::Mix;
use registry::Scenario;
use sim::{By, Span, Time};

use crate::problem::Problem;
use crate::read::ReadCache;
use crate::repair::Repair;
use crate::routes::{Route, Symptom};
use crate::stock::Stock;
use labs::attack::{Preset, Target};
use labs::board::Board;
use labs::{Claim, Lab, LessonText, pace};

/// The whole course, checked.
#[derive(Clone, Debug, PartialEq)]
pub struct Course {
    /// Its name.
    pub title: String,
    /// What it promises, in a sentence.
    pub promise: String,
    /// Its parts, in order.
    pub parts: Vec<Part>,
    /// The home page.
    pub home: Home,
    /// The page for hosts of workshops, if there is one.
    pub workshops: Option<Workshops>,
    /// What its words mean, in the order of the alphabet.
    pub glossary: Vec<Term>,
    /// Shorter ways through it.
    pub routes: Vec<Route>,
    /// Its index by symptom.
    pub symptoms: Vec<Symptom>,
    /// Addresses at which lessons stood once.
    pub moved: Vec<Moved>,
    /// The labs that frames of earlier editions play, where those differ from today's. Older editions come first.
    pub frozen: Vec<FrozenLabs>,
    /// Scripts with a bug, for readers to fix.
    pub repairs: Vec<Repair>,
    /// What was noticed in reading that keeps nothing from working. [`crate::whole::missing`] includes it.
    pub warnings: Vec<Problem>,
}

/// An address that is no lesson's any more. Both are relative to the site's root: `agreement/electing-a-leader/`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moved {
    /// The address that links may still have.
    pub from: String,
    /// Where the lesson stands now.
    pub to: String,
}

/// A part: lessons that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The name of its folder and the first step of its lessons' addresses.
    pub id: String,
    /// Its title.
    pub title: String,
    /// One line about it.
    pub blurb: String,
    /// Its lessons in order, written or not.
    pub entries: Vec<Entry>,
}

/// A lesson in the table of contents.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The name of its file, without the ending, and the last step of its address.
    pub id: String,
    /// Its number within the course, from 1.
    pub number: u32,
    /// Its title.
    pub title: String,
    /// One line about it.
    pub blurb: String,
    /// The lesson; `None` while it is to come.
    pub lesson: Option<Lesson>,
}

/// A lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// Its id, unique within the course.
    pub id: String,
    /// Its part's id.
    pub part: String,
    /// What stands in front of its text.
    pub meta: Meta,
    /// Its text and labs.
    pub page: Page,
}

/// A lesson's front matter. Sentences are HTML, ready to be placed in an element.
#[derive(Clone, Debug, PartialEq)]
pub struct Meta {
    /// Its number within the course, from 1.
    pub number: u32,
    /// Its title, plain text.
    pub title: String,
    /// The paragraph under the title, plain text.
    pub deck: String,
    /// How long it takes, labs included.
    pub minutes: u32,
    /// What a reader can do by the end. HTML.
    pub goals: Vec<String>,
    /// The belief that the lesson corrects, if it has one. HTML.
    pub misconception: Option<String>,
    /// The ids of the lessons that it builds on.
    pub builds_on: Vec<String>,
    /// What happened once to somebody, if the lesson tells it.
    pub incident: Option<Incident>,
    /// What to remember. HTML.
    pub takeaways: Vec<String>,
    /// Where its facts are from.
    pub sources: Vec<Source>,
}

/// What happened to somebody: told in the section whose heading has the id `incident`. Plain text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    /// What it is known as, or the title of the account.
    pub title: String,
    /// Whom it happened to.
    pub who: String,
    /// When, in words.
    pub date: String,
    /// Their own account of it.
    pub url: String,
}

/// A word with its meaning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// Its id in links: its letters and digits, joined by hyphens.
    pub id: String,
    /// The word, plain text.
    pub term: String,
    /// Other forms of it that a lesson may use.
    pub also: Vec<String>,
    /// Forms of it that no lesson may use.
    pub not: Vec<String>,
    /// What it means. HTML, without links.
    pub definition: String,
    /// The id of the lesson that introduces it. It may be empty, or name a lesson that the course leaves out.
    pub lesson: String,
    /// Where it stands in the glossary's file, from 1.
    pub line: usize,
}

/// Something to read. Plain text.
#[derive(Clone, Debug, PartialEq)]
pub struct Source {
    /// Its title.
    pub title: String,
    /// Who wrote it; may be empty.
    pub authors: String,
    /// Where and when it appeared; may be empty.
    pub venue: String,
    /// Its address.
    pub url: String,
    /// Which part of it matters here; may be empty.
    pub note: String,
}

/// The home page.
#[derive(Clone, Debug, PartialEq)]
pub struct Home {
    /// The title.
    pub title: String,
    /// The paragraph under it, plain text.
    pub deck: String,
    /// Its text and its lab.
    pub page: Page,
}

/// The page for hosts of workshops.
#[derive(Clone, Debug, PartialEq)]
pub struct Workshops {
    /// The title.
    pub title: String,
    /// The paragraph under it, plain text.
    pub deck: String,
    /// Ways through the course, for the section whose heading has the id `tracks`.
    pub tracks: Vec<Track>,
    /// Its text.
    pub page: Page,
}

/// A way through the course in the time of a workshop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Track {
    /// Its title, plain text.
    pub title: String,
    /// Whom it is for, plain text; may be empty.
    pub blurb: String,
    /// The ids of its lessons, all written, each with the anchors of the sections that are left out.
    pub lessons: Vec<(String, Vec<String>)>,
    /// The minutes before the first lesson, in which people arrive and open the course.
    pub arrival: u32,
    /// The minutes of each break, by the id of the lesson that it follows.
    pub breaks: BTreeMap<String, u32>,
}

/// The text and the labs of one page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Page {
    /// The file that it was read from.
    pub file: String,
    /// Who wrote it.
    pub origin: Origin,
    /// The lines of its prose with markup that is shown as text, each with what is wrong and what to do.
    pub literal_markup: BTreeMap<usize, (&'static str, &'static str)>,
    /// Its sections, in order.
    pub sections: Vec<Section>,
    /// What it consists of, in order.
    pub body: Vec<Block>,
    /// Questions that bring earlier lessons back, for the page's end.
    pub recalls: Vec<Recall>,
    /// The ids of the glossary's terms that its prose marks.
    pub terms: Vec<String>,
    /// How many words its prose and notes have.
    pub words: usize,
    /// The numbers in its prose that nothing stands behind.
    pub bare: Vec<BareNumber>,
    /// The number of systems in its `real` blocks.
    pub real_systems: usize,
    /// The start of its optional exercises, which run to the end of `body`.
    pub practice: Option<Practice>,
    /// The attacks that the controls in its text start.
    pub attacks: Vec<AttackClaim>,
}

/// An attack that a control or a question starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttackClaim {
    /// The lab's id.
    pub lab: String,
    /// The lab's scenario, with the preset's settings.
    pub target: Target,
    /// What the page is told.
    pub preset: Preset,
    /// How it ends, if the author says.
    pub expected: Option<Expected>,
    /// Where it stands in the page's file, from 1.
    pub line: usize,
}

/// How an attack is claimed to end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    /// Every run survives.
    Survives,
    /// One of the first so many runs breaks a promise.
    BreaksWithin(u32),
}

/// Who wrote a page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// The course's author.
    #[default]
    Own,
    /// It is taken from the stock course as it is.
    Stock,
    /// It is the author's copy of a stock lesson.
    Adapted,
}

/// The start of a lesson's optional exercises. The page shows them after the takeaways, with their own minutes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Practice {
    /// The index of their first block in [`Page::body`].
    pub first_block: usize,
    /// The number of words in the lesson before them.
    pub words_before: usize,
}

impl Practice {
    /// The id of their heading.
    pub const ANCHOR: &str = "practice";
}

/// A number in prose that no lab of the page has, and whose paragraph names no source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BareNumber {
    /// As it is written.
    pub number: String,
    /// Where it stands in the page's file, from 1.
    pub line: usize,
}

/// A section, for the page's own table of contents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// Its number, such as `14.1`; empty on the home page.
    pub number: String,
    /// Its title, plain text.
    pub title: String,
    /// The id of its heading.
    pub anchor: String,
}

/// A piece of a page.
#[derive(Clone, Debug, PartialEq)]
pub enum Block {
    /// Prose: paragraphs, headings, notes, callouts, lists, tables, code.
    Html(String),
    /// A lab.
    Lab(Box<LabBlock>),
    /// A question to answer before a lab.
    Predict(Predict),
    /// What whoever presents the lesson should know here.
    Notes(SpeakerNotes),
    /// A history that the reader can change.
    Board(Box<BoardBlock>),
    /// Questions about the reader's own system, which lead to decisions.
    Worksheet(crate::worksheet::Worksheet),
}

/// A history with what the page says of it.
#[derive(Clone, Debug, PartialEq)]
pub struct BoardBlock {
    /// The history.
    pub board: Board,
    /// The models that it satisfies, as the text says.
    pub holds: Vec<Level>,
    /// The models that it does not satisfy, as the text says.
    pub fails: Vec<Level>,
    /// Where its block begins in the page's file, from 1.
    pub line: usize,
}

/// A lab with what the page says of it.
#[derive(Clone, Debug, PartialEq)]
pub struct LabBlock {
    /// The lab.
    pub lab: Lab,
    /// The moment that such a question starts from, if it names one.
    pub asked_from: Option<Time>,
    /// What the prose says of it.
    pub claims: Vec<Claim>,
    /// The one idea that it shows; empty if the author does not say. HTML.
    pub point: String,
    /// What its model leaves out; empty if the author does not say. HTML.
    pub leaves_out: String,
    /// The lesson's own words for its run.
    pub lesson_text: LessonText,
    /// The line of each of those sentences in the page's file.
    pub sentence_lines: Vec<usize>,
    /// The controls in its own row, one to three elements `div.row-control`, or nothing. HTML, as that of controls in
    /// prose: a switch is a `[data-switch]` with a button for each of its acts, pressed as at the opening moment.
    pub row: String,
    /// Whether its challenge is as it is by the luck of the lab's seed, as the author says, and not with every other.
    pub by_luck: bool,
    /// The claim on "Why?" in the run of its challenge's solution, if the author makes one.
    pub solution_why: Option<SolutionWhy>,
    /// How what its challenge asks for is prevented, if the author says.
    pub prevented: Option<Prevented>,
    /// The moments of it that texts of the course link to.
    pub linked: BTreeSet<Time>,
    /// Where its block begins in the page's file, from 1.
    pub line: usize,
}

/// A claim on "Why?" beside one of the run's own sentences, which a reader sees after solving a challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SolutionWhy {
    /// Words of the sentence.
    pub headline: String,
    /// Words that the causes in the answer contain.
    pub because: Vec<String>,
}

/// The same lab with other settings, under which nothing can bring about what its challenge asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prevented {
    /// The lab's scenario with the other settings.
    pub scenario: Scenario,
    /// How many seeds are tried.
    pub seeds: u32,
    /// The most random faults and requests of each.
    pub faults: u32,
    /// Which faults.
    pub mix: Mix,
    /// Where it is said in the page's file, from 1.
    pub line: usize,
}

/// A question about an earlier lesson, with its answer. HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recall {
    /// The question.
    pub question: String,
    /// The answer.
    pub answer: String,
    /// The id of the lesson that it is about.
    pub from: String,
    /// Where its block begins in the page's file, from 1.
    pub line: usize,
}

/// What whoever presents the lesson does at this place. HTML; what is empty is not said.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpeakerNotes {
    /// How long it takes.
    pub minutes: u32,
    /// What to ask the room.
    pub ask: String,
    /// What to show.
    pub show: String,
    /// What people get wrong, and what can go wrong.
    pub warn: String,
    /// Where its block begins in the page's file, from 1.
    pub line: usize,
}

/// A question to answer before a plate shows the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Predict {
    /// Its id, unique on the page.
    pub id: String,
    /// The question. HTML.
    pub question: String,
    /// The answers to choose from, lettered a, b, c. HTML.
    pub choices: Vec<String>,
    /// The indices of the choices as the page shows them. Readers' guesses are stored by the order of `choices`.
    pub order: Vec<usize>,
    /// The index of the right one.
    pub answer: usize,
    /// The lab or the history that shows it: an id on the same page.
    pub plate: String,
    /// The moment of that lab to look at; `None` if it is a history, or an attack shows it.
    pub at: Option<Time>,
    /// The attack on that lab that shows it, if one does.
    pub attack: Option<Box<AttackClaim>>,
    /// Why it is so. HTML.
    pub because: String,
    /// What makes the answer right, judged on that lab. A history has its own claims.
    pub claims: Vec<Claim>,
    /// Where its block begins in the page's file, from 1.
    pub line: usize,
}

/// Labs of one lesson as they were up to an edition of frames.
#[derive(Clone, Debug, PartialEq)]
pub struct FrozenLabs {
    /// The last edition that plays them.
    pub edition: u32,
    /// The lesson's id.
    pub lesson: String,
    /// The labs.
    pub labs: Vec<LabBlock>,
}

impl Course {
    /// Returns what a lab's frame shows in an edition: a frozen lab if there is one, or else the lab itself.
    pub fn lab_in_edition<'a>(&'a self, edition: u32, lesson: &str, block: &'a LabBlock) -> &'a LabBlock {
        let frozen = self.frozen.iter().filter(|frozen| frozen.edition >= edition && frozen.lesson == lesson);
        frozen.flat_map(|frozen| &frozen.labs).find(|old| old.lab.id == block.lab.id).unwrap_or(block)
    }

    /// Reads and checks the course in this folder: `course.toml`, `home.md` and `<part>/<lesson>.md`.
    ///
    /// # Errors
    /// Everything that is wrong with it, ordered by file and line.
    pub fn read(content_dir: &Path) -> Result<Self, Vec<Problem>> {
        Self::read_cached(content_dir, &Stock::default(), &mut ReadCache::default())
    }

    /// Like [`Self::read`], for a course that may take lessons from `stock`. Parses only the lessons that have changed
    /// since the last read with this cache.
    ///
    /// # Errors
    /// The same as [`Self::read`].
    pub fn read_cached(content_dir: &Path, stock: &Stock, cache: &mut ReadCache) -> Result<Self, Vec<Problem>> {
        crate::read::course(content_dir, stock, cache)
    }

    /// The written lessons, in the order of the course.
    pub fn lessons(&self) -> impl Iterator<Item = &Lesson> {
        self.entries().filter_map(|(_, entry)| entry.lesson.as_ref())
    }

    /// All lessons with their parts, written or not, in order.
    pub fn entries(&self) -> impl Iterator<Item = (&Part, &Entry)> {
        self.parts.iter().flat_map(|part| part.entries.iter().map(move |entry| (part, entry)))
    }

    /// All pages: home first, then the lessons.
    pub fn pages(&self) -> impl Iterator<Item = &Page> {
        core::iter::once(&self.home.page).chain(self.lessons().map(|lesson| &lesson.page))
    }

    /// The entry of the map with this id, written or not.
    pub fn entry(&self, id: &str) -> Option<&Entry> {
        self.entries().map(|(_, entry)| entry).find(|entry| entry.id == id)
    }

    /// The written lesson with this id.
    pub fn lesson(&self, id: &str) -> Option<&Lesson> {
        self.lessons().find(|lesson| lesson.id == id)
    }
}

impl Lesson {
    /// Its address relative to the site's root: `agreement/electing-a-leader/`.
    pub fn path(&self) -> String {
        format!("{}/{}/", self.part, self.id)
    }
}

impl LabBlock {
    /// The lab as the page opens it. If it is asked about, it opens where the question says, or else two seconds of the
    /// reader's time before the lesson's last fault. Its pace reaches the answer within twenty seconds.
    pub fn opening(&self) -> Lab {
        let mut lab = self.lab.clone();
        if let Some(answered) = self.lesson_text.answered {
            let faults = lab.scenario.script.iter().filter(|act| act.by == By::Lesson && act.action.does_harm());
            let last = faults.map(|act| act.at).filter(|at| *at < answered).max().unwrap_or_default();
            let before_fault = last - Span(2_000_000 / u64::from(lab.slowed.max(1)));
            lab.poster = self.asked_from.unwrap_or(lab.poster.min(before_fault));
            lab.slowed = lab.slowed.min(pace(answered.since(lab.poster)));
        }
        lab
    }
}

impl Predict {
    /// Where the right answer stands among the choices as the page shows them.
    pub fn answer_shown(&self) -> usize {
        self.order.iter().position(|index| *index == self.answer).unwrap_or(self.answer)
    }
}

impl Page {
    /// Its labs, in order.
    pub fn labs(&self) -> impl Iterator<Item = &LabBlock> {
        self.body.iter().filter_map(|block| if let Block::Lab(lab) = block { Some(&**lab) } else { None })
    }

    /// Its histories, in order.
    pub fn boards(&self) -> impl Iterator<Item = &BoardBlock> {
        self.body.iter().filter_map(|block| if let Block::Board(board) = block { Some(&**board) } else { None })
    }

    /// Its questions, in order.
    pub fn predicts(&self) -> impl Iterator<Item = &Predict> {
        self.body.iter().filter_map(|block| if let Block::Predict(predict) = block { Some(predict) } else { None })
    }

    /// Its speaker notes, in order.
    pub fn notes(&self) -> impl Iterator<Item = &SpeakerNotes> {
        self.body.iter().filter_map(|block| if let Block::Notes(notes) = block { Some(notes) } else { None })
    }

    /// The lab with this id.
    pub fn lab(&self, id: &str) -> Option<&LabBlock> {
        self.labs().find(|block| block.lab.id == id)
    }
}
