use sim::{ProcessId, Span};

use super::*;
use crate::op::OpKind;

fn name(id: u8, name: &str) -> Name {
    Name::new(ProcessId(id), name)
}

fn vocabulary(phrases: &[(Topic, &str, &str)]) -> Vocabulary {
    let phrase = |&(topic, key, text): &(Topic, &str, &str)| Phrase { topic, key: key.into(), text: text.into() };
    Vocabulary(phrases.iter().map(phrase).collect())
}

fn said(sentence: &Sentence, phrases: &[(Topic, &str, &str)]) -> String {
    Voice { vocabulary: &vocabulary(phrases), ..Voice::DEFAULT }.sentence(sentence).into()
}

#[test]
fn verbs_and_nouns_agree_with_their_argument() {
    let waiting = |n: u64| say!("{n} {n|[request] is|[requests] are} waiting", n = count(n)).default_wording();
    assert_eq!(
        [0, 1, 2_000].map(waiting),
        ["0 requests are waiting", "1 request is waiting", "2,000 requests are waiting"]
    );
    let down = |names: &[Name]| say!("{them} {them|is|are} down", them = list(names)).default_wording();
    assert_eq!(down(&[name(0, "A")]), "A is down");
    assert_eq!(down(&[name(0, "A"), name(1, "B"), name(2, "C")]), "A, B and C are down");
}

#[test]
fn who_acted_decides_the_pronoun_and_the_verb() {
    let crash = |by: Actor| say!("{by} {by|crashes|crash} {it} with [your] key", it = verbatim("you"));
    assert_eq!(crash(Actor::Scenario("lesson")).default_wording(), "The lesson crashes you with your key");
    let told = |reader| Voice { reader, ..Voice::DEFAULT }.sentence(&crash(Actor::Reader)).to_string();
    assert_eq!(told(Pronoun::We), "We crash you with our key");
    assert_eq!(told(Pronoun::They), "They crash you with their key");
}

#[test]
fn a_sentence_gets_a_capital_unless_it_begins_with_a_name_or_a_value() {
    let reads = say!("{me} waits. {me} reads {key}", me = name(0, "c1"), key = key("x"));
    assert_eq!(said(&reads, &[]), "c1 waits. c1 reads x");
    assert_eq!(said(&reads, &[(Topic::Process, "c1", "a guest")]), "A guest waits. A guest reads x");
    assert_eq!(said(&reads, &[(Topic::Process, "c1", "iPhone")]), "iPhone waits. iPhone reads x");
    assert_eq!(said(&say!("{key} is 1", key = key("x")), &[]), "x is 1");
    assert_eq!(say!("the [order] fails").default_clause(), "the order fails");
}

#[test]
fn a_word_is_replaced_only_where_it_is_marked_and_only_once() {
    let phrases = [(Topic::Word, "primary", "writer"), (Topic::Word, "write", "booking")];
    let sentence = say!("[Write] 1 makes {it} [primary], so it can write", it = name(0, "primary"));
    assert_eq!(said(&sentence, &phrases), "Booking 1 makes primary writer, so it can write");
}

#[test]
fn a_users_text_is_never_read_as_a_template() {
    let sentence = say!("{me} stores {value}", me = name(0, "c1"), value = verbatim("{me} [order] ~"));
    let phrases = [(Topic::Word, "order", "x"), (Topic::Process, "c1", "the {value}")];
    assert_eq!(said(&sentence, &phrases), "The {value} stores {me} [order] ~");
}

#[test]
fn a_name_that_ends_in_s_gets_only_an_apostrophe() {
    let queue = |owner| say!("{owner}'s queue", owner = name(0, owner)).default_wording();
    assert_eq!(["Orders", "db"].map(queue), ["Orders' queue", "db's queue"]);
    let text = Voice::DEFAULT.sentence(&say!("{owner}'s queue", owner = name(0, "Orders")));
    assert!(text.has_words("Orders's queue") && text.has_words("Orders’ queue") && !text.has_words("Order's queue"));
}

#[test]
fn a_person_is_not_called_it() {
    let sentence = say!("{me} hears nothing, {me?and|so it} gives up", me = name(1, "c1"));
    let people = [(ProcessId(1), "Ana".to_owned())];
    assert_eq!(
        Voice { people: &people, ..Voice::DEFAULT }.sentence(&sentence).to_string(),
        "Ana hears nothing, and gives up"
    );
    assert_eq!(sentence.default_wording(), "c1 hears nothing, so it gives up");
}

#[test]
fn a_label_keeps_the_name_of_a_process_that_sentences_describe() {
    let vocabulary = vocabulary(&[(Topic::Process, "c1", "the client")]);
    assert_eq!(Voice { vocabulary: &vocabulary, ..Voice::DEFAULT }.label(&name(0, "c1").to_sentence()), "c1");
}

#[test]
fn only_names_and_units_are_styled() {
    let sentence =
        say!("A write takes {a} {time}, or {n}~%", a = name(0, "A"), time = brief(Span(1_540_000)), n = 5_u8);
    let mut pieces = String::new();
    Voice::DEFAULT.sentence(&sentence).for_each_piece(&mut |piece, style| match style {
        Some(Style::Name) => pieces.extend(["<", piece, ">"]),
        Some(Style::BoundSpace) => pieces.push('_'),
        None => pieces.push_str(piece),
    });
    assert_eq!(pieces, "A write takes <A> 1.5_s, or 5_%");
}

#[test]
fn a_labs_template_gets_the_sentences_arguments() {
    let sentence = say!(test_balance, "{row} is {value}", row = key("card"), value = -30_i64);
    assert_eq!(sentence.default_wording(), "card is -30");
    let phrases = [(Topic::Sentence, "test_balance", "{value:€} on {row}"), (Topic::Key, "card", "her card")];
    assert_eq!(said(&sentence, &phrases), "−€30 on her card");
    assert_eq!(said(&value_of("card", &-30_i64), &[(Topic::Value, "card", "{value:€}")]), "−€30");
}

#[test]
fn words_for_one_key_come_before_those_for_any() {
    let topic = Topic::Operation(OpKind::Append, OpForm::Noun);
    let phrases = [(topic, ANY_KEY, "order {value} of {key}"), (topic, "card", "payment of {value}")];
    let append = |key| said(&term_with_value(topic, key, verbatim("3"), verbatim("ours")), &phrases);
    assert_eq!(["card", "x"].map(append), ["Payment of 3", "Order 3 of x"]);
}

#[test]
fn durations_dont_tell_events_apart_but_other_arguments_do() {
    let timer = |term: u64, ms| say!("{ms} in term {term}, for 3 s", ms = measured(Span::from_millis(ms)));
    assert!(timer(2, 212).is_like(&timer(2, 2_000)) && timer(2, 212) != timer(2, 2_000));
    assert!(!timer(2, 212).is_like(&timer(3, 212)));
    let stored = |value| say!("stores {value}", value = verbatim(value));
    assert!(!stored("5 ms").is_like(&stored("6 ms")));
}

#[test]
fn sentences_about_other_processes_differ_only_in_their_names() {
    let suspects =
        |id: u8, round: u64| say!("{me} suspects {other} in {round}", me = name(0, "A"), other = name(id, "X"));
    assert!(!suspects(1, 2).is_like(&suspects(2, 2)) && suspects(1, 2).is_like_but_for_names(&suspects(2, 2)));
    assert!(!suspects(1, 2).is_like_but_for_names(&suspects(1, 3)));
    let crash = |id: u8| say!("crash {them}", them = list(&[name(id, "X"), name(9, "Y")]));
    assert!(crash(1).shares_name_with(&suspects(1, 2)) && !crash(2).shares_name_with(&suspects(1, 2)));
}

#[test]
fn durations_are_rounded_as_their_place_needs() {
    let shown = |round: fn(Span) -> Sentence, us| round(Span(us)).default_clause();
    assert_eq!(
        [400, 9_600, 212_900, 2_500_400].map(|us| shown(measured, us)),
        ["less than 1 ms", "10 ms", "212 ms", "2.5 s"]
    );
    assert_eq!([999_900, 1_949_000, 1_950_000].map(|us| shown(brief, us)), ["999 ms", "1.9 s", "2 s"]);
    assert_eq!([250, 1_050_000, 1_234].map(|us| shown(chosen, us)), ["0.25 ms", "1050 ms", "1 ms"]);
    assert_eq!(shown(exact, 1_210_057), "1210.057 ms");
}

#[test]
fn a_malformed_template_ends_where_it_goes_wrong() {
    for template in ["a {me", "a [word", "a {me|one}", "a {me!}"] {
        assert_eq!(said(&say!(test_malformed, "x"), &[(Topic::Sentence, "test_malformed", template)]), "A ");
    }
}
