//! Every lab with each of its controls and with random faults: what is said of the run is held against its state.

use std::collections::BTreeMap;

use check::hunt::{Kind, Mix, Options, stage};
use course::{Block, LabBlock, Page};
use model::dials;
use model::scenario::Scheduled;
use model::view::{Role, Status, View};
use registry::{Run, Scenario};
use sim::{By, Span, Time};

/// With how many schedules of faults each lab is run, and at how many moments of each run the headline is read.
const SEEDS: u64 = 3;
const MOMENTS: u64 = 60;
/// How long a headline may lag behind the state: the one before it has to be read first.
const LAG: Span = Span::from_millis(150);

fn attribute<'a>(html: &'a str, name: &str) -> impl Iterator<Item = &'a str> {
    let start = format!(" {name}=\"");
    html.split(&start).skip(1).filter_map(|rest| rest.split('"').next()).collect::<Vec<_>>().into_iter()
}

/// The run after a press on a control whose steps are written so (see `viz::live::prose`).
fn pressed(own: &Scenario, mut now: Time, steps: &str) -> Option<Scenario> {
    let mut scenario = own.clone();
    for step in steps.split(' ') {
        match step.split_at_checked(1)? {
            ("@", at) => now = Time(at.parse().ok()?),
            ("+", span) => now += Span(span.parse().ok()?),
            ("=", setting) => {
                setting.split_once('=').and_then(|(key, value)| dials::set(&mut scenario, key, value).ok())?;
            }
            ("!", _) => {}
            _ => scenario.script.push(Scheduled { at: now, by: By::Reader, action: labs::decode_act(step).ok()? }),
        }
    }
    scenario.script.sort_by_key(|step| (step.at, step.by == By::Reader));
    Some(scenario)
}

/// The lab's own run, one for each value of each control in its row and in the text, and some with random faults.
fn variants(page: &Page, block: &LabBlock) -> Vec<Scenario> {
    let (own, mine) = (&block.lab.scenario, format!("{}\"", block.lab.id));
    let text = page.body.iter().filter_map(|block| if let Block::Html(html) = block { Some(html) } else { None });
    let controls = text
        .chain([&block.row])
        .flat_map(|html| html.split(" data-evidence=\""))
        .filter(|html| html.starts_with(&mine));
    let mut all = vec![own.clone()];
    for control in controls {
        let values =
            attribute(control, "data-value").chain(attribute(control, "data-values").flat_map(|all| all.split(',')));
        all.extend(values.filter_map(|value| match attribute(control, "data-key").next() {
            Some(key) => pressed(own, Time::ZERO, &format!("={key}={value}")),
            None => pressed(own, block.lab.poster, value),
        }));
    }
    let options = Options { faults: 8, mix: Mix::of(Kind::all()), until: own.until, ..Options::default() };
    all.extend((0..SEEDS).map(|seed| stage(own, seed, &options)));
    all.extend(block.lab.solved());
    let mut distinct = Vec::new();
    for scenario in all {
        if !distinct.contains(&scenario) {
            distinct.push(scenario);
        }
    }
    distinct
}

/// What is wrong with the words of a sentence, whatever the state is.
fn garbled(text: &str, protocol: &str) -> Option<&'static str> {
    let words: Vec<&str> = text.split(' ').map(|word| word.trim_end_matches([',', '.', ':', ';'])).collect();
    let nouns = [
        "entries",
        "votes",
        "requests",
        "places",
        "orders",
        "shops",
        "machines",
        "servers",
        "lanes",
        "links",
        "likes",
        "connections",
        "operations",
        "pieces",
        "writes",
        "calls",
        "visitors",
        "updates",
        "copies",
        "people",
        "keys",
        "nodes",
    ];
    let is_miscounted = |three: &[&str]| {
        let counts =
            !["of", "term", "order", "entry", "lock", "=", "+", "epoch"].contains(&three[0]) || three[0] == "of";
        counts && three[1] == "1" && nouns.contains(&three[2])
    };
    let padded = [&[""], &words[..]].concat();
    if padded.windows(3).any(is_miscounted) {
        return Some("one of a plural");
    }
    if [
        "  ",
        "Some(",
        "{",
        " ,",
        "..",
        "?",
        " none is",
        " none and",
        " of 1 are",
        "Only 1 of 2 have",
        " | ",
        "undo:",
        "he reader",
    ]
    .iter()
    .any(|odd| text.contains(odd))
    {
        return Some("not a sentence");
    }
    let raw: &[&str] = match protocol {
        "programs" => &[" from orders", " from requests", " to orders", "orders + ", "policy/"],
        "merge" => &[" to visitors", " from places", "visitors + ", "places − ", "visitors is", "places is"],
        "coordination" => &[", else "],
        "fleet" => &[" ms", "to write policy/"],
        _ => &[],
    };
    raw.iter().any(|raw| text.contains(raw)).then_some("not in the story's terms")
}

/// What a headline says of the present that is not so.
fn untrue(text: &str, view: &View) -> Option<&'static str> {
    let has = |words: &str| text.starts_with(words) || text.contains(&[" ", words].concat());
    let leads = |node: &model::view::NodeView| node.role == Role::Leader && node.status != Status::Down;
    for node in &view.nodes {
        let says = |what: &str| has(&[&node.name, what].concat());
        let checks = [
            (" is down", node.status == Status::Down),
            (" is paused", node.status == Status::Paused),
            (" is slow", node.machine.slowdown_factor > 0),
            (" is back", node.status != Status::Down),
            (" runs again", node.status == Status::Up),
            (" is healthy again", node.status == Status::Up && node.machine.slowdown_factor == 0),
            (" still thinks it leads", leads(node)),
            (" still leads", leads(node)),
            (" is primary now", leads(node)),
        ];
        if let Some((what, _)) = checks.into_iter().find(|(what, holds)| says(what) && !holds) {
            return Some(what);
        }
    }
    let anybody_leads = view.nodes.iter().any(|node| leads(node) && node.status == Status::Up);
    let is_cut = view.links.iter().any(|link| link.a_to_b_cut || link.b_to_a_cut);
    [("Nobody leads", !anybody_leads), ("network is whole", !is_cut)]
        .into_iter()
        .find(|(what, holds)| has(what) && !holds)
        .map(|(what, _)| what)
}

/// What a headline says that the figures and the scene beside it contradict.
fn contradicted(text: &str, run: &Run) -> Option<&'static str> {
    let has_failed = |client: &model::view::ClientView| client.failed_ops + client.timed_out_ops > 0;
    if text == model::headline::NO_FAILURES_HEADLINE && run.brief_view().clients.iter().any(has_failed) {
        return Some("the clients' counts");
    }
    // Lessons replace a client's name with a person's.
    if text.contains(" its ")
        && matches!(run.protocol().name(), "app" | "backup" | "clocks" | "quorum" | "regions")
        && run.brief_view().clients.iter().any(|client| text.starts_with(&format!("{} ", client.name)))
    {
        return Some("a person is no \"it\"");
    }
    let summary = run.summary();
    let is_down = summary.items.iter().find(|item| item.title == "Service").map(|item| item.summary == "down");
    if (text.contains("which is enough") && is_down == Some(true))
        || (text.contains("the service is down") && is_down == Some(false))
    {
        return Some("the service's state");
    }
    let stated = |figure: &&model::view::Figure| text.starts_with(&format!("“{}” is ", figure.name));
    let figure = summary.figures.iter().find(stated)?;
    (!text.contains(&format!("” is {},", figure.value))).then_some("a figure")
}

/// Each fault of a run's sentences, with an example.
fn faults(scenario: &Scenario, found: &mut impl FnMut(&'static str, &str, Time)) {
    let Ok(mut run) = scenario.start() else { return };
    let protocol = scenario.protocol.name();
    for at in (1..=MOMENTS).map(|nth| Time(scenario.until.0 * nth / MOMENTS)) {
        run.seek(at);
        let Some(headline) = run.headline() else { continue };
        let wrong = |run: &Run| untrue(&headline.text, &run.brief_view()).or_else(|| contradicted(&headline.text, run));
        let mut fault = garbled(&headline.text, protocol);
        if let Some(what) = wrong(&run).filter(|_| at + LAG <= scenario.until) {
            run.seek(at + LAG);
            let stands = run.headline().is_some_and(|later| later.text == headline.text);
            fault = fault.or((stands && wrong(&run).is_some()).then_some(what));
        }
        if let Some(what) = fault {
            found(what, &headline.text, at);
        }
    }
    for event in run.notable_events(Time::ZERO, scenario.until) {
        // What is done from outside is told in the simulator's own units.
        let protocol = if protocol == "fleet" && event.cause.is_none() { "" } else { protocol };
        if let Some(what) = garbled(&event.text, protocol) {
            found(what, &event.text, event.at);
        }
    }
}

#[test]
fn no_sentence_is_false_or_garbled_whatever_is_done_to_a_lab() {
    let (mut found, mut runs) = (BTreeMap::new(), 0);
    for page in crate::common::COURSE.pages() {
        for block in page.labs() {
            for (nth, scenario) in variants(page, block).iter().enumerate() {
                runs += 1;
                faults(scenario, &mut |what, text, at| {
                    let example = || format!("{} (run {nth}) at {at}: {text} [{}]", block.lab.id, what.trim());
                    found.entry((&block.lab.id, what)).or_insert_with(example);
                });
            }
        }
    }
    assert!(runs > 700, "only {runs} runs: the controls are not found");
    assert!(found.is_empty(), "{}", found.into_values().collect::<Vec<_>>().join("\n"));
}

#[test]
fn the_rules_catch_what_they_are_for() {
    assert_eq!(garbled("A has 1 places left.", "merge"), Some("one of a plural"));
    assert_eq!(garbled("You ask Ben to take 1 from requests.", "programs"), Some("not in the story's terms"));
    let view = crate::common::COURSE.home.page.labs().next().unwrap().lab.scenario.start().unwrap().view();
    assert_eq!([untrue("A is down, so B waits.", &view), untrue("Nobody leads.", &view)], [Some(" is down"), None]);
}
