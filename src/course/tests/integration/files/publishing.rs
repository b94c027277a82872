//! The rules for which files are published, and under which names.

use std::fs;

use super::fixture::{Fixture, png};

#[test]
fn a_file_that_a_browser_could_run_gets_another_extension() {
    let mut fixture = Fixture::new();
    for (name, content, suffix) in [
        ("a.CSV", "1", ""),
        ("a.txt", "<html>", ""),
        ("a.tar.gz", "\0", ""),
        ("a.html", "text", ".txt"),
        ("a.xml", "<a/>", ".txt"),
        ("a.js", "1", ".txt"),
        ("a.yaml", "\n<html>", ".txt"),
        ("Makefile", "all:", ".txt"),
        ("a.svgz", "\0", ".bin"),
        ("a.html.gz", "\0", ".bin"),
        ("a.html.br", "\0", ".bin"),
    ] {
        fixture.write(name, content);
        let page = fixture.render(&format!("[it](/{name})"));
        assert_eq!(page.html, format!("<a href=\"FILES/{name}{suffix}\">it</a>"));
        assert_eq!(page.course.files.linked[0].content, content.as_bytes());
    }
}

#[test]
fn hidden_files_and_files_outside_the_folder_are_refused() {
    let mut fixture = Fixture::new();
    for path in [".env", ".git/a.png", ".aws/config", ".a.png"] {
        fixture.write(path, png(1, 1));
        fixture.assert_refused(&format!("/{path}"), "is hidden");
    }
    fixture.write("../a.txt", "secret");
    for address in ["../../a.txt", "/../a.txt", "%2e%2e%2f..%5ca.txt", "site:../a.txt"] {
        fixture.assert_refused(address, "leads out");
    }
    fixture.assert_refused(&fixture.path("../a.txt").display().to_string(), "there is no file");
}

#[test]
#[cfg(unix)]
fn symbolic_links_are_judged_by_their_targets() {
    let mut fixture = Fixture::new();
    for path in ["../a.txt", ".env", "inside.txt"] {
        fixture.write(path, "text");
    }
    for (link, target) in [("part/up", ".."), ("part/env.txt", ".env"), ("part/ok.txt", "inside.txt")] {
        std::os::unix::fs::symlink(fixture.path(target), fixture.path(link)).unwrap();
    }
    fixture.assert_refused("up/a.txt", "leads out");
    fixture.assert_refused("env.txt", "is hidden");
    assert_eq!(fixture.render("[it](ok.txt)").course.files.linked.len(), 1);

    fs::rename(fixture.path("part/index.md"), fixture.path("../shared.md")).unwrap();
    std::os::unix::fs::symlink(fixture.path("../shared.md"), fixture.path("part/index.md")).unwrap();
    assert!(fixture.read().is_ok(), "courses can share a lesson that was written for Cutset");
    fixture.write("../shared.md", "secret");
    assert!(fixture.read().unwrap_err().starts_with("part/index.md: this leads out of the course's folder"));
}

#[test]
fn files_have_a_limit_each_and_in_total() {
    let mut fixture = Fixture::new();
    fs::File::create(fixture.path("part/big.zip")).unwrap().set_len(3 << 30).unwrap();
    fixture.assert_refused("big.zip", "has 3072 MiB, and the limit is 10 MiB");

    let mut markdown = String::new();
    for number in 1..=11 {
        fs::File::create(fixture.path(&format!("part/{number}.zip"))).unwrap().set_len(10 << 20).unwrap();
        markdown += &format!("[once]({number}.zip) [twice](./{number}.zip)\n");
    }
    for _read in ["fresh", "cached"] {
        let page = fixture.render(&markdown);
        assert_eq!(page.course.files.linked.len(), 10);
        assert!(page.warnings.starts_with("part/here.md:15: `11.zip` would take"), "{}", page.warnings);
    }
}
