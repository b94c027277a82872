//! Ways into the course other than its first lesson: shorter routes, and the index by symptom.

/// A shorter way through the course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    /// Its name in addresses.
    pub id: String,
    /// Its title, plain text.
    pub title: String,
    /// One line about it, plain text.
    pub blurb: Option<String>,
    /// Its stops in order; at least one.
    pub stops: Vec<Stop>,
}

/// A lesson or a section on a route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The place to read.
    pub target: Target,
    /// The question that it answers, plain text.
    pub question: Option<String>,
}

/// A problem as an engineer would report it, with the place that explains it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Symptom {
    /// The report, plain text.
    pub text: String,
    /// Other words that the search finds it by.
    pub also: Vec<String>,
    /// The place that explains it.
    pub target: Target,
}

/// A lesson or one of its sections, as the lesson describes it. A link to a lab counts as one to the lab's section.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The lesson's id.
    pub lesson: String,
    /// The lesson's address, relative to the site's root.
    pub path: String,
    /// The id of the heading or the lab to link to; `None` for a whole lesson.
    pub anchor: Option<String>,
    /// The id of the section's heading; `None` for a whole lesson.
    pub section: Option<String>,
    /// Its number, such as `16` or `16.1`.
    pub number: String,
    /// Its title, plain text.
    pub title: String,
    /// The minutes of the lesson that come before it.
    pub start: u32,
    /// The minutes that it takes; 0 for a section without speaker notes.
    pub minutes: u32,
}

impl Route {
    /// Returns the minutes of all its stops, if each has some.
    pub fn minutes(&self) -> Option<u32> {
        self.stops.iter().map(|stop| Some(stop.target.minutes).filter(|minutes| *minutes > 0)).sum()
    }
}
