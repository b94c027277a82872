//! Entry points other than the first lesson: shorter routes, and the index by symptom.

/// A selection of lessons and sections to read in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    /// Appears in URLs.
    pub id: String,
    pub title: String,
    pub blurb: Option<String>,
    /// Never empty.
    pub stops: Vec<Stop>,
}

impl Route {
    /// Returns the total duration, or `None` if that of any stop is unknown.
    pub fn minutes(&self) -> Option<u32> {
        self.stops.iter().map(|stop| (stop.target.minutes > 0).then_some(stop.target.minutes)).sum()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    pub target: LessonLink,
    /// The question that the stop answers.
    pub question: Option<String>,
    /// The answer in a sentence, for the summary at the route's end.
    pub takeaway: Option<String>,
}

/// A failure as an engineer would report it, with a link to its explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Symptom {
    pub text: String,
    /// Extra search terms.
    pub keywords: Vec<String>,
    pub target: LessonLink,
}

/// A lesson or a section to link to. A link to a lab takes its title and minutes from the lab's section.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonLink {
    /// The lesson's id.
    pub lesson: String,
    /// The lesson's path, relative to the site's root.
    pub path: String,
    /// The id of the heading or lab; `None` for an entire lesson.
    pub anchor: Option<String>,
    /// The id of the section's heading; `None` for an entire lesson.
    pub section: Option<String>,
    pub lesson_number: u32,
    pub title: String,
    /// Minutes since the start of the lesson.
    pub start_minute: u32,
    /// The duration; 0 for a section without speaker notes.
    pub minutes: u32,
}
