//! No simple guessing strategy does well on the course's prediction questions.

use std::collections::BTreeMap;

use course::Prediction;

use crate::common::COURSE;

/// A question with its labels from `predictions.txt`. Each label is an index into the question's choices.
struct LabelledQuestion {
    prediction: &'static Prediction,
    worst: Option<usize>,
    best: Option<usize>,
    odd_one_out: Option<usize>,
    /// The choices in order, if they form a scale; otherwise empty.
    steps: Vec<usize>,
}

impl LabelledQuestion {
    fn is_answer_mid_scale(&self) -> bool {
        self.steps.len() > 2 && self.steps[1..self.steps.len() - 1].contains(&self.prediction.answer)
    }
}

fn labelled_questions() -> Vec<LabelledQuestion> {
    let lines = include_str!("predictions.txt").lines().filter(|line| !line.starts_with('#'));
    let mut labels: BTreeMap<_, _> = lines.map(|line| line.split_once(' ').expect("an id and a label")).collect();
    let to_indices =
        |letters: &str| -> Vec<usize> { letters.chars().filter_map(|letter| "abcde".find(letter)).collect() };
    let mut questions = Vec::new();
    for lesson in COURSE.lessons() {
        for prediction in lesson.page.predictions() {
            let key = format!("{}#{}", lesson.id, prediction.id);
            let line = labels.remove(&*key).unwrap_or_else(|| panic!("add {key} to predictions.txt"));
            let fields: Vec<_> = line.split(' ').map(to_indices).collect();
            let [worst, best, odd_one_out] = [0, 1, 2].map(|field| fields[field].first().copied());
            questions.push(LabelledQuestion { prediction, worst, best, odd_one_out, steps: fields[3].clone() });
        }
    }
    assert!(labels.is_empty(), "predictions.txt labels questions that no longer exist: {:?}", labels.keys());
    questions
}

#[test]
fn every_strategy_is_right_less_than_40_percent_of_the_time() {
    let questions = labelled_questions();
    let assert_unreliable = |name: &str, strategy: fn(&LabelledQuestion) -> Option<usize>| {
        let guesses: Vec<_> =
            questions.iter().filter_map(|question| Some(strategy(question)? == question.prediction.answer)).collect();
        let right_count = guesses.iter().filter(|is_right| **is_right).count();
        assert!(
            100 * right_count < 40 * guesses.len(),
            "picking {name} is right in {right_count} of {} questions",
            guesses.len()
        );
    };
    assert_unreliable("the worst", |question| question.worst);
    assert_unreliable("the best", |question| question.best);
    assert_unreliable("the odd one out", |question| question.odd_one_out);
    assert_unreliable("the last", |question| question.prediction.order.last().copied());
    assert_unreliable("the middle", |question| {
        question.prediction.order.get(question.prediction.order.len() / 2).copied()
    });
    assert_unreliable("the longest", |question| {
        question
            .prediction
            .order
            .iter()
            .rev()
            .copied()
            .max_by_key(|&choice| question.prediction.choices[choice].chars().count())
    });
}

#[test]
fn scales_are_sorted_and_have_choices_on_both_sides_of_the_answer() {
    for scale in labelled_questions().iter().filter(|question| !question.steps.is_empty()) {
        assert_eq!(scale.prediction.order, scale.steps, "{}", scale.prediction.id);
        assert!(scale.is_answer_mid_scale(), "{}", scale.prediction.id);
    }
}

#[test]
fn a_third_of_the_answers_are_good_news_or_in_the_middle() {
    let questions = labelled_questions();
    let mild_count = questions
        .iter()
        .filter(|question| question.best == Some(question.prediction.answer) || question.is_answer_mid_scale())
        .count();
    assert!(mild_count * 3 >= questions.len(), "only {mild_count} of {}", questions.len());
}
