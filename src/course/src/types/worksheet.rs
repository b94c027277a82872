//! A worksheet: questions about the reader's own system, and the decisions that the answers lead to.
//!
//! All texts are HTML. The ids of questions and choices appear in readers' links.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worksheet {
    /// Unique on the page.
    pub id: String,
    pub title: String,
    pub questions: Vec<Question>,
    pub topics: Vec<Topic>,
}

impl Worksheet {
    /// Returns every combination of answers, each as one choice index per question.
    pub fn all_answers(&self) -> impl Iterator<Item = Vec<usize>> {
        let combination_count: usize = self.questions.iter().map(|question| question.choices.len()).product();
        // A combination is a mixed-radix number with one digit per question.
        (0..combination_count).map(|mut combination| {
            let mut answers = Vec::new();
            for question in &self.questions {
                answers.push(combination % question.choices.len());
                combination /= question.choices.len();
            }
            answers
        })
    }
}

/// A single-choice question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub id: String,
    pub text: String,
    /// The id and the text of each choice.
    pub choices: Vec<(String, String)>,
}

/// Something to decide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    pub name: String,
    /// The first decision that matches wins. The last one always matches.
    pub decisions: Vec<Decision>,
}

impl Topic {
    /// Returns the index of the decision that the answers lead to, given one choice index per question.
    pub fn decide(&self, answers: &[usize]) -> Option<usize> {
        self.decisions.iter().position(|decision| decision.matches(answers))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    pub title: String,
    /// Conditions that must all hold: a question's index, with the indices of the accepted choices.
    pub conditions: Vec<(usize, Vec<usize>)>,
    /// The reasons and the costs.
    pub text: String,
}

impl Decision {
    fn matches(&self, answers: &[usize]) -> bool {
        self.conditions.iter().all(|(question, accepted)| accepted.contains(&answers[*question]))
    }
}
