//! The page that `--html` writes.

use super::*;

fn page(text: &str) -> String {
    let (history, report) = judged(text, Level::Linearizable);
    html::render_page("a<i>.jsonl", &history, &report, Judging::default())
}

#[test]
fn it_is_whole_and_escaped_and_loads_nothing() {
    let page = page(
        "{\"process\":\"<b>\",\"type\":\"invoke\",\"f\":\"read\",\"key\":\"</title>\"}\n\
         {\"process\":\"<b>\",\"type\":\"ok\",\"f\":\"read\",\"value\":\"<script>&</script>\"}\n",
    );
    for hostile in ["<b>", "<i>", "</title>.", "http://", "https://", "url(", "src="] {
        assert!(!page.contains(hostile), "{hostile} is in:\n{page}");
    }
    assert_eq!(page.matches("<script").count(), 1, "only its own script is one:\n{page}");
    for part in [
        "<!DOCTYPE html>",
        "default-src 'none'",
        "prefers-color-scheme: dark",
        "&lt;script&gt;&amp;",
        "class=\"op core last\"",
        "which nobody had written.",
    ] {
        assert!(page.contains(part), "{part} is not in:\n{page}");
    }
}

/// A register of which somebody reads an old value after every thousandth write.
fn stale_now_and_then(writes: u32) -> String {
    let write = |value: u32| format!("0 invoke write {value}\n 0 ok write\n");
    let stale = |value: u32| format!("1 invoke read\n 1 ok read {}\n", value - 1);
    let all = (1..=writes).map(|value| {
        let read = if value % 1_000 == 0 { stale(value) } else { String::new() };
        format!("{}{read}", write(value))
    });
    lines(&all.collect::<String>())
}

#[test]
fn each_failure_of_a_long_history_is_drawn_with_what_is_near_and_leads_to_the_next() {
    let page = page(&stale_now_and_then(20_000));
    assert!(page.len() < 1 << 20, "{} bytes", page.len());
    for nth in 1..=20 {
        assert!(page.contains(&format!("id=\"failure-{nth}\"")), "failure {nth} is not shown");
        assert!(page.contains(&format!("href=\"#failure-{nth}\"")), "nothing leads to failure {nth}");
    }
    assert_eq!(page.matches("class=\"op core last\"").count(), 20, "each picture has the operation that fails");
    assert!(page.contains("operations not shown"));
}

#[test]
fn the_page_searches_within_the_limits_of_the_command() {
    let text =
        lines("0 invoke write 3\n 0 ok write\n 0 invoke write 4\n 0 ok write\n 1 invoke cas [3, 5]\n 1 ok cas true");
    let (history, report) = judged(&text, Level::Linearizable);
    let shows_failure = |steps| {
        let settings = Judging { limits: Limits { steps, ..Limits::default() }, ..Judging::default() };
        html::render_page("h", &history, &report, settings).contains("id=\"failure-1\"")
    };
    assert!(shows_failure(1_000));
    assert!(!shows_failure(0));
}
