//! Mermaid blocks, with a stand-in for the renderer. `site-generator` tests the real one.

use course::{Drawing, LostLabel, ReadCache, Theme};

use super::fixture::{Fixture, Rendered, svg};

fn render(source: &str) -> Rendered {
    let mut fixture = Fixture::new();
    fixture.cache = ReadCache::with_diagram_renderer(|source, theme: Theme| match source.trim() {
        "invalid" => Err("no such diagram".to_owned()),
        "panic" => panic!("a bug in the renderer"),
        _ => Ok(Drawing {
            svg: svg(&format!("viewBox='0 0 850 100' class='{theme:?}'")),
            lost_labels: Vec::from_iter(
                source.contains("lost").then(|| LostLabel { line: 1, text: "lost".to_owned() }),
            ),
            start_percent: 40,
        }),
    });
    fixture.render(&format!("```mermaid\n{source}\n```"))
}

#[test]
fn a_diagram_has_a_picture_for_each_theme_a_description_and_its_text() {
    let Rendered { html, warnings, course } = render("graph TD\naccTitle: A \"cut\"\nA --> B");
    assert_eq!((warnings.as_str(), course.files.linked.len()), ("", 2));
    for expected in [
        r#"in-light-only" src="FILES/diagram.svg" alt="Flowchart: A &quot;cut&quot;" width="850""#,
        "in-dark-only",
        r#"data-start="40""#,
        "A --&gt; B\n</code></pre>\n</details></figure>",
    ] {
        assert!(html.contains(expected), "{html}");
    }
    assert!(course.files.linked.iter().all(|file| !String::from_utf8_lossy(&file.content).contains("<script")));
}

#[test]
fn a_lost_label_gets_a_warning_on_its_line() {
    let Rendered { html, warnings, .. } = render("graph TD\nA[lost]");
    assert!(warnings.starts_with("part/here.md:7: the diagram doesn't show the label `lost`"), "{warnings}");
    assert!(html.contains("<img"), "{html}");
}

#[test]
fn a_diagram_with_its_own_colours_has_one_picture() {
    let html = render("graph TD\nstyle A fill:#f9f").html;
    assert!(html.contains("<img class=\"image\"") && !html.contains("-only"), "{html}");
}

#[test]
fn what_is_not_drawn_is_shown_as_code_with_the_reason() {
    for (rendered, reason) in [
        (render("invalid"), "no such diagram"),
        (render("panic"), "the renderer failed"),
        (render(&"A --> B\n".repeat(3_000)), "it is longer than 20000 bytes"),
        (Fixture::new().render("```mermaid\ngraph TD\n```"), "this draft of `cutset` leaves out Mermaid"),
    ] {
        let expected = format!("part/here.md:5: this `mermaid` block is shown as code, not drawn; {reason}");
        assert!(rendered.warnings.starts_with(&expected), "{}", rendered.warnings);
        assert!(rendered.html.starts_with("<pre><code"), "{}", rendered.html);
    }
}

#[test]
fn a_page_has_a_limited_number_of_diagrams() {
    let Rendered { html, warnings, .. } = render(&["pie"; 51].join("\n```\n```mermaid\n"));
    assert_eq!(html.matches("<figure").count(), 50);
    assert!(warnings.contains("a page can have 50 diagrams"), "{warnings}");
}
