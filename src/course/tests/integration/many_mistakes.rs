//! The messages about a file with very many or very long names stay short.

use course::lab_file;
use course::problem::suggest;

#[test]
fn a_long_list_of_options_is_cut_short() {
    let options: Vec<String> = (1..=250).map(|number| number.to_string()).collect();
    assert!(suggest("unknown", options.iter().map(String::as_str)).ends_with(", 99, 100 and 150 more"));
}

#[test]
fn the_spelling_of_a_very_long_name_is_not_compared() {
    for (length, expected) in [(100, "did you mean"), (101, "choose from")] {
        assert!(suggest(&"a".repeat(length), ["a".repeat(length + 1).as_str()]).starts_with(expected));
    }
}

#[test]
fn every_unknown_name_is_reported_but_only_the_first_get_suggestions() {
    let nodes: Vec<String> = (0..100).map(|number| format!("node-{number}")).collect();
    let unknown = "'X',\n".repeat(300);
    let lab = format!("protocol = 'load'\nnodes = {nodes:?}\n[[load.tier]]\nname = 'web'\nnodes = [\n{unknown}]");
    let problems = lab_file::parse("a.toml", &lab).unwrap_err();
    assert!(problems.iter().map(|problem| problem.line).eq(6..306), "{}", problems[0]);
    assert_eq!(problems.iter().filter(|problem| problem.to_string().contains("choose from")).count(), 200);
}
