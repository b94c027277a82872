//! A worksheet: questions about the reader's own system, and the decisions that the answers lead to.

/// A worksheet. Texts are HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worksheet {
    /// Its id, unique on the page.
    pub id: String,
    /// Its title.
    pub title: String,
    /// What it asks.
    pub questions: Vec<Question>,
    /// What it decides.
    pub topics: Vec<Topic>,
}

/// A question with one answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// Its id. Readers' links hold it.
    pub id: String,
    /// The question.
    pub ask: String,
    /// The id of each answer, which links hold too, and its text.
    pub choices: Vec<(String, String)>,
}

/// Something to decide. Of its decisions the first that fits is taken, and the last always fits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    /// What it is about.
    pub name: String,
    /// How it can be decided.
    pub decisions: Vec<Decision>,
}

/// One way to decide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// In a few words.
    pub title: String,
    /// It fits if each of these questions has one of these answers, all by their places.
    pub when: Vec<(usize, Vec<usize>)>,
    /// Why, and what it costs.
    pub text: String,
}

impl Topic {
    /// The place of the decision that these answers lead to, one for each question.
    pub fn decide(&self, answers: &[usize]) -> Option<usize> {
        let fits = |decision: &Decision| decision.when.iter().all(|(question, any)| any.contains(&answers[*question]));
        self.decisions.iter().position(fits)
    }
}

impl Worksheet {
    /// Every way to answer all questions.
    pub fn all_answers(&self) -> impl Iterator<Item = Vec<usize>> {
        let counts = || self.questions.iter().map(|question| question.choices.len());
        let answers = move |number: usize| {
            counts().scan(number, |left, count| Some(core::mem::replace(left, *left / count) % count)).collect()
        };
        (0..counts().product()).map(answers)
    }
}
