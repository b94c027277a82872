//! TeX becomes MathML, and other dollar signs stay text.

use crate::github_markdown::{assert_contains, read, try_read};

#[test]
fn each_of_githubs_forms_is_typeset() {
    let square = "<msup><mi>x</mi><mn>2</mn></msup></math>";
    for markdown in ["Is $x^2$ even?", "Is $`x^2`$ even?", "| a |\n|-|\n| $x^2$ |", "## Why $x^2$"] {
        assert_contains(markdown, &format!("<math alttext=\"x^2\">{square}"));
    }
    for markdown in ["$$x^2$$", "$$\nx^2\n$$", "```math\nx^2\n```"] {
        assert_contains(markdown, &format!("display=\"block\">{square}"));
    }
}

/// Returns the symbols of a page's formulas, with `/` at the end of a row and `_` before a subscript's base.
#[track_caller]
fn symbols(markdown: &str) -> String {
    let html = read(markdown).html.replace("</mtr><mtr", "/<mtr").replace("<msub>", "_");
    let formulas = html.split("<math").skip(1).filter_map(|rest| rest.split("</math>").next());
    let text: String =
        formulas.flat_map(|math| math.split('<')).filter_map(|tag| Some(tag.split_once('>')?.1)).collect();
    text.replace("&nbsp;", "")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&")
        .replace(char::is_whitespace, "")
}

#[test]
fn markdowns_escapes_mean_what_they_do_on_github() {
    for (tex, expected) in [
        (r"9\\% \times 2", "9%×2"),
        (r"\\{x, y\\}", "{x,y}"),
        (r"\\\{x\\\}", "{x}"),
        (r"5\\,a\\;b\\:c\\!d", "5abcd"),
        (r"\\#a \\& b", "#a&b"),
        (r"c = \\$5", "c=$5"),
        (r"\\|x\\|", "‖x‖"),
        (r"\text{a\\_b} + \text{c\_d}", "a_b+c_d"),
        (r"x\_i + y\_{12}", "_xi+_y12"),
        (r"a\*b \[c\] \< d", "a∗b[c]<d"),
        (r"a &lt; b &#62; c", "a<b>c"),
        (r"\\alpha \\leq 1", "α≤1"),
        (r"\left\\{ x \right.", "{x"),
        (r"\begin{matrix} \\{a\\} \\\\ b \\\ c \end{matrix}", "{a}/b/c"),
        (r"\\begin{matrix} \\alpha \\\\ b \\end{matrix}", "α/b"),
    ] {
        for markdown in [format!("${tex}$"), format!("$$\n{tex}\n$$")] {
            assert_eq!(symbols(&markdown).replace('\u{2063}', ""), expected, "{markdown}");
        }
    }
    assert_eq!(symbols("| a |\n|-|\n| $\\|x\\| \\\\%$ |"), "|x|%");
    assert_contains("$x$ `\\left\\\\{`", r"<code>\left\\{</code>");
}

#[test]
fn plain_tex_keeps_its_meaning() {
    for (tex, expected) in [
        (r"\{9\%\,a\} \|x\|", "{9%a}‖x‖"),
        (r"99.5% \times 2", "99.5%×2"),
        (r"max\_size \operatorname{a\_b}", "max_sizea_b"),
        (r"\text{a_b^2 & 5 % c} + #d", "a_bˆ2&5%c+#d"),
        (r"\text{if $x \le 1$ holds}", "ifx≤1holds"),
        (r"\begin{matrix} a\\b\\{c}\\[2pt] d\\\alpha \end{matrix}", "a/b/c/d/α"),
        (r"\begin{aligned} a &= b\\&= c \end{aligned}", "a=b/=c"),
        ("a \\\\\n% A remark.\nb \\\\", "a/b"),
        (r"\begin{equation} a \\ b \label{c} \end{equation}", "a/b"),
        (r"\displaylines{a \\ b}", "a/b"),
        (r"\begin{multline} a \\ b \end{multline}", "a/b"),
        (r"N = X \tag{2}", "N=X(2)"),
        (r"\tag*{A} x", "xA"),
        (r"a \tag 1 \\ b \tag{2}", "a(1)/b(2)"),
        (r"\begin{aligned} a \\ b \end{aligned} \tag{3}", "a/b(3)"),
        (r"\begin{align} a \tag{4} \\ b \end{align}", "a(4)/b"),
        (r"\substack{a \\ b} \mbox{c} \textnormal{d}", "a/bcd"),
    ] {
        for markdown in [format!("$$\n{tex}\n$$"), format!("```math\n{tex}\n```")] {
            assert_eq!(symbols(&markdown), expected, "{markdown}");
        }
    }
    assert_eq!(symbols(r"$`x\_i`$"), "x_i");
}

#[test]
fn boxes_and_colours_are_kept() {
    assert_contains(r"$\boxed{x}$", r#"data-ink="boxed""#);
    for colour in ["red", "orange", "green", "teal", "blue", "purple"] {
        assert_contains(&format!(r"$\textcolor{{{colour}}}{{x}}$"), &format!(r#"data-ink="{colour}""#));
    }
}

#[test]
fn text_that_a_comment_drops_gets_a_warning_on_its_line() {
    for (markdown, line) in [("$a % n$", 1), ("$$\nx +\na % n\n$$", 3), ("```math\nx +\na % n\n```", 3)] {
        let warning = format!("{line}: this formula leaves out `% n`, because `%` starts a comment");
        assert_eq!(try_read(markdown).unwrap().warnings, [warning]);
    }
}

#[test]
fn a_long_formula_can_wrap_after_its_outermost_operators_but_keeps_its_punctuation() {
    let markdown = r"So ($first(k) + second(k) = \frac{a + b}{third + fourth} - x$); yes.";
    let html = read(markdown).html;
    let pieces: Vec<_> = html.split("<wbr>").collect();
    assert_eq!(pieces.len(), 4, "{html}");
    assert!(pieces[0].starts_with(r#"<p>So <span class="unbroken">(<span"#), "{html}");
    assert!(pieces[3].starts_with(r#"<span class="unbroken">"#) && pieces[3].contains(");</span> yes."), "{html}");
    assert_eq!(symbols(markdown), "first(k)+second(k)=a+bthird+fourth−x");
    assert!(!read("$r + w > n$").html.contains("<wbr>"));
}

#[test]
fn a_heading_with_a_formula_has_a_plain_title() {
    let section = read("## With $n$ nodes").lesson.page.sections.remove(0);
    assert_eq!((section.title.as_str(), section.anchor.as_str()), ("With n nodes", "with-n-nodes"));
}

#[test]
fn prices_and_variables_stay_text_beside_a_formula() {
    for text in ["$5", "$5 or $10", "$5-$10", "$5 a month (US$)", "5$ or 10$", "$HOST:$PORT"] {
        assert_contains(&format!("It is {text}.\n\n$x$"), &format!("<p>It is {text}.</p>"));
    }
}

#[test]
fn a_formula_adds_no_style_id_tag_or_value_to_the_page() {
    let tex = r"\begin{align} \color{red} {{a}} &= \text{<script>x()</script>} \label{text} \tag{1} \end{align}";
    let html = read(&format!("+++\n+++\n$${tex}$$")).html;
    assert!(html.contains("<mtext>&lt;script&gt;") && html.contains("data-style=\"text-align: right"), "{html}");
    for forbidden in [" style=", " id=", "<script", "{{"] {
        assert!(!html.contains(forbidden), "{html}");
    }
}

#[test]
fn what_is_not_typeset_keeps_its_characters_and_gets_a_warning() {
    for tex in [r"a*b*\{c\}\nosuch", r"\eqref{a}", &"x".repeat(4_001)] {
        let read = try_read(&format!("Text.\n\n${tex}$")).unwrap();
        assert_eq!(read.warnings, ["3: this formula is shown as text"]);
        assert!(read.html.contains(&format!(">${tex}$</code>")), "{}", read.html);
    }
}

#[test]
fn deep_nesting_does_not_overflow_the_stack() {
    let read = try_read(&format!("```math\n{}\n```", "{".repeat(3_999))).unwrap();
    assert_eq!(read.warnings, ["1: this formula is shown as text"]);
}

#[test]
fn a_page_has_a_limited_number_of_formulas() {
    let read = try_read(&"$x$\n".repeat(2_002)).unwrap();
    assert_eq!(read.warnings, ["2001: from here on, formulas are shown as text"]);
    assert_eq!(read.html.matches("<math").count(), 2_000);
}
