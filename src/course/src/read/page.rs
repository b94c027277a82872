//! A page's Markdown, block by block: `lab`, `history` and `predict` blocks become data, and the rest is prose.

use std::collections::BTreeSet;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Tag};
use sim::Time;

use super::markdown::{Spanned, parse, plain};
use super::prose::{Prose, Wanted, inline, inline_with_controls};
use super::spec::PredictSpec;
use super::targets::Site;
use super::toml_text::TomlText;
use super::{attack, blocks, board, build, lesson_text, prose_controls, real_systems, values, worksheet};
use crate::course::{AttackClaim, Block, LabBlock, Page, Practice, Predict};
use crate::problem::{Problems, suggest};
use labs::Claim;

const LABS_MAX: u32 = 200;

/// A page as it was read, with what has to be checked against the others.
pub(crate) struct ReadPage {
    pub(crate) page: Page,
    pub(crate) anchors: Vec<String>,
    pub(crate) wanted: Vec<Wanted>,
}

/// Reads a page's text. `number` is the lesson's; the home page has none.
pub(crate) fn read(
    text: &str,
    first_line: usize,
    number: Option<u32>,
    site: &Site<'_>,
    measured: &mut values::Measured,
    problems: &mut Problems<'_>,
) -> ReadPage {
    let prose = Prose::new(text, first_line, number, site, problems);
    let mut reader = Reader { prose, pending_html: String::new(), labs: 0, refused: Vec::new(), predicts: Vec::new() };
    reader.read();
    reader.prose.check_notes();
    let Reader { prose: Prose { mut page, anchors, wanted, controls, .. }, labs, refused, .. } = reader;
    // Without the id of a lab that was refused, a reference to it can't be told from a wrong one.
    if page.labs().count() + page.boards().count() + refused.len() == labs as usize {
        values::fill(&mut page, TomlText { text, first_line }, measured, problems);
        lesson_text::check_lengths(&page, problems);
        prose_controls::fill(&mut page, &controls, problems);
    }
    for id in &refused {
        problems.withdraw(&format!("there is no lab `{id}` on this page"));
        problems.withdraw(&format!("there is no history `{id}` on this page"));
    }
    ReadPage { page, anchors: anchors.into_keys().chain(refused).collect(), wanted }
}

struct Reader<'a, 'p, 'f> {
    prose: Prose<'a, 'p, 'f>,
    pending_html: String,
    labs: u32,
    /// The ids of the labs and histories that could not be read.
    refused: Vec<String>,
    predicts: Vec<(PredictSpec, TomlText<'a>, usize)>,
}

impl<'a> Reader<'a, '_, '_> {
    fn read(&mut self) {
        (self.prose.whole, self.prose.takes_controls) = (true, true);
        let events: Vec<Spanned<'a>> = parse(self.prose.text).collect();
        let events = self.prose.take_notes(events);
        for block in top_level(&events) {
            self.block(block);
        }
        self.flush();
        self.place_predicts();
    }

    /// One block of the page's top level, from its start to its end.
    fn block(&mut self, events: &[Spanned<'a>]) {
        if let Some((Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))), range)) = events.first() {
            let line = self.prose.line(range.start);
            match info.as_ref() {
                "lab" => return self.lab(self.fenced(events), line),
                "history" => return self.board(self.fenced(events), line),
                "predict" => return self.predict(self.fenced(events), line),
                "recall" => {
                    let toml = self.fenced(events);
                    let recall =
                        blocks::recall(toml, line, self.prose.site, &mut self.prose.wanted, self.prose.problems);
                    self.prose.page.recalls.extend(recall);
                    return;
                }
                "worksheet" => {
                    self.flush();
                    let sheet = worksheet::read(self.fenced(events), line, &mut self.prose);
                    self.prose.page.body.extend(sheet.map(Block::Worksheet));
                    return;
                }
                "real" => {
                    let html = real_systems::read(self.fenced(events), &mut self.prose);
                    self.pending_html.extend(html);
                    return;
                }
                "notes" => {
                    self.flush();
                    let toml = self.fenced(events);
                    let notes = blocks::notes(toml, line, self.prose.site, &mut self.prose.wanted, self.prose.problems);
                    self.prose.page.body.extend(notes.map(Block::Notes));
                    return;
                }
                _ => {}
            }
        }
        if let Some((Event::Start(Tag::Heading { level: HeadingLevel::H2, id: Some(id), .. }), _)) = events.first()
            && id.as_ref() == Practice::ANCHOR
        {
            self.flush();
            let page = &mut self.prose.page;
            page.practice = Some(Practice { first_block: page.body.len(), words_before: page.words });
        }
        self.pending_html.push_str(&self.prose.block(events));
    }

    /// Ends a run of prose.
    fn flush(&mut self) {
        let html = core::mem::take(&mut self.pending_html);
        if !html.trim().is_empty() {
            self.prose.page.body.push(Block::Html(html));
        }
    }

    /// The TOML inside a fenced block.
    fn fenced(&self, events: &[Spanned<'a>]) -> TomlText<'a> {
        let content = || events.iter().filter(|(event, _)| matches!(event, Event::Text(_)));
        let range = match (content().next(), content().next_back()) {
            (Some((_, first)), Some((_, last))) => first.start..last.end,
            _ => {
                let start = events.first().map_or(0, |(_, range)| range.start);
                return TomlText { text: "", first_line: self.prose.line(start) + 1 };
            }
        };
        TomlText { text: &self.prose.text[range.clone()], first_line: self.prose.line(range.start) }
    }

    /// Reads a lab or a history with `read`, unless the page has too many.
    fn counted<T>(
        &mut self,
        toml: TomlText<'a>,
        line: usize,
        read: impl FnOnce(TomlText<'a>, &mut Problems<'_>) -> Option<T>,
    ) -> Option<T> {
        self.flush();
        self.labs += 1;
        if self.labs == LABS_MAX + 1 {
            self.prose.problems.add(line, format!("the lesson has more than {LABS_MAX} labs"), "split it");
        }
        let read = (self.labs <= LABS_MAX).then(|| read(toml, self.prose.problems))?;
        if read.is_none() {
            let value =
                |line: &'a str| line.trim().strip_prefix("id")?.trim().strip_prefix('=')?.split(['"', '\'']).nth(1);
            self.refused.extend(toml.text.lines().find_map(value).map(str::to_owned));
        }
        read
    }

    fn lab(&mut self, toml: TomlText<'a>, line: usize) {
        let Some(built) = self.counted(toml, line, build::lab) else { return };
        let mut lab = built.lab;
        self.prose.anchor(&lab.id, line, "lab");
        lab.number = self.prose.number.map_or_else(String::new, |number| format!("{number}-{}", self.labs));
        lab.title = plain(&lab.title, toml.line_of_key("title"), self.prose.problems);
        lab.caption = plain(&lab.caption, toml.line_of_key("caption"), self.prose.problems);
        if let Some(challenge) = &mut lab.challenge {
            let at = toml.line_of_key("challenge");
            let texts = challenge.goals.iter_mut().map(|goal| &mut goal.text).chain(&mut challenge.hints);
            for text in core::iter::once(&mut challenge.goal).chain(texts) {
                *text = plain(text, at, self.prose.problems);
            }
        }
        let mut html = |text: Option<toml::Spanned<String>>| {
            text.map_or_else(String::new, |text| {
                inline(
                    text.get_ref(),
                    toml.line(&text.span()),
                    self.prose.site,
                    &mut self.prose.wanted,
                    self.prose.problems,
                )
            })
        };
        let (point, leaves_out) = (html(built.point), html(built.leaves_out));
        let (mut lesson_text, sentence_lines) = built.told.read(toml, &lab.scenario, self.prose.problems);
        let asked =
            self.predicts.iter().filter(|(spec, ..)| spec.lab.as_ref().is_some_and(|id| *id.get_ref() == lab.id));
        let first =
            asked.filter_map(|(spec, ..)| Some((Time(spec.at.as_ref()?.get_ref().0.0), spec))).min_by_key(|it| it.0);
        let answered = first.map(|(at, _)| at);
        let asked_from = first.and_then(|(_, spec)| Some(Time(spec.from.as_ref()?.get_ref().0.0)));
        lesson_text.answered = answered;
        let mut block = LabBlock {
            asked_from,
            lab,
            claims: built.claims,
            point,
            leaves_out,
            lesson_text,
            sentence_lines,
            row: String::new(),
            by_luck: built.by_luck,
            solution_why: built.solution_why,
            prevented: built.prevented,
            linked: BTreeSet::new(),
            line,
        };
        let mut row = |text: &toml::Spanned<String>| {
            let line = toml.line(&text.span());
            let (html, wished) = inline_with_controls(
                text.get_ref(),
                line,
                self.prose.site,
                &mut self.prose.wanted,
                self.prose.problems,
            );
            values::refuse(&html, line, self.prose.problems);
            (line, html, wished)
        };
        let row = built.told.row.iter().map(&mut row).collect::<Vec<_>>();
        block.row = prose_controls::row(&row, &block, self.prose.problems);
        self.prose.page.body.push(Block::Lab(Box::new(block)));
    }

    fn board(&mut self, toml: TomlText<'a>, line: usize) {
        let read = |toml: TomlText<'a>, problems: &mut Problems<'_>| board::board(toml, line, problems);
        let Some(mut block) = self.counted(toml, line, read) else { return };
        self.prose.anchor(&block.board.id, line, "history");
        let board = &mut block.board;
        board.number = self.prose.number.map_or_else(String::new, |number| format!("{number}-{}", self.labs));
        board.title = plain(&board.title, toml.line_of_key("title"), self.prose.problems);
        board.caption = plain(&board.caption, toml.line_of_key("caption"), self.prose.problems);
        if let Some(aim) = &mut board.aim {
            let at = toml.line_of_key("challenge");
            for text in core::iter::once(&mut aim.goal).chain(&mut aim.hints) {
                *text = plain(text, at, self.prose.problems);
            }
        }
        self.prose.page.body.push(Block::Board(Box::new(block)));
    }

    /// Leaves a place for the question. It is filled when all labs of the page are known.
    fn predict(&mut self, toml: TomlText<'a>, line: usize) {
        self.flush();
        let required = ["id", "question", "choices", "answer", "because"];
        let Some(spec) = toml.parse_requiring::<PredictSpec>(&required, self.prose.problems) else { return };
        self.predicts.push((spec, toml, line));
        let place = Predict {
            id: String::new(),
            question: String::new(),
            choices: Vec::new(),
            order: Vec::new(),
            answer: 0,
            plate: String::new(),
            at: None,
            attack: None,
            because: String::new(),
            claims: Vec::new(),
            line,
        };
        self.prose.page.body.push(Block::Predict(place));
    }

    fn place_predicts(&mut self) {
        for (spec, toml, line) in core::mem::take(&mut self.predicts) {
            let predict = self.build_predict(&spec, toml, line);
            let place = self.prose.page.body.iter_mut().find_map(|block| match block {
                Block::Predict(place) if place.line == line => Some(place),
                _ => None,
            });
            *place.expect("each question left its place") = predict;
        }
    }

    fn build_predict(&mut self, spec: &PredictSpec, toml: TomlText<'_>, line: usize) -> Predict {
        let id = spec.id.get_ref();
        build::check_id(id, toml.line(&spec.id.span()), self.prose.problems);
        self.prose.anchor(id, line, "question");
        let count = spec.choices.len();
        if !(2..=5).contains(&count) {
            let what = format!("a question has two to five choices, not {count}");
            self.prose.problems.add(toml.line_of_key("choices"), what, "add or remove some");
        }
        let letters: Vec<String> = ('a'..='e').take(count).map(String::from).collect();
        let answer = letters.iter().position(|letter| letter == spec.answer.get_ref());
        if answer.is_none() {
            let what = format!("`{}` is not one of the choices", spec.answer.get_ref());
            let quoted = spec.choices.iter().zip(&letters).find(|(choice, _)| *choice == &spec.answer);
            let (what, help) = match quoted {
                Some((_, letter)) => ("`answer` is a letter".to_owned(), format!("write answer = \"{letter}\"")),
                None => (what, format!("choose from {}", letters.join(", "))),
            };
            self.prose.problems.add(toml.line(&spec.answer.span()), what, help);
        }
        let mut order: Vec<usize> = (0..letters.len()).collect();
        if let Some(wished) = &spec.order {
            order.sort_by_key(|&index| wished.get_ref().find(&letters[index]));
            if order.iter().map(|&index| &*letters[index]).collect::<String>() != *wished.get_ref() {
                let help = format!("write each of {} once", letters.join(", "));
                self.prose.problems.add(toml.line(&wished.span()), "this is no order of the choices", help);
            }
        }
        if let Some(from) = &spec.from
            && spec.at.as_ref().is_none_or(|at| at.get_ref().0 <= from.get_ref().0)
        {
            let help = "choose an earlier time, or leave `from` out";
            self.prose.problems.add(toml.line(&from.span()), "`from` has to come before the answer's `at`", help);
        }
        let attack = self.attack_of(spec, toml);
        let (plate, at, claims) = match (&spec.attack, &spec.lab) {
            (Some(_), Some(lab)) if spec.at.is_none() => (lab.get_ref().clone(), None, Vec::new()),
            _ => self.shown_by(spec, toml, line),
        };
        let mut text = |spec: &toml::Spanned<String>| {
            inline(
                spec.get_ref(),
                toml.line(&spec.span()),
                self.prose.site,
                &mut self.prose.wanted,
                self.prose.problems,
            )
        };
        Predict {
            id: id.clone(),
            question: text(&spec.question),
            choices: spec.choices.iter().map(&mut text).collect(),
            order,
            answer: answer.unwrap_or(0),
            plate,
            at,
            attack,
            because: text(&spec.because),
            claims,
            line,
        }
    }

    fn attack_of(&mut self, spec: &PredictSpec, toml: TomlText<'_>) -> Option<Box<AttackClaim>> {
        let (text, id) = (spec.attack.as_ref()?, spec.lab.as_ref()?.get_ref());
        let (line, page) = (toml.line(&text.span()), &self.prose.page);
        let read = match page.lab(id) {
            Some(_) if spec.at.is_some() => Err(("an attack has no moment".to_owned(), "leave `at` out".to_owned())),
            Some(block) => attack::read(text.get_ref(), block, line),
            None => {
                Err((format!("there is no lab `{id}` on this page"), suggest(id, page.labs().map(|it| &*it.lab.id))))
            }
        };
        read.map(Box::new).map_err(|(what, help)| self.prose.problems.add(line, what, help)).ok()
    }

    /// What shows the answer: a lab at a moment, with what is claimed of it, or a history.
    fn shown_by(&mut self, spec: &PredictSpec, toml: TomlText<'_>, line: usize) -> (String, Option<Time>, Vec<Claim>) {
        match (&spec.lab, &spec.at, &spec.history) {
            (Some(id), Some(moment), None) => {
                let at = Time(moment.get_ref().0.0);
                let lab = self.prose.page.lab(id.get_ref()).map(|block| block.lab.clone());
                let Some(lab) = lab else {
                    let known: Vec<&str> = self.prose.page.labs().map(|block| &*block.lab.id).collect();
                    let what = format!("there is no lab `{}` on this page", id.get_ref());
                    self.prose.problems.add(toml.line(&id.span()), what, suggest(id.get_ref(), known));
                    return (id.get_ref().clone(), Some(at), Vec::new());
                };
                if at > lab.scenario.until {
                    let what =
                        format!("the moment {at} is after the end of lab `{}` at {}", lab.id, lab.scenario.until);
                    self.prose.problems.add(toml.line(&moment.span()), what, "choose an earlier time or raise `until`");
                }
                (lab.id.clone(), Some(at), build::claims_about(&lab, &spec.claim, toml, self.prose.problems))
            }
            (None, None, Some(id)) => {
                let known: Vec<&str> = self.prose.page.boards().map(|block| &*block.board.id).collect();
                if !known.contains(&id.get_ref().as_str()) {
                    let what = format!("there is no history `{}` on this page", id.get_ref());
                    self.prose.problems.add(toml.line(&id.span()), what, suggest(id.get_ref(), known));
                }
                if !spec.claim.is_empty() {
                    let help = "say it in the history's own `holds` and `fails`";
                    self.prose.problems.add(line, "a question about a history has no claims", help);
                }
                (id.get_ref().clone(), None, Vec::new())
            }
            _ => {
                let what = "a question is answered by a lab at a moment, or by a history";
                self.prose.problems.add(line, what, "give it `lab` and `at`, or `history`");
                (String::new(), None, Vec::new())
            }
        }
    }
}

/// Cuts the events into the blocks of the top level.
fn top_level<'e, 'a>(events: &'e [Spanned<'a>]) -> Vec<&'e [Spanned<'a>]> {
    let (mut blocks, mut depth, mut start) = (Vec::new(), 0_usize, 0);
    for (n, (event, _)) in events.iter().enumerate() {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            blocks.push(&events[start..=n]);
            start = n + 1;
        }
    }
    blocks
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::read::prose::{as_written, relative};
    use crate::read::targets::Targets;

    /// The page's HTML. Its text must be without problems.
    #[track_caller]
    fn html(text: &str) -> String {
        let lessons = BTreeMap::from([
            ("here".to_owned(), Some("agreement/here/".to_owned())),
            ("there".to_owned(), Some("scaling/there/".to_owned())),
        ]);
        let mut problems = Problems::of("here.md");
        let numbers = BTreeMap::from([("there".to_owned(), 6)]);
        let site = Site { targets: &Targets { lessons, numbers, ..Targets::default() }, here: "agreement/here/" };
        let read = read(text, 1, Some(14), &site, &mut Default::default(), &mut problems);
        assert_eq!(problems.into_vec(), [], "{text}");
        let html = read.page.body.into_iter().map(|block| match block {
            Block::Html(html) => html,
            other => panic!("prose was expected, not {other:?}"),
        });
        html.collect()
    }

    #[test]
    fn names_are_set_as_points_in_a_figure_and_emphasis_is_not() {
        assert_eq!(
            html("*A* tells *c*\u{2081} *all*, it's `*A*`."),
            "<p><span class=\"nd\">A</span> tells <span class=\"nd\">c</span><sub>1</sub> <em>all</em>, \
             it\u{2019}s <code>*A*</code>.</p>\n"
        );
    }

    #[test]
    fn a_note_stands_after_its_paragraph_and_is_numbered_by_its_reference() {
        let text = "One.[^b] Two.[^a]\n\nThree.\n\n[^a]: Of *two*.\n[^b]: Of one.\n";
        assert_eq!(
            html(text),
            "<p>One.<a class=\"ref\" href=\"#note-1\" aria-label=\"Note 1\">1</a> \
             Two.<a class=\"ref\" href=\"#note-2\" aria-label=\"Note 2\">2</a></p>\n\
             <aside class=\"note\" role=\"note\" id=\"note-1\"><span><b>1</b>Of one.</span></aside>\n\
             <aside class=\"note\" role=\"note\" id=\"note-2\"><span><b>2</b>Of <em>two</em>.</span></aside>\n\
             <p>Three.</p>\n"
        );
    }

    #[test]
    fn sections_are_numbered_and_headings_named_after_their_words() {
        assert_eq!(
            html("## Who's *A*?\n\n### In short {#short}\n\n## Next"),
            "<h2 id=\"whos-a\"><a href=\"#whos-a\"><span class=\"no\">14.1</span>Who\u{2019}s <span class=\"nd\">A</span>?</a></h2>\n\
             <h3 id=\"short\"><a href=\"#short\">In short</a></h3>\n\
             <h2 id=\"next\"><a href=\"#next\"><span class=\"no\">14.2</span>Next</a></h2>\n"
        );
    }

    #[test]
    fn a_link_finds_a_heading_in_any_letters_as_typed_or_as_copied_from_a_browser() {
        let link = "<a href=\"#größe-und-zeit\">";
        let text = "## Größe und Zeit\n\n[a](#größe-und-zeit) [b](#gr%C3%B6%C3%9Fe-und-zeit)";
        let shown = html(text);
        assert!(shown.starts_with(&format!("<h2 id=\"größe-und-zeit\">{link}")), "{shown}");
        assert!(shown.ends_with(&format!("<p>{link}a</a> {link}b</a></p>\n")), "{shown}");
        assert_eq!(["50%", "%zz%C3", "%ff"].map(as_written), ["50%", "%zz%C3", "%ff"]);
    }

    #[test]
    fn braces_in_code_and_behind_a_backslash_stand_for_themselves() {
        let two = "&#123;&#123;";
        assert_eq!(
            html("{{2 * 3}}, `{{ a }}`, \\{{ b }}, \\{\\{ c }}\n\n```text\n{{ d }} {{{\n```"),
            format!(
                "<p>6, <code>{two} a }}}}</code>, &#123;{{ b }}}}, &#123;&#123; c }}}}</p>\n\
                 <pre><code class=\"language-text\">{two} d }}}} {two}{{\n</code></pre>\n"
            )
        );
    }

    #[test]
    fn links_are_relative_within_the_course_and_guarded_out_of_it() {
        assert_eq!(
            html("[a](lesson:there#x) [b](lesson:here) [c](https://e.org/?a=1&b=2)"),
            "<p><a href=\"../../scaling/there/#x\">a</a> <a href=\"\">b</a> \
             <a href=\"https://e.org/?a=1&amp;b=2\" rel=\"noopener\">c</a></p>\n"
        );
        assert_eq!(relative("", "scaling/there/"), "scaling/there/");
        assert_eq!(relative("scaling/there/", ""), "../../");
    }

    #[test]
    fn a_link_to_a_lesson_gets_its_number_from_the_map() {
        assert_eq!(html("[Lesson #](lesson:there#x)"), "<p><a href=\"../../scaling/there/#x\">Lesson\u{a0}6</a></p>\n");
    }

    #[test]
    fn callouts_and_tables_have_elements_of_their_own() {
        let callout = html("> [!WARNING]\n> Mind the gap.");
        assert_eq!(
            callout,
            "<aside class=\"callout is-warning\">\n<p class=\"callout-head\">Warning</p>\n\
             <p>Mind the gap.</p>\n</aside>\n"
        );
        let table = html("| a | b |\n|---|---|\n| 1 | 2 |");
        assert!(table.starts_with("<div class=\"table\" tabindex=\"0\"><table>"), "{table}");
        assert!(table.trim_end().ends_with("</table>\n</div>"), "{table}");
    }

    #[test]
    fn words_of_notes_count_and_those_of_labs_do_not() {
        let mut problems = Problems::of("here.md");
        let site = Site { targets: &Targets::default(), here: "" };
        let text = "One two.[^n]\n\n[^n]: Three.\n\n```lab\nid = \"four five six\"\n```\n";
        assert_eq!(read(text, 1, None, &site, &mut Default::default(), &mut problems).page.words, 3);
    }

    #[test]
    fn a_quote_after_a_name_is_an_apostrophe_whatever_follows() {
        let texts = parse("*A*'s clock is ahead of the others' clocks.").filter_map(|(event, _)| match event {
            Event::Text(text) => Some(text.to_string()),
            _ => None,
        });
        assert_eq!(texts.collect::<String>(), "A’s clock is ahead of the others’ clocks.");
    }
}
