//! Highlights the code blocks in a page's prose, and gives each a *Copy* button (`src/page/modules/copy-code.js`).

use maud::html;

use super::highlight;

/// Returns the prose with each fenced block that names its language highlighted. An unknown language stays plain.
pub(super) fn highlight_blocks(prose: &str) -> String {
    let mut pieces = prose.split("<pre><code class=\"language-");
    let mut page = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (language, rest) = piece.split_once("\">").expect("the Markdown renderer closes its tags");
        let (code, rest) = rest.split_once("</code></pre>").expect("the Markdown renderer closes its elements");
        let language = unescape(language);
        let code = unescape(code);
        let highlighted = highlight::to_markup(&language, &code).unwrap_or_else(|| html! { (code) });
        let block = html! {
            div.code {
                pre { code class={ "language-" (language) } translate="no" { (highlighted) } }
                button.btn.is-quiet.needs-script type="button" data-copy-code aria-live="polite" data-pagefind-ignore {
                    "Copy"
                }
            }
        };
        page.push_str(&block.into_string());
        page.push_str(rest);
    }
    page
}

/// Lets the keyboard reach each block. `style/own-course.css` then scrolls its long lines, which would otherwise wrap.
pub(super) fn make_scrollable(prose: &str) -> String {
    prose.replace("<pre ", "<pre tabindex=\"0\" ").replace("<pre>", "<pre tabindex=\"0\">")
}

/// Undoes the escapes that `course` writes in code.
fn unescape(html: &str) -> String {
    let escapes = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#123;", "{"), ("&amp;", "&")];
    escapes.iter().fold(html.to_owned(), |text, (escape, plain)| text.replace(escape, plain))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn render_block(language: &str, code: &str) -> String {
        highlight_blocks(&format!("<p>a</p><pre><code class=\"language-{language}\">{code}</code></pre><p>b</p>"))
    }

    #[test]
    fn keywords_strings_and_comments_are_marked() {
        let page = render_block("sql", "SELECT 'x'; -- why\n");
        for token in ["keyword\">SELECT<", "string\">'x'<", "comment\">-- why"] {
            assert!(page.contains(token), "{token} in {page}");
        }
        assert!(page.starts_with("<p>a</p><div class=\"code\">") && page.ends_with("</div><p>b</p>"), "{page}");
    }

    #[test]
    fn diffs_and_commands_are_marked_but_their_output_is_not() {
        for (language, code, expected) in [
            ("diff", "-a\n+b\n", "deleted\">-a"),
            ("diff", "-a\n+b\n", "inserted\">+b"),
            ("Shell", "ls 'x'\n", "string\">'x'<"),
            ("console", "$ ls\nit's 5$ each\n", "$ </span><span class=\"code-keyword\">ls\n</span>it's 5$ each\n<"),
            ("console", "me@db:~# ls\n", "keyword\">ls"),
            ("console", "100% done\n", "\"no\">100% done"),
        ] {
            let page = render_block(language, code);
            assert!(page.contains(expected), "{expected} in {page}");
        }
    }

    #[test]
    fn code_stays_escaped_in_every_language() {
        for language in ["sh", "js", "yaml", "nginx", "ini", "html", "diff", "console", "no-such-language"] {
            let page = render_block(language, "&lt;script&gt; &amp;amp; &quot;\n");
            let code = page.split_once("translate=\"no\">").unwrap().1.split_once("</code>").unwrap().0;
            let without_tags: String =
                code.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_tag, text)| text)).collect();
            assert_eq!(without_tags, "&lt;script&gt; &amp;amp; &quot;\n", "{language}");
        }
    }
}
