//! A lesson's own words for a lab's run: what is read, and what an author is told.

use crate::common;

use course::Course;
use course::LabBlock;
use labs::{Said, Thing};
use sim::{ProcessId, Time};

/// A home page with a lab, whose block ends with what is tested: its first line is line 24.
fn read(keys: &str) -> Result<Course, String> {
    const MAP: &str = "title = \"T\"\npromise = \"P\"\npart = []\n";
    let lab = "id = \"shop\"\ntitle = \"T\"\ncaption = \"C\"\nprotocol = \"regions\"\nnodes = [\"A\", \"B\", \"C\"]\nclients = 2\n\
               seed = 1\nuntil = \"6s\"\nposter = \"1s\"\n[regions]\npieces = 2\n[[at]]\ntime = \"2s\"\n\
               do = { take = { client = \"c1\", key = \"stock\", count = 1 } }\n";
    // What belongs to the lab itself stands before its tables.
    let (own, tables) = keys.split_at(keys.find('[').filter(|_| keys.starts_with('[')).unwrap_or(keys.len()));
    let lab = lab.replace("[regions]\n", &format!("{own}[regions]\n"));
    let home = [common::HOME, "\n```lab\n", &lab, tables, "```\n"].concat();
    common::read(&[("course.toml", MAP), ("home.md", &home)])
}

#[track_caller]
fn lab(keys: &str) -> LabBlock {
    let course = read(keys).expect("the lab is without fault");
    course.home.page.lab("shop").expect("the page has it").clone()
}

#[track_caller]
fn refused(keys: &str, expected: &str) {
    assert_eq!(read(keys).expect_err("the lab should be refused"), expected);
}

#[test]
fn sentences_tell_the_run_and_values_are_filled_in() {
    let block = lab(
        "says = [{ at = \"1s\", text = \"*A*'s shop is open.\" }, { at = \"3s\", text = \"{{1 + 1}} lamps, {{shop 3s acknowledged}} sold.\" }]\n",
    );
    let said = |at, text: &str| Said { at: Time(at), text: text.to_owned(), ..Said::default() };
    assert_eq!(block.lesson_text.says, [said(1_000_000, "*A*’s shop is open."), said(3_000_000, "2 lamps, 1 sold.")]);
}

#[test]
fn sentences_stand_in_order_within_the_run_and_are_short() {
    refused(
        "says = [{ at = \"7s\", text = \"Late.\" }]\n",
        "home.md:18: this sentence is about 7000 ms, after the run's end at 6000 ms; choose an earlier time or raise `until`",
    );
    refused(
        "says = [\n  { at = \"2s\", text = \"Two.\" },\n  { at = \"1s\", text = \"One.\" },\n]\n",
        "home.md:20: this sentence is about 1000 ms, and the one before it about 2000 ms; write them in the order of time, \
         each with a moment of its own",
    );
    let long = format!("says = [{{ at = \"1s\", text = \"*A*{}\" }}]\n", "a".repeat(90));
    refused(&long, "home.md:18: this sentence has 91 characters; say it in 90, or in two sentences with a moment each");
}

#[test]
fn what_is_at_stake_is_named_and_every_name_is_looked_up() {
    let block = lab(
        "[stake]\npeople = { c2 = \"Ben\", c1 = \"Ana\" }\nserved = \"has a lamp\"\n[stake.shelf]\nkey = \"stock\"\n\
                     thing = \"lamp\"\nthings = \"lamps in stock\"\nsides = { The_west = [\"B\", \"C\"], The_east = [\"A\"] }\n",
    );
    let stake = block.lesson_text.stake;
    assert_eq!(stake.people.named, [(ProcessId(3), "Ana".to_owned()), (ProcessId(4), "Ben".to_owned())]);
    let shelf = stake.shelf.unwrap();
    assert_eq!((shelf.thing, &*shelf.sides[0].0, &*shelf.sides[1].0), (Thing::Lamp, "The_east", "The_west"));
    refused(
        "[stake]\npeople = { c3 = \"Cleo\" }\n",
        "home.md:24: there is no client `c3` in this lab; did you mean `c1`?",
    );
    refused(
        "[stake.ledger]\nkey = \"stocks\"\ntold = \"T\"\nrecorded = \"R\"\n",
        "home.md:24: nobody asks for the key `stocks`; did you mean `stock`?",
    );
}

#[test]
fn a_labs_own_row_holds_one_to_three_controls() {
    let row = lab("row = [\"*A* [up / down](<do: restart = 'A' | crash = 'A'>)\", \"[Buy](<do: take = { client = 'c1', key = 'stock', count = 1 }>)\"]\n").row;
    assert!(row.starts_with("<div class=\"row-control\" role=\"group\" aria-label=\"A\"><span><span class=\"nd\">A</span> </span><span class=\"control\" data-evidence=\"shop\" data-switch>"), "{row}");
    assert!(
        row.contains(" aria-pressed=\"true\">up</button>") && row.contains(" aria-pressed=\"false\">down</button>"),
        "{row}"
    );
    assert!(
        row.contains("</div><div class=\"row-control\"><span class=\"control\" data-evidence=\"shop\"><button"),
        "{row}"
    );
    refused(
        "row = [\"Nothing\"]\n",
        "home.md:18: there are 0 controls here, not one; write one link to `set:`, `do:` or `play:`, with words before it if you like",
    );
    refused(
        "row = [\"[x](<play: 9s>)\"]\n",
        "home.md:18: lab `shop` ends at 6000 ms, before 9000 ms; choose an earlier time or raise `until`",
    );
    let four = ["\"[x](<play: 1s>)\""; 4].join(", ");
    refused(
        &format!("row = [{four}]\n"),
        "home.md:18: a lab's row has room for 3 controls; keep those that tell the story",
    );
}
