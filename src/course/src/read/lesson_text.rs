//! A lesson's own words for a lab's run, checked against the lab: `says` and `[stake]`.

use core::cmp::Reverse;
use core::mem;
use core::ops::Range;

use check::SpanText;
use registry::Scenario;
use sim::{Action, ProcessId, Time};
use toml::Spanned;

use super::markdown::{plain, plain_with_values};
use super::names::{self, process};
use super::spec::{LabSpec, LedgerSpec, SaidSpec, ShelfSpec, StakeSpec, TallySpec};
use super::toml_text::TomlText;
use crate::course::Page;
use crate::problem::{Problems, suggest};
use labs::{Attack, Drawing, Holdings, Ledger, LessonText, People, SAID_MAX, Said, Shelf, Stake, Tally};

/// The most tallies that there is room for under a picture.
const TALLIES_MAX: usize = 4;

/// What a block says of its run, as its author wrote it.
#[derive(Default)]
pub(crate) struct Told {
    says: Vec<SaidSpec>,
    stake: StakeSpec,
    pub(crate) attack: Attack,
    /// The controls in the lab's own row.
    pub(crate) row: Vec<Spanned<String>>,
}

impl Told {
    /// Takes it out of the block.
    pub(crate) fn of(spec: &mut LabSpec) -> Self {
        Self {
            says: mem::take(&mut spec.says),
            stake: mem::take(&mut spec.stake),
            row: mem::take(&mut spec.row),
            attack: Attack::default(),
        }
    }

    /// Reads `[stake]` alone, which needs no page.
    pub(crate) fn read_stake(&self, toml: TomlText<'_>, scenario: &Scenario, problems: &mut Problems<'_>) -> Stake {
        Reader { toml, scenario, problems }.stake(&self.stake)
    }

    /// Reads it, and gives the line of each sentence. Values in them are filled in when the page's labs are known.
    pub(crate) fn read(
        &self,
        toml: TomlText<'_>,
        scenario: &Scenario,
        problems: &mut Problems<'_>,
    ) -> (LessonText, Vec<usize>) {
        let mut reader = Reader { toml, scenario, problems };
        let says = reader.says(&self.says);
        let lines = self.says.iter().map(|said| toml.line(&said.text.span())).collect();
        (LessonText { says, stake: reader.stake(&self.stake), attack: self.attack.clone(), answered: None }, lines)
    }
}

/// Checks that no sentence is too long to be read while the run goes on.
pub(crate) fn check_lengths(page: &Page, problems: &mut Problems<'_>) {
    for (said, line) in page.labs().flat_map(|block| block.lesson_text.says.iter().zip(&block.sentence_lines)) {
        let letters = said.text.chars().filter(|c| !matches!(c, '*' | '`')).count();
        if letters > SAID_MAX {
            let help = format!("say it in {SAID_MAX}, or in two sentences with a moment each");
            problems.add(*line, format!("this sentence has {letters} characters"), help);
        }
    }
}

struct Reader<'a, 'p, 'f> {
    toml: TomlText<'a>,
    scenario: &'a Scenario,
    problems: &'p mut Problems<'f>,
}

impl Reader<'_, '_, '_> {
    fn says(&mut self, spec: &[SaidSpec]) -> Vec<Said> {
        let mut says: Vec<Said> = Vec::new();
        for said in spec {
            let (at, place, until) = (Time(said.at.get_ref().0.0), said.at.span(), self.scenario.until);
            if at > until {
                let what = format!("this sentence is about {at}, after the run's end at {until}");
                self.wrong(&place, what, "choose an earlier time or raise `until`");
            }
            if let Some(last) = says.last().filter(|last| last.at >= at) {
                let what = format!("this sentence is about {at}, and the one before it about {}", last.at);
                self.wrong(&place, what, "write them in the order of time, each with a moment of its own");
            }
            let line = self.toml.line(&said.text.span());
            if said.why.is_empty() && !said.because.is_empty() {
                self.wrong(&place, "`because` is about no event".to_owned(), "name the sentence's event in `why`");
            }
            let text = plain_with_values(said.text.get_ref(), line, self.problems);
            let why_at = said.why_at.map(|at| Time(at.0.0));
            says.push(Said { at, text, why: said.why.clone(), why_at, because: said.because.clone() });
        }
        says
    }

    fn stake(&mut self, spec: &StakeSpec) -> Stake {
        if let Some(surplus) = spec.tally.get(TALLIES_MAX) {
            let what = format!("there is room for {TALLIES_MAX} tallies");
            self.wrong(&surplus.span(), what, "count what the lab is about");
        }
        let mut word = |word: &Option<Spanned<String>>| {
            word.as_ref().map_or_else(String::new, |word| self.text(word.get_ref(), &word.span()))
        };
        let (served, refused) = (word(&spec.served), word(&spec.refused));
        let mut phrases: Vec<(String, String)> =
            spec.phrases.iter().map(|(runs, lessons)| (runs.clone(), lessons.get_ref().clone())).collect();
        // A phrase is replaced before the shorter ones that it contains.
        phrases.sort_by_key(|(runs, _)| Reverse(runs.len()));
        if let Some(lessons) = spec.phrases.get("") {
            self.wrong(
                &lessons.span(),
                "this phrase stands for nothing".to_owned(),
                "write the run's own words before the `=`",
            );
        }
        let mut stake = Stake {
            people: People { named: self.people(spec), served, refused, phrases },
            databases: spec.databases.iter().filter_map(|name| self.server(name)).collect(),
            tally_since: spec.tally_since.as_ref().map(|since| self.tally_since(since)),
            tallies: spec.tally.iter().map(|tally| self.tally(tally)).collect(),
            shelf: spec.shelf.as_ref().map(|shelf| self.shelf(shelf)),
            ledger: spec.ledger.as_ref().map(|ledger| self.ledger(ledger)),
            picture: spec
                .picture
                .as_ref()
                .map(|picture| self.picture(picture))
                .filter(|picture| *picture != Drawing::Logs),
            holdings: self.holdings(spec),
            standstill: spec.standstill.as_ref().map(|words| self.standstill(words)),
        };
        if stake.picture == Some(Drawing::Cards)
            || (stake.picture.is_none() && stake.holdings == Some(Holdings::Figures))
        {
            stake.picture = self.scenario.start().ok().and_then(|run| Drawing::scene_of(&run));
            stake.holdings.get_or_insert(Holdings::Figures);
        }
        // Under load, only keys and zones have figures, and they have scenes of their own.
        if stake.picture.is_none() && self.scenario.protocol.tier_count() > 0 && !self.has_figures() {
            stake.picture = Some(Drawing::Queue);
        }
        // A scene has the figures under it anyway.
        if stake.has_scene() {
            stake.holdings.take_if(|holdings| *holdings == Holdings::Figures);
        }
        stake
    }

    fn picture(&mut self, picture: &Spanned<Drawing>) -> Drawing {
        let tiers = self.scenario.protocol.tier_count();
        let has_scene = || {
            self.scenario
                .start()
                .is_ok_and(|run| picture.get_ref().scene().is_some_and(|kind| run.scene(kind).is_some()))
        };
        let (fits, needs) = match picture.get_ref() {
            Drawing::Load => (tiers == 1, "a system under load with one tier"),
            Drawing::Traffic => (tiers > 0, "a system under load"),
            Drawing::Logs => (self.scenario.protocol.has_leaders(), "a protocol with a leader"),
            Drawing::Cards => (self.has_figures(), "a system that has figures"),
            Drawing::Sites => (has_scene(), "a fleet, or a system under load with zones"),
            Drawing::Keys => (has_scene(), "a system under load with keys and without zones"),
            Drawing::Merge => (has_scene(), "the protocol `merge`"),
            Drawing::Gossip => (has_scene(), "the protocol `gossip`"),
            Drawing::Topic => (has_scene(), "the protocol `consumers`"),
            Drawing::Commit => (has_scene(), "the protocol `commit`"),
            Drawing::Trace => (
                has_scene(),
                "the protocol `app`, `clocks` or `load`, with few enough machines and clients for a row each",
            ),
            Drawing::Queue => (
                has_scene(),
                "the protocol `load`, or `app` with one service, up to three dependencies and up to seven clients",
            ),
            Drawing::Throughput | Drawing::Latency => {
                (has_scene(), "a system under load in which one client calls one tier of identical machines")
            }
            Drawing::Members => (
                self.scenario.protocol.name() == "raft" && self.scenario.nodes.len() <= model::view::REPLICAS_MAX,
                "the protocol `raft`, with up to seven servers",
            ),
            Drawing::Map => {
                (has_scene(), "services in a chain, a fan or a fleet, or up to 12 shops that follow a price")
            }
            Drawing::Lanes => (has_scene(), "one or two instances and up to three rows, or two cashiers"),
            Drawing::Pipeline => {
                (has_scene(), "a service with lanes, a client that keeps it busy, and the number `team_every`")
            }
        };
        if !fits {
            self.wrong(&picture.span(), format!("this picture needs {needs}"), "leave `picture` out");
        }
        *picture.get_ref()
    }

    fn holdings(&mut self, spec: &StakeSpec) -> Option<Holdings> {
        if let Some(latencies) = spec.latencies.as_ref().filter(|latencies| *latencies.get_ref()) {
            if !self.scenario.protocol.has_kv_clients() {
                let problem = "this system's clients have no single requests to time".to_owned();
                self.wrong(&latencies.span(), problem, "leave `latencies` out");
            } else if spec.copies.is_some() || spec.cards.is_some() {
                let problem = "there is no room for `latencies` beside `copies` or `cards`".to_owned();
                self.wrong(&latencies.span(), problem, "leave one of them out");
            }
            return Some(Holdings::Latencies);
        }
        let Some(cards) = spec.cards.as_ref().filter(|cards| *cards.get_ref()) else {
            return spec.copies.as_ref().map(|key| Holdings::Copies(self.copies(key)));
        };
        if !self.has_figures() {
            self.wrong(&cards.span(), "this system has no figures".to_owned(), "leave `cards` out");
        } else if spec.copies.is_some() {
            self.wrong(&cards.span(), "there is no room for both cards and copies".to_owned(), "leave one of them out");
        }
        Some(Holdings::Figures)
    }

    fn has_figures(&self) -> bool {
        self.scenario.start().is_ok_and(|run| run.summary() != model::view::Summary::default())
    }

    fn copies(&mut self, key: &Spanned<String>) -> String {
        if !self.scenario.protocol.has_kv_clients() {
            self.wrong(&key.span(), "these machines hold no values".to_owned(), "leave `copies` out");
        } else if self.scenario.script.iter().any(|act| matches!(act.action, Action::Request { .. })) {
            // Where the lesson asks for nothing, the reader is the first to name a key.
            self.key(key);
        }
        key.get_ref().clone()
    }

    fn standstill(&mut self, words: &Spanned<String>) -> String {
        if !self.scenario.protocol.has_leaders() {
            self.wrong(&words.span(), "no leader commits in this lab".to_owned(), "leave `standstill` out");
        }
        self.text(words.get_ref(), &words.span())
    }

    /// The clients that are persons, by their ids.
    fn people(&mut self, spec: &StakeSpec) -> Vec<(ProcessId, String)> {
        let Some(people) = &spec.people else { return Vec::new() };
        let clients: Vec<&str> = self.scenario.clients.iter().map(|client| &*client.name).collect();
        let mut found = Vec::new();
        for (client, name) in people.get_ref() {
            match clients.iter().position(|known| known == client) {
                Some(nth) => found.push((process(self.scenario.nodes.len() + nth), name.clone())),
                None => {
                    let help = suggest(client, clients.iter().copied());
                    self.wrong(&people.span(), format!("there is no client `{client}` in this lab"), help);
                }
            }
        }
        found.sort_unstable();
        found
    }

    fn server(&mut self, name: &Spanned<String>) -> Option<ProcessId> {
        let nth = self.scenario.nodes.iter().position(|known| known == name.get_ref());
        if nth.is_none() {
            let help = suggest(name.get_ref(), self.scenario.nodes.iter().map(String::as_str));
            self.wrong(&name.span(), format!("there is no node `{}` in this lab", name.get_ref()), help);
        }
        nth.map(process)
    }

    fn tally(&mut self, spec: &Spanned<TallySpec>) -> Tally {
        let (span, spec) = (spec.span(), spec.get_ref());
        Tally { of: spec.of, accepted: self.text(&spec.accepted, &span), refused: self.text(&spec.refused, &span) }
    }

    fn tally_since(&mut self, spec: &Spanned<SpanText>) -> Time {
        let since = Time::ZERO + spec.get_ref().0;
        if self.scenario.protocol.tier_count() > 0 {
            self.wrong(&spec.span(), "a system under load has only totals".to_owned(), "remove `tally_since`");
        } else if since >= self.scenario.until {
            self.wrong(&spec.span(), "the run is over by then".to_owned(), "choose a time before `until`");
        }
        since
    }

    fn shelf(&mut self, spec: &Spanned<ShelfSpec>) -> Shelf {
        let (span, spec) = (spec.span(), spec.get_ref());
        self.key(&spec.key);
        let mut sides: Vec<(String, Vec<ProcessId>)> = Vec::new();
        for (name, members) in &spec.sides {
            let members = members.iter().filter_map(|member| self.node(member)).collect();
            sides.push((name.clone(), members));
        }
        sides.sort_by(|a, b| a.1.cmp(&b.1));
        Shelf { key: spec.key.get_ref().clone(), thing: spec.thing, things: self.text(&spec.things, &span), sides }
    }

    fn ledger(&mut self, spec: &Spanned<LedgerSpec>) -> Ledger {
        let (span, spec) = (spec.span(), spec.get_ref());
        self.key(&spec.key);
        Ledger {
            key: spec.key.get_ref().clone(),
            told: self.text(&spec.told, &span),
            recorded: self.text(&spec.recorded, &span),
            counted: spec.counted,
        }
    }

    fn node(&mut self, name: &Spanned<String>) -> Option<ProcessId> {
        let found = self.scenario.nodes.iter().position(|node| node == name.get_ref());
        if found.is_none() {
            let help = suggest(name.get_ref(), self.scenario.nodes.iter().map(String::as_str));
            self.wrong(&name.span(), format!("there is no node `{}` in this lab", name.get_ref()), help);
        }
        found.map(process)
    }

    /// What nobody asks for is not at stake.
    fn key(&mut self, key: &Spanned<String>) {
        let known = names::keys(self.scenario);
        if !known.contains(key.get_ref()) {
            let help = suggest(key.get_ref(), known.iter().map(String::as_str));
            self.wrong(&key.span(), format!("nobody asks for the key `{}`", key.get_ref()), help);
        }
    }

    fn text(&mut self, text: &str, place: &Range<usize>) -> String {
        plain(text, self.toml.line(place), self.problems)
    }

    fn wrong(&mut self, place: &Range<usize>, what: String, help: impl Into<String>) {
        self.problems.add(self.toml.line(place), what, help);
    }
}
