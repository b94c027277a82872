//! The text that a lesson adds to a lab: `says`, `[stake]` and `row`.

use crate::common;

use course::Course;
use course::LabBlock;
use labs::{ItemIcon, LessonSentence};
use sim::{ProcessId, Time};

/// Reads a home page whose lab has extra TOML: top-level keys from line 18, or tables from line 23.
fn read(extra_toml: &str) -> Result<Course, String> {
    const MANIFEST: &str = "title = \"T\"\npromise = \"P\"\npart = []\n";
    let lab = "id = \"shop\"\ntitle = \"T\"\ncaption = \"C\"\nprotocol = \"regions\"\nnodes = [\"A\", \"B\", \"C\"]\nclients = 2\n\
               seed = 1\nuntil = \"6s\"\nposter = \"1s\"\n[regions]\npieces = 2\n[[at]]\ntime = \"2s\"\n\
               do = { take = { client = \"c1\", key = \"stock\", count = 1 } }\n";
    let (top_level, tables) = if extra_toml.starts_with('[') { ("", extra_toml) } else { (extra_toml, "") };
    let lab = lab.replace("[regions]\n", &format!("{top_level}[regions]\n"));
    let home = [common::HOME, "\n```lab\n", &lab, tables, "```\n"].concat();
    common::read(&[("course.toml", MANIFEST), ("home.md", &home)])
}

#[track_caller]
fn read_lab(extra_toml: &str) -> LabBlock {
    let course = read(extra_toml).expect("the lab is valid");
    course.home.page.lab("shop").expect("the page has the lab").clone()
}

#[track_caller]
fn assert_error(extra_toml: &str, expected: &str) {
    assert_eq!(read(extra_toml).expect_err("the lab is invalid"), expected);
}

#[test]
fn sentences_are_rendered_with_their_values() {
    let block = read_lab(
        "says = [{ at = \"1s\", text = \"*A*'s shop is open.\" }, { at = \"3s\", text = \"{{1 + 1}} lamps, {{shop 3s acknowledged}} sold.\" }]\n",
    );
    let sentence = |at, text: &str| LessonSentence { at: Time(at), text: text.to_owned(), ..LessonSentence::default() };
    assert_eq!(
        block.lesson_text.sentences,
        [sentence(1_000_000, "*A*’s shop is open."), sentence(3_000_000, "2 lamps, 1 sold.")]
    );
}

#[test]
fn sentences_must_be_short_ordered_and_within_the_run() {
    assert_error(
        "says = [{ at = \"7s\", text = \"Late.\" }]\n",
        "home.md:18: this sentence is at 7000 ms, after the run's end at 6000 ms; choose an earlier time or raise `until`",
    );
    assert_error(
        "says = [\n  { at = \"2s\", text = \"Two.\" },\n  { at = \"1s\", text = \"One.\" },\n]\n",
        "home.md:20: this sentence is at 1000 ms, but the previous one is at 2000 ms; give them increasing times",
    );
    let long = format!("says = [{{ at = \"1s\", text = \"*A*{}\" }}]\n", "a".repeat(90));
    assert_error(
        &long,
        "home.md:18: this sentence has 91 characters; shorten it to 90, or split it into two sentences",
    );
}

#[test]
fn every_name_in_a_stake_is_looked_up() {
    let block = read_lab(
        "[stake]\npeople = { c2 = \"Ben\", c1 = \"Ana\" }\nserved = \"has a lamp\"\n[stake.shelf]\nkey = \"stock\"\n\
                     thing = \"lamp\"\nthings = \"lamps in stock\"\nsides = { The_west = [\"B\", \"C\"], The_east = [\"A\"] }\n",
    );
    let stake = block.lesson_text.stake;
    assert_eq!(stake.people.names, [(ProcessId(3), "Ana".to_owned()), (ProcessId(4), "Ben".to_owned())]);
    let shelf = stake.inventory.unwrap();
    assert_eq!((shelf.icon, &*shelf.sides[0].0, &*shelf.sides[1].0), (ItemIcon::Lamp, "The_east", "The_west"));
    assert_error(
        "[stake]\npeople = { c3 = \"Cleo\" }\n",
        "home.md:24: there is no client `c3` in this lab; did you mean `c1`?",
    );
    assert_error(
        "[stake.ledger]\nkey = \"stocks\"\ntold = \"T\"\nrecorded = \"R\"\n",
        "home.md:24: no client uses the key `stocks`; did you mean `stock`?",
    );
}

#[test]
fn a_row_holds_one_to_three_controls() {
    let row = read_lab("row = [\"*A* [up / down](<do: restart = 'A' | crash = 'A'>)\", \"[Buy](<do: take = { client = 'c1', key = 'stock', count = 1 }>)\"]\n").control_row;
    assert!(row.starts_with("<div class=\"row-control\" role=\"group\" aria-label=\"A\"><span><span class=\"nd\">A</span> </span><span class=\"control\" data-evidence=\"shop\" data-switch>"), "{row}");
    assert!(
        row.contains(" aria-pressed=\"true\">up</button>") && row.contains(" aria-pressed=\"false\">down</button>"),
        "{row}"
    );
    assert!(
        row.contains("</div><div class=\"row-control\"><span class=\"control\" data-evidence=\"shop\"><button"),
        "{row}"
    );
    assert_error(
        "row = [\"Nothing\"]\n",
        "home.md:18: there are 0 controls here, not one; write one link to `set:`, `do:` or `play:`, with words before it if you like",
    );
    assert_error(
        "row = [\"[x](<play: 9s>)\"]\n",
        "home.md:18: lab `shop` ends at 6000 ms, before 9000 ms; choose an earlier time or raise `until`",
    );
    let four = ["\"[x](<play: 1s>)\""; 4].join(", ");
    assert_error(
        &format!("row = [{four}]\n"),
        "home.md:18: a lab's row can have at most 3 controls; keep those that matter most",
    );
}
