//! The reference pages in `docs/` are complete, and their examples work.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use check::Predicate;
use check::measure::WORDS;
use model::chunks::AnyConfig as _;
use model::op::{OpKind, ReadMode};
use model::settings::{FieldRef, Table, entries};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use registry::{ProtocolConfig, random};
use serde::de::DeserializeOwned;
use sim::Time;

use super::page;
use super::routes::{RouteSpec, RoutesSpec, StopSpec, SymptomSpec, SymptomsSpec};
use super::spec::page::TermSpec;
use super::spec::{
    AimSpec, AtSpec, BySpec, CasSpec, ChallengeSpec, ClaimSpec, ClientSpec, ClockSpec, CourseSpec, DelaySpec,
    DeleteSpec, DoSpec, EndsSpec, EntrySpec, ExpireSpec, FrontSpec, GlossarySpec, GoalSpec, HistorySpec, HomeSpec,
    IncidentSpec, LabSpec, LedgerSpec, LinkSpec, LongTailSpec, MovedSpec, NetworkSpec, NotesSpec, OperationSpec,
    PartSpec, PickSpec, PredictSpec, PreventedSpec, ProtocolSpec, ReadSpec, RecallSpec, ReconfigureSpec, SaidSpec,
    ServerSpec, ShapeSpec, ShelfSpec, SlowSpec, SourceSpec, StakeSpec, TakeSpec, TallySpec, TornSpec, TrackSpec,
    TransferSpec, WorkshopsSpec, WriteSpec,
};
use super::targets::{Site, Targets};
use super::toml_text::TomlText;
use crate::Course;
use crate::problem::Problems;
use labs::write::{Heading, lab_toml};
use labs::{Control, Panel, Size, Thing};

/// Returns a page of `docs/`.
fn docs_page(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../docs/{name}.md"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns all reference pages as one text.
fn guide() -> String {
    let protocols = ProtocolConfig::NAMES.iter().map(|name| docs_page(&format!("protocols/{name}")));
    ["courses", "lessons", "labs", "claims"].map(docs_page).into_iter().chain(protocols).collect()
}

/// A lab that the guide's fragments are added to.
const LAB: &str = r#"
id = "fragment"
title = "T"
caption = "C"
protocol = "raft"
nodes = ["A", "B", "C"]
clients = 1
seed = 1
until = "20s"
poster = "1s"
"#;

/// The keys of a struct, as it names them when it meets one that it does not know.
fn keys<T: DeserializeOwned>() -> Vec<String> {
    let error = toml::from_str::<T>("no-such-key = 1").err().expect("unknown keys are refused");
    names(error.message())
}

#[derive(serde::Deserialize)]
struct One<T> {
    #[expect(dead_code, reason = "only the error matters")]
    one: T,
}

/// The values of an enum, in the same way.
fn values<T: DeserializeOwned>() -> Vec<String> {
    let error = toml::from_str::<One<T>>("one = \"no-such-value\"").err().expect("unknown values are refused");
    names(error.message())
}

fn names(message: &str) -> Vec<String> {
    assert!(message.starts_with("unknown"), "{message}");
    message.split('`').skip(3).step_by(2).map(str::to_owned).collect()
}

/// Every key and every value that an author can write, but for predicates and the protocols' settings.
fn all_names() -> Vec<String> {
    let all = [
        keys::<CourseSpec>(),
        keys::<MovedSpec>(),
        keys::<PartSpec>(),
        keys::<EntrySpec>(),
        keys::<FrontSpec>(),
        keys::<SourceSpec>(),
        keys::<HomeSpec>(),
        keys::<WorkshopsSpec>(),
        keys::<TrackSpec>(),
        keys::<LabSpec>(),
        keys::<super::spec::PromiseSpec>(),
        keys::<SaidSpec>(),
        keys::<StakeSpec>(),
        keys::<TallySpec>(),
        keys::<ShelfSpec>(),
        keys::<LedgerSpec>(),
        keys::<ClientSpec>(),
        keys::<NetworkSpec>(),
        keys::<LinkSpec>(),
        keys::<LongTailSpec>(),
        keys::<check::Gauge>(),
        keys::<check::NodeGauge>(),
        keys::<AtSpec>(),
        keys::<ShapeSpec>(),
        keys::<EndsSpec>(),
        keys::<PickSpec>(),
        keys::<DelaySpec>(),
        keys::<TornSpec>(),
        keys::<SlowSpec>(),
        keys::<ClockSpec>(),
        keys::<ExpireSpec>(),
        keys::<WriteSpec>(),
        keys::<ReadSpec>(),
        keys::<CasSpec>(),
        keys::<DeleteSpec>(),
        keys::<TakeSpec>(),
        keys::<TransferSpec>(),
        keys::<ServerSpec>(),
        keys::<ReconfigureSpec>(),
        keys::<ClaimSpec>(),
        keys::<ChallengeSpec>(),
        keys::<GoalSpec>(),
        keys::<PredictSpec>(),
        keys::<PreventedSpec>(),
        keys::<RecallSpec>(),
        keys::<NotesSpec>(),
        keys::<super::worksheet::WorksheetSpec>(),
        keys::<super::worksheet::QuestionSpec>(),
        keys::<super::worksheet::DecisionSpec>(),
        keys::<IncidentSpec>(),
        keys::<GlossarySpec>(),
        keys::<TermSpec>(),
        WORDS.iter().map(|words| words.split(' ').next().unwrap_or_default().to_owned()).collect(),
        keys::<HistorySpec>(),
        keys::<OperationSpec>(),
        keys::<AimSpec>(),
        values::<ProtocolSpec>(),
        values::<DoSpec>(),
        values::<BySpec>(),
        values::<ReadMode>(),
        values::<OpKind>(),
        values::<Size>(),
        values::<Panel>(),
        values::<Control>(),
        values::<Thing>(),
        values::<labs::Drawing>(),
    ];
    assert!(all.iter().flatten().count() > 200, "the keys were found at all");
    all.concat()
}

#[test]
fn the_guide_names_every_key_and_every_value() {
    mentions(&guide(), "the reference", &all_names());
    mentions(&docs_page("claims"), "claims.md", &values::<Predicate>());
    let ways_in =
        [keys::<RoutesSpec>(), keys::<RouteSpec>(), keys::<StopSpec>(), keys::<SymptomsSpec>(), keys::<SymptomSpec>()];
    mentions(&docs_page("courses"), "courses.md", &ways_in.concat());
}

/// A name that is renamed or dropped then fails to be read, and a new one has to be added.
#[test]
fn a_course_with_every_name_that_was_ever_released_is_read() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released");
    if let Err(problems) = Course::read(&folder) {
        panic!("{}", problems.iter().map(|problem| format!("{problem}\n")).collect::<String>());
    }
    let files = ["course.toml", "glossary.toml", "home.md", "workshops.md", "part/pages.md", "part/labs.md"];
    let text = files.map(|file| std::fs::read_to_string(folder.join(file)).unwrap()).concat();
    let words: BTreeSet<&str> = text.split(|c: char| !(c.is_alphanumeric() || c == '_')).collect();
    let settings = ProtocolConfig::all().flat_map(|mut protocol| vocabulary(protocol.settings().unwrap()));
    let names = all_names().into_iter().chain(values::<Predicate>()).chain(settings);
    let missing: BTreeSet<String> = names.filter(|name| !words.contains(name.trim_matches('"'))).collect();
    assert!(missing.is_empty(), "add these to src/course/tests/released, and change nothing there: {missing:?}");
}

#[test]
fn each_protocol_has_a_page_with_its_settings_and_its_words() {
    for mut protocol in ProtocolConfig::all() {
        let name = protocol.name();
        let page = docs_page(&format!("protocols/{name}"));
        mentions(&page, name, &vocabulary(protocol.settings().unwrap()));
        for own in [protocol.roles(), protocol.message_kinds(), protocol.early_fireable_timers()].concat() {
            assert!(page.contains(&format!("`{own}`")), "docs/protocols/{name}.md lacks `{own}`");
        }
    }
}

#[track_caller]
fn mentions(text: &str, about: &str, names: &[String]) {
    let words: Vec<&str> = text.split(|c: char| !(c.is_alphanumeric() || c == '_')).collect();
    let missing: Vec<&String> = names.iter().filter(|name| !words.contains(&name.trim_matches('"'))).collect();
    assert!(missing.is_empty(), "docs ({about}) says nothing of {missing:?}");
}

#[test]
fn the_guide_shows_every_action_at_work() {
    let examples: String = examples().into_iter().map(|(_, content)| content).collect();
    for action in values::<DoSpec>() {
        assert!(examples.contains(&format!("do = {{ {action} = ")), "no example in docs/ does `{action}`");
    }
}

/// The keys of a protocol's table and of those within it, and in quotes the words of its choices.
fn vocabulary(table: &mut dyn Table) -> Vec<String> {
    let mut all = Vec::new();
    for (row, place) in entries(table) {
        all.push(row.key.to_owned());
        match place {
            FieldRef::Table(table) => all.extend(vocabulary(table)),
            FieldRef::List(list, _) => all.extend(vocabulary(list.add())),
            FieldRef::Choice(choice) => all.extend(choice.option_names.iter().map(|word| format!("\"{word}\""))),
            FieldRef::Custom(custom) => {
                let words: Vec<&str> = custom.expected_format().split(' ').collect();
                all.extend(words.windows(2).filter(|pair| pair[1] == "=").map(|pair| pair[0].to_owned()));
            }
            _ => {}
        }
    }
    all
}

#[test]
fn random_scenarios_have_every_setting_and_every_action() {
    let heading = Heading { id: "random", title: "T", caption: "C", poster: Time::ZERO, remark: "" };
    for mut protocol in ProtocolConfig::all() {
        let name = protocol.name();
        let labs: String = (0..200).map(|number| lab_toml(&random::scenario(name, number), &heading)).collect();
        let own = vocabulary(protocol.settings().unwrap()).into_iter().filter(|word| !word.starts_with('"'));
        let picks = keys::<PickSpec>().into_iter().filter(|key| key != "kind" || !protocol.message_kinds().is_empty());
        for key in own.chain(keys::<LinkSpec>()).chain(picks) {
            let found = labs.contains(&format!("{key} = ")) || labs.contains(&format!(".{key}]"));
            assert!(found, "no random scenario of {name} has `{key}`: see `System::random_config`");
        }
        for action in values::<DoSpec>().iter().filter(|_| protocol.accepts_admin()) {
            let found = labs.contains(&format!("do = {{ {action} = "));
            assert!(found, "no random scenario does `{action}`: add it to registry/src/random/script.rs");
        }
    }
}

/// Random scenarios are written as TOML and read back, so this also leads from a new action to its `DoSpec`.
#[test]
fn random_scripts_have_every_variant_of_action() {
    let scripts: String = (0..50).map(|number| format!("{:?}", random::scenario("raft", number).script)).collect();
    for variant in values::<sim::Action<model::Op>>() {
        let found = ["(", " "].iter().any(|end| scripts.contains(&format!("action: {variant}{end}")));
        assert!(found, "add `Action::{variant}` to registry/src/random/script.rs");
    }
}

/// The guide's fenced blocks: what they are, and what they hold.
fn examples() -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut open: Option<(String, String)> = None;
    for event in Parser::new_ext(&guide(), Options::ENABLE_TABLES) {
        match (event, &mut open) {
            (Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))), _) => {
                open = Some((info.to_string(), String::new()));
            }
            (Event::Text(text), Some((_, content))) => content.push_str(&text),
            (Event::End(TagEnd::CodeBlock), _) => found.extend(open.take()),
            _ => {}
        }
    }
    found
}

/// The protocol of a fragment of a lab: that whose settings it has.
fn protocol_of(fragment: &str) -> String {
    let headings = fragment.lines().filter(|line| line.starts_with('['));
    let mut tables = headings.filter_map(|line| line.trim_start_matches('[').split(['.', ']']).next());
    let found = tables.find_map(|table| ProtocolConfig::all().find(|protocol| protocol.name() == table));
    found.map_or("raft", |protocol| protocol.keyword()).to_owned()
}

#[test]
fn the_guides_examples_work() {
    let mut problems = Problems::of("docs");
    let lessons = BTreeMap::from([("electing-a-leader".to_owned(), Some("agreement/electing-a-leader/".to_owned()))]);
    let glossary = examples().into_iter().find(|(kind, _)| kind == "toml glossary").expect("there is one").1;
    let mut targets = Targets { lessons, ..Targets::default() };
    targets.terms = super::glossary::read(&glossary, &targets, &mut problems);
    let site = Site { targets: &targets, here: "agreement/another/" };
    let mut page = String::new();
    let mut seen = BTreeMap::new();
    for (n, (kind, content)) in examples().into_iter().enumerate() {
        let toml = TomlText { text: &content, first_line: 1 };
        match kind.as_str() {
            "toml course" => drop(toml.parse::<CourseSpec>(&mut problems)),
            "toml front" => drop(toml.parse::<FrontSpec>(&mut problems)),
            "toml workshops" => drop(toml.parse::<WorkshopsSpec>(&mut problems)),
            "toml routes" => drop(toml.parse::<RoutesSpec>(&mut problems)),
            "toml symptoms" => drop(toml.parse::<SymptomsSpec>(&mut problems)),
            "toml lab" => {
                let lab = LAB.replace("fragment", &format!("fragment-{n}"));
                let lab = if content.starts_with("clients") { lab.replace("clients = 1\n", "") } else { lab };
                let lab = lab.replace("\"raft\"", &format!("\"{}\"", protocol_of(&content)));
                page.push_str(&format!("\n```lab{lab}\n{content}```\n"));
            }
            "markdown" => page.push_str(&content),
            "toml glossary" => {}
            "lab" | "history" | "predict" | "recall" | "notes" | "worksheet" | "real" => {
                page.push_str(&format!("\n```{kind}\n{content}```\n"));
            }
            "text" | "sh" => {}
            other => panic!("the guide has an example of an unknown kind, `{other}`"),
        }
        *seen.entry(kind).or_insert(0) += 1;
    }
    let read = page::read(&page, 1, Some(1), &site, &mut Default::default(), &mut problems);
    let told: Vec<String> = problems.into_vec().iter().map(ToString::to_string).collect();
    assert!(told.is_empty(), "{}", told.join("\n"));
    for kind in [
        "toml course",
        "toml front",
        "toml lab",
        "markdown",
        "lab",
        "history",
        "predict",
        "recall",
        "notes",
        "worksheet",
        "real",
    ] {
        assert!(seen.contains_key(kind), "the guide has an example of `{kind}`");
    }
    let report = crate::claims::replay_page(&read.page);
    let failed: Vec<String> = report.failed.iter().map(ToString::to_string).collect();
    assert!(report.holds() && report.replayed >= 5, "{}", failed.join("\n"));
}
