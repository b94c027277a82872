//! Any Markdown gives a page that passes verification.

use sim::{DrawPurpose, KeyedRng, Time};

use super::blocks::{CHALLENGE, render_page};
use crate::postprocess::verify::scan::PageScan;

fn scan(markdown: &str) -> PageScan {
    PageScan::new(&render_page("lessons/ours/index.html", markdown))
}

#[test]
fn a_heading_never_takes_an_id_that_the_page_needs() {
    let lab = "```lab\nid = 'l'\ntitle = 'T'\ncaption = 'C'\nprotocol = 'raft'\nnodes = ['A', 'B', 'C']\n```\n";
    let markdown =
        format!("## A\nText.[^a]\n\n[^a]: Note.\n\n{lab}{CHALLENGE}```notes\nminutes = 1\nask = 'Why?'\n```\n");
    let headings: String = scan(&markdown).ids.iter().map(|id| format!("## {id}\n")).collect();
    assert_eq!(scan(&(markdown + &headings)).errors, [""; 0], "add these to `course`'s parse/gfm/anchors.rs");
}

#[test]
fn a_jumble_of_markdown_and_html_is_well_formed() {
    let pieces: Vec<&str> = "\n,\n,\n\n,\n\n,\n# ,\n## ,\n### ,\n> ,\n> [!TIP]\n> ,\n- ,\n- [ ] ,\n  ,\n|a|b|\n|-|-:|\n|,|,é ,x₂,\
        *,**,`,\",<,&#27;,\u{1b},{x},{{x,[,![,](#x),[^a],\n[^a]: ,www.e.org ,<details>,</details>,<summary>,<div>,</div>,<p>,\
        </p>,<b>,</b>,<table>,<td>,</table>,<li>,<h2>,</h2>,<h3 id=x>,<a href=#x>,</a>,<a name=y>,<img src=x>,<code>,<br/>"
        .split(',')
        .collect();
    for seed in 0..40 {
        let draw = |position| KeyedRng::new(seed).bits(DrawPurpose::Fault, position, Time::ZERO, 0) as usize;
        let jumble: String = (0..600).map(|position| pieces[draw(position) % pieces.len()]).collect();
        assert_eq!(scan(&format!("{jumble}\n{CHALLENGE}")).errors, [""; 0], "{jumble}");
    }
}
