//! The page that `--html` writes.

use super::*;

fn render_page(text: &str) -> String {
    let (history, report) = read_and_check(text, Level::Linearizable);
    html::render_page("a<i>.jsonl", &history, &report, CheckSettings::default())
}

#[test]
fn the_page_is_self_contained_and_escapes_the_history() {
    let page = render_page(
        "{\"process\":\"<b>\",\"type\":\"invoke\",\"f\":\"read\",\"key\":\"</title>\"}\n\
         {\"process\":\"<b>\",\"type\":\"ok\",\"f\":\"read\",\"value\":\"<script>&</script>\"}\n",
    );
    for hostile in ["<b>", "<i>", "</title>.", "http://", "https://", "url(", "src="] {
        assert!(!page.contains(hostile), "{hostile} is in:\n{page}");
    }
    assert_eq!(page.matches("<script").count(), 1, "the history must not add a script:\n{page}");
    for expected_text in [
        "<!DOCTYPE html>",
        "default-src 'none'",
        "prefers-color-scheme: dark",
        "&lt;script&gt;&amp;",
        "class=\"op core last\"",
        "which nobody had written.",
    ] {
        assert!(page.contains(expected_text), "{expected_text} is not in:\n{page}");
    }
}

/// Returns a register's history with a stale read after every thousandth write.
fn history_with_stale_reads(write_count: u32) -> String {
    let write = |value: u32| format!("0 invoke write {value}\n 0 ok write\n");
    let stale = |value: u32| format!("1 invoke read\n 1 ok read {}\n", value - 1);
    let events = (1..=write_count).map(|value| {
        let read = if value % 1_000 == 0 { stale(value) } else { String::new() };
        format!("{}{read}", write(value))
    });
    json_lines(&events.collect::<String>())
}

#[test]
fn each_failure_of_a_long_history_is_drawn_and_linked() {
    let page = render_page(&history_with_stale_reads(20_000));
    assert!(page.len() < 1 << 20, "{} bytes", page.len());
    for number in 1..=20 {
        assert!(page.contains(&format!("id=\"failure-{number}\"")), "failure {number} is not shown");
        assert!(page.contains(&format!("href=\"#failure-{number}\"")), "nothing links to failure {number}");
    }
    assert_eq!(page.matches("class=\"op core last\"").count(), 20, "each diagram marks its failing operation");
    assert!(page.contains("operations not shown"));
}

#[test]
fn the_page_searches_within_the_limits_of_the_command() {
    let text = json_lines(
        "0 invoke write 3\n 0 ok write\n 0 invoke write 4\n 0 ok write\n 1 invoke cas [3, 5]\n 1 ok cas true",
    );
    let (history, report) = read_and_check(&text, Level::Linearizable);
    let shows_failure = |steps| {
        let settings = CheckSettings { limits: Limits { steps, ..Limits::default() }, ..CheckSettings::default() };
        html::render_page("h", &history, &report, settings).contains("id=\"failure-1\"")
    };
    assert!(shows_failure(1_000));
    assert!(!shows_failure(0));
}
