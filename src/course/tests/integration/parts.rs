//! The parts of a lesson beside its prose and labs: what is wrong with them is told with file and line, and what a
//! whole lesson lacks is found.

use crate::common;

use course::Block;
use course::{Course, claims, whole};

fn map() -> String {
    common::map("part", &["one", "two", "three"])
}

const GLOSSARY: &str = r#"[[term]]
term = "fail over"
definition = "To let another take *A*'s place."
lesson = "two"
also = ["failover"]
not = ["fail-over"]
"#;

/// Lesson 2, without a fault. Its lab's challenge is prevented by a step that a leader takes by itself.
const LESSON: &str = r#"+++
number = 2
title = "Two"
deck = "D"
minutes = 10
goals = ["say what it is"]
misconception = "It works."
takeaways = ["One vote a term."]

[incident]
title = "Told"
who = "Somebody"
date = "1 May 2020"
url = "https://example.org/told"

[[sources]]
title = "Told"
url = "https://example.org/told"
+++

It can [fail over](term:fail-over), with {{first 20s elections}} election in all.

```lab
id = "first"
title = "A lab"
point = "One leads."
caption = "Three nodes."
leaves_out = "Everything but *messages*."
protocol = "raft"
nodes = ["A", "B", "C"]
clients = 1
seed = 7
until = "20s"
poster = "2s"

[challenge]
goal = "Do it."
fault_budget = 1

[[challenge.goals]]
text = "Two leaders"
reach = { leaders_at_once = { count = 2, for = "5s" } }

[[challenge.solution]]
time = "3s"
do = { isolate = "leader" }

[challenge.prevented]
faults = 4
seeds = 6

[challenge.prevented.set.raft]
check_quorum = true
```

```notes
minutes = 10
ask = "Who leads?"
```

## Once {#incident}

It broke.

```recall
question = "What is *it*?"
answer = "This."
from = "one"
```
"#;

fn read(lesson: &str, glossary: &str) -> Result<Course, String> {
    let map = map();
    let files =
        [("course.toml", &*map), ("home.md", common::HOME), ("glossary.toml", glossary), ("part/two.md", lesson)];
    common::read(&files)
}

/// With `from` replaced by `to`, the lesson is refused with exactly this.
#[track_caller]
fn check(from: &str, to: &str, expected: &str) {
    assert!(LESSON.contains(from), "the lesson has `{from}`");
    let told = read(&LESSON.replacen(from, to, 1), GLOSSARY).expect_err("the lesson should be refused");
    assert_eq!(told, format!("part/two.md:{expected}"));
}

fn course() -> Course {
    read(LESSON, GLOSSARY).expect("the lesson is without fault")
}

#[test]
fn the_parts_of_a_lesson_are_read() {
    let course = course();
    let page = &course.lesson("two").unwrap().page;
    let Block::Html(prose) = &page.body[0] else { panic!("prose comes first") };
    assert_eq!(
        prose,
        "<p>It can <span class=\"unbroken\"><button type=\"button\" class=\"term\" popovertarget=\"t-fail-over\">fail over</button>\
         <span popover class=\"def\" id=\"t-fail-over\">To let another take <span class=\"nd\">A</span>\u{2019}s \
         place.</span>,</span> with 1 election in all.</p>\n"
    );
    assert_eq!(page.labs().next().unwrap().leaves_out, "Everything but <em>messages</em>.");
    let notes = page.notes().next().unwrap();
    assert_eq!((notes.minutes, &*notes.ask, &*notes.show), (10, "Who leads?", ""));
    assert_eq!((&*page.recalls[0].question, &*page.recalls[0].from), ("What is <em>it</em>?", "one"));
    assert_eq!(course.glossary[0].id, "fail-over");
}

#[test]
fn a_term_is_spelled_as_the_glossary_does_and_marked_once() {
    let marked = "[fail over](term:fail-over)";
    check(marked, "[Failover](term:failover)", "21: the glossary has no term `failover`; did you mean `fail-over`?");
    check(
        marked,
        "[fails over](term:fail-over)",
        "21: the glossary does not write `fail over` as `fails over`; write `fail over`, or add the other to `also`",
    );
    check(marked, "Fail-over", "21: the course does not say `fail-over`; write `fail over`");
    check(
        "It broke.",
        "It did [fail over](term:fail-over).",
        "63: the term `fail over` is marked twice on this page; mark its first use only",
    );
    check(
        "ask = \"Who leads?\"",
        "ask = \"[fail over](term:fail-over)?\"",
        "58: a term can't be marked here; mark it in the lesson's text",
    );
}

#[test]
fn the_glossary_names_lessons_that_exist_and_each_term_once() {
    let told = |from: &str, to: &str| read(LESSON, &GLOSSARY.replace(from, to)).unwrap_err();
    assert_eq!(told("\"two\"", "\"tow\""), "glossary.toml:4: there is no lesson `tow`; did you mean `two`?");
    let twice = read(LESSON, &format!("{GLOSSARY}\n{GLOSSARY}")).unwrap_err();
    assert_eq!(twice, "glossary.toml:9: `fail over` is already explained; line 2 does it");
    assert_eq!(
        told("take *A*'s", "[take](lesson:two)"),
        "glossary.toml:3: a definition has no links; take the link out: the glossary links the lesson"
    );
}

#[test]
fn a_value_names_a_lab_a_moment_and_a_measure() {
    let value = "{{first 20s elections}}";
    let form = "write {{lab moment what}}, such as {{two-leaders 4s leaders}}";
    check(value, "{{frst 20s elections}}", "21: there is no lab `frst` on this page; did you mean `first`?");
    check(value, "{{first}}", &format!("21: this is not a value; {form}; not first"));
    check(value, "{{first soon leaders}}", &format!("21: `soon` is not a moment; {form}; not first soon leaders"));
    check(
        value,
        "{{first 21s leaders}}",
        "21: this value is of 21000 ms, after the end of lab `first` at 20000 ms; choose an earlier time or raise `until`",
    );
    check(value, "{{first 2s epoch D}}", "21: lab `first` has nothing to measure as `epoch D`");
    check(value, "{{first 2s leaders", "21: a value is not closed; write {{lab moment what}}, or \\{{ for two braces");
    check(value, "{{first 2s goodput 1s}}", "21: lab `first` has nothing to measure as `goodput 1s`");
    check(value, "{{2 * / 3}}", "21: `2 * / 3` can't be worked out");
    let elsewhere =
        |line| format!("{line}: a value can't stand here; say it in the text, or write \\{{{{ for two braces");
    check("\"One vote a term.\"", "\"{{first 2s leaders}}\"", &elsewhere(8));
}

#[test]
fn a_recall_is_about_an_earlier_lesson() {
    check("from = \"one\"", "from = \"own\"", "68: there is no lesson `own`; did you mean `one`?");
    for id in ["two", "three"] {
        let told = format!(
            "65: `{id}` does not come before this lesson; ask about an earlier one; only lesson 1 may ask about itself"
        );
        check("from = \"one\"", &format!("from = \"{id}\""), &told);
    }
}

#[test]
fn notes_say_something_and_take_a_while() {
    check("ask = \"Who leads?\"\n", "", "56: these notes say nothing; add `ask`, `show` or `warn`");
    check("minutes = 10\nask", "minutes = 0\nask", "57: `minutes = 0` is not plausible for one note; write 1 to 30");
}

#[test]
fn what_prevents_a_challenge_is_another_lab_that_can_be_run() {
    check("check_quorum = true", "check_quorum = false", "48: `set` changes nothing; set what prevents it");
    check(
        "check_quorum = true",
        "check_quorom = true",
        "48: with what is set here, the lab is wrong: unknown key `check_quorom` in [raft]; did you mean `check_quorum`?",
    );
    check("seeds = 6", "seeds = 1001", "50: `seeds` can't be 1001; choose 1 to 1000");
    check(
        "seeds = 6",
        "kinds = [\"cutt\"]",
        "50: there is no kind of fault `cutt`; the kinds are cut, partition, partition-one-way, isolate, crash, torn, \
         pause, slow, drift, step, shape, drop, delay, duplicate, expire, request, transfer, members, compact, wipe, \
         lie, wild-drift",
    );
}

#[test]
fn what_is_prevented_is_searched_for() {
    let report = claims::replay(&course());
    assert_eq!(report.searched, 7);
    assert_eq!(report.failed, []);
    let open = LESSON.replace("check_quorum = true", "pre_vote = true");
    let report = claims::replay(&read(&open, GLOSSARY).unwrap());
    let told: Vec<String> = report.failed.iter().map(ToString::to_string).collect();
    assert!(told[0].contains("part/two.md:48: lab first: claimed that the challenge is prevented; found: its solution reaches the goals at "), "{told:?}");
}

#[test]
fn what_a_whole_lesson_lacks_is_found() {
    let lacks = |lesson: &str| -> Vec<String> {
        let found = whole::missing(&read(lesson, GLOSSARY).unwrap());
        found.into_iter().map(|problem| format!("{}: {}", problem.line, problem.what)).collect()
    };
    let always = [
        "1: no real system is named",
        "1: too few labs: 1",
        "1: too few questions about earlier lessons: 1",
        "1: too few questions before a lab: 0",
        "1: words of prose: 14",
        "65: the lesson `one` is still to come",
    ];
    assert_eq!(lacks(LESSON), always);
    for (from, to, lack) in [
        ("misconception = \"It works.\"\n", "", "1: no misconception is met"),
        ("goals = [\"say what it is\"]", "goals = []", "1: the lesson has no goals"),
        (
            "[[sources]]\ntitle = \"Told\"\nurl = \"https://example.org/told\"",
            "[[sources]]\ntitle = \"Told\"\nurl = \"https://example.org\"",
            "1: the incident's own account is not among the sources",
        ),
        (" {#incident}", "", "1: no section tells of the incident"),
        ("leaves_out = \"Everything but *messages*.\"\n", "", "23: lab `first` does not say what its model leaves out"),
        ("point = \"One leads.\"\n", "", "23: lab `first` has no point"),
        ("One leads.", "One leads. Two follow.", "23: lab `first` has more than one point"),
        (
            "It broke.\n",
            "It broke.\n\n## Then\n\nFor 43 minutes.\n",
            "67: no lab of this page has the number 43, and its paragraph names no source",
        ),
        (
            "```notes\n",
            "```predict\nid = \"who\"\nquestion = \"Who leads?\"\nchoices = [\"*A*.\", \"*B*.\"]\nanswer = \"a\"\n\
             lab = \"first\"\nat = \"2s\"\nbecause = \"It does.\"\n```\n\n```notes\n",
            "56: nothing shows that the answer to `who` is right",
        ),
        ("minutes = 10\nask", "minutes = 5\nask", "1: the speaker notes take 5 minutes, the lesson 10"),
        ("minutes = 10\ngoals", "minutes = 8\ngoals", "1: its 8 minutes are not what 14 words and the labs take"),
        ("minutes = 10\ngoals", "minutes = 60\ngoals", "1: its 60 minutes are not what 14 words and the labs take"),
        ("[fail over](term:fail-over)", "fail over", "1: the glossary says that this lesson introduces `fail over`"),
    ] {
        let found = lacks(&LESSON.replacen(from, to, 1));
        assert!(found.contains(&lack.to_owned()), "{lack}: {found:?}");
    }
}

#[test]
fn choices_are_shown_in_any_order_that_has_each_once() {
    let asked = |order: &str| {
        let question = "id = 'who'\nquestion = 'Who?'\nchoices = ['A.', 'B.', 'C.']\nanswer = 'c'\nlab = 'first'\nat = '2s'\nbecause = 'So.'";
        read(&format!("{LESSON}\n```predict\n{question}\norder = '{order}'\n```\n"), GLOSSARY)
    };
    let course = asked("cab").unwrap();
    let question = course.lesson("two").unwrap().page.predicts().next().unwrap();
    assert_eq!((&question.order[..], question.answer, question.answer_shown()), (&[2, 0, 1][..], 2, 0));
    for wrong in ["ab", "aab", "abcd"] {
        assert!(asked(wrong).unwrap_err().ends_with("this is no order of the choices; write each of a, b, c once"));
    }
}

#[test]
fn a_track_that_skips_what_its_lessons_build_on_is_read_with_a_warning() {
    let second = LESSON.replace("minutes = 10\ngoals", "minutes = 10\nbuilds_on = ['one']\ngoals");
    let first = "+++\nnumber = 1\ntitle = 'One'\ndeck = 'D'\nminutes = 1\ngoals = []\ntakeaways = []\n+++\n";
    let track = |keys: &str| {
        let page =
            format!("+++\ntitle = 'W'\ndeck = 'D'\n[[track]]\ntitle = 'T'\n{keys}\n+++\n## Tracks {{#tracks}}\n");
        let map = map();
        let course = [("course.toml", &*map), ("home.md", common::HOME), ("glossary.toml", GLOSSARY)];
        common::read(&[course, [("part/one.md", first), ("part/two.md", &second), ("workshops.md", &page)]].concat())
    };
    assert_eq!(track("lessons = ['one', 'two']\nbreaks = { one = 5 }").err(), None);
    for lessons in ["lessons = ['two']", "lessons = ['two', 'one']"] {
        let warnings = whole::missing(&track(lessons).unwrap());
        assert!(warnings.iter().any(|warning| warning.what == "`two` builds on `one`, which the track has not taught"));
    }
    assert!(track("lessons = ['one']\nbreaks = { two = 5 }").unwrap_err().contains("no lesson `two` for this break"));
}

#[test]
fn a_picture_is_refused_where_there_is_nothing_for_it_to_draw() {
    let told = "36: this picture needs a system under load with one tier; leave `picture` out";
    check("\n[challenge]", "[stake]\npicture = 'load'\n[challenge]", told);
}

#[test]
fn a_lab_under_load_is_drawn_as_queues_by_default_and_by_the_older_names() {
    for stake in ["", "stake.picture = 'load'", "stake.picture = 'traffic'"] {
        let lab = "id = 'shop'\ntitle = 'T'\ncaption = 'C.'\nprotocol = 'load'\nnodes = ['api']\nclients = 1\nseed = 1\n\
                   until = '5s'\nload.tier = [{ name = 'service', nodes = ['api'] }]";
        let course = read(&format!("{LESSON}\n```lab\n{lab}\n{stake}\n```\n"), GLOSSARY).unwrap();
        let block = course.lesson("two").unwrap().page.lab("shop").unwrap();
        assert_eq!(block.lesson_text.stake.scene(), Some(model::view::scene::SceneKind::Queue), "{stake}");
    }
}
