//! The manifest's logo and stylesheet.

use super::fixture::{Fixture, hide_digests, png};

#[test]
fn a_stylesheet_loads_local_files_only() {
    let mut fixture = Fixture::new();
    fixture.write_manifest("stylesheet = 'css/ours.css'");
    fixture.write("a (1).png", png(1, 1));
    fixture.write("css/font.woff2", "wOF2");
    fixture.write("css/more.css", "@import 'ours.css';");
    let untouched = "/* url(a) */ b { content: 'url(a)'; mask: url(#a), url(data:image/png,a) }";
    let lines = [
        ("@import url(https://example.org/a;b) screen;", ""),
        ("@import 'more.css' print;", r#"@import url("FILES/style.css") print;"#),
        ("@font-face { src: URL( font.woff2?v=1 ) }", r#"@font-face { src: url("FILES/font.woff2") }"#),
        ("a { mask: image-set('../a (1).png' 1x) }", r#"a { mask: image-set(url("FILES/a%20%281%29.png") 1x) }"#),
        ("a { background: red url('gone.png') }", "a { background: red url() }"),
        (untouched, untouched),
    ];
    fixture.write("css/ours.css", lines.map(|(written, _)| written).join("\r\n"));

    let page = fixture.render("Text.");
    let css = hide_digests(&String::from_utf8_lossy(&page.course.files.stylesheet.unwrap().content));
    assert_eq!(css, lines.map(|(_, published)| published).join("\n"));
    assert_eq!(page.course.files.stylesheet_assets.len(), 3);
    let places: Vec<_> = page.warnings.lines().filter_map(|line| line.split(": ").next()).collect();
    assert_eq!(places, ["css/more.css:1", "css/ours.css:1", "css/ours.css:5"]);
}

#[test]
fn an_unusable_logo_or_stylesheet_is_an_error() {
    let mut fixture = Fixture::new();
    for (key, expected) in [
        ("logo = 'gone.svg'", "there is no file"),
        ("logo = 'course.toml'", "not a picture"),
        ("logo = 'https://example.org/a.png'", "another site"),
        ("stylesheet = '../a.css'", "leads out"),
        ("stylesheet = 'course.toml'", "a .css file"),
    ] {
        fixture.write_manifest(key);
        let errors = fixture.read().unwrap_err();
        assert!(errors.starts_with("course.toml:1: ") && errors.contains(expected), "{errors}");
    }
}
