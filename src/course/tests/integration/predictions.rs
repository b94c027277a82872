//! No simple rule wins the course's predictions.

use std::collections::BTreeMap;

use course::Predict;

use crate::common::COURSE;

/// A question with its line of `predictions.txt`.
struct Labelled {
    predict: &'static Predict,
    worst: Option<usize>,
    best: Option<usize>,
    odd_one_out: Option<usize>,
    /// Empty unless the choices are a scale.
    steps: Vec<usize>,
}

impl Labelled {
    fn is_inside_its_scale(&self) -> bool {
        self.steps.len() > 2 && self.steps[1..self.steps.len() - 1].contains(&self.predict.answer)
    }
}

fn questions() -> Vec<Labelled> {
    let lines = include_str!("predictions.txt").lines().filter(|line| !line.starts_with('#'));
    let mut labels: BTreeMap<_, _> = lines.map(|line| line.split_once(' ').expect("an id and a label")).collect();
    let places = |letters: &str| -> Vec<usize> { letters.chars().filter_map(|letter| "abcde".find(letter)).collect() };
    let mut all = Vec::new();
    for lesson in COURSE.lessons() {
        for predict in lesson.page.predicts() {
            let key = format!("{}#{}", lesson.id, predict.id);
            let line = labels.remove(&*key).unwrap_or_else(|| panic!("add {key} to predictions.txt"));
            let fields: Vec<_> = line.split(' ').map(places).collect();
            let [worst, best, odd_one_out] = [0, 1, 2].map(|field| fields[field].first().copied());
            all.push(Labelled { predict, worst, best, odd_one_out, steps: fields[3].clone() });
        }
    }
    assert!(labels.is_empty(), "these questions are gone: {:?}", labels.keys());
    all
}

#[test]
fn no_rule_is_right_two_times_in_five() {
    let questions = questions();
    let check = |name: &str, rule: fn(&Labelled) -> Option<usize>| {
        let guesses: Vec<_> = questions.iter().filter_map(|it| Some(rule(it)? == it.predict.answer)).collect();
        let right = guesses.iter().filter(|is_right| **is_right).count();
        assert!(right * 5 < guesses.len() * 2, "picking {name} is right in {right} of {} questions", guesses.len());
    };
    check("the worst", |it| it.worst);
    check("the best", |it| it.best);
    check("the odd one out", |it| it.odd_one_out);
    check("the last", |it| it.predict.order.last().copied());
    check("the middle", |it| it.predict.order.get(it.predict.order.len() / 2).copied());
    check("the longest", |it| {
        it.predict.order.iter().rev().copied().max_by_key(|&choice| it.predict.choices[choice].chars().count())
    });
}

#[test]
fn scales_are_sorted_and_have_choices_on_both_sides_of_the_answer() {
    for scale in questions().iter().filter(|it| !it.steps.is_empty()) {
        assert_eq!(scale.predict.order, scale.steps, "{}", scale.predict.id);
        assert!(scale.is_inside_its_scale(), "{}", scale.predict.id);
    }
}

#[test]
fn a_third_of_the_answers_are_good_news_or_in_the_middle() {
    let questions = questions();
    let mild = questions.iter().filter(|it| it.best == Some(it.predict.answer) || it.is_inside_its_scale()).count();
    assert!(mild * 3 >= questions.len(), "only {mild} of {}", questions.len());
}
