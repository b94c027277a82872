//! The state of a draft's build, as a file that `src/page/building.js` polls.

use std::path::Path;
use std::time::{Duration, SystemTime};

use crate::problem::Problem;
use crate::publish;

/// The file's name within the site.
pub(crate) const FILE: &str = "building.json";

/// The work that follows once the text is served, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    Labs,
    Reader,
    Release,
    Done,
}

/// The state that pages are told.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Status {
    pub(crate) stage: Stage,
    pub(crate) failed: bool,
    /// Pages reload when it changes. `None` unless files are watched.
    pub(crate) revision: Option<u128>,
}

impl Status {
    /// Returns a revision that no earlier build has had.
    pub(crate) fn new_revision() -> Option<u128> {
        SystemTime::UNIX_EPOCH.elapsed().ok().map(|since| since.as_millis())
    }

    /// Writes the file into a site. `waited` is the time since the stage began.
    pub(crate) fn write(&self, site: &Path, waited: Duration) -> Result<(), Problem> {
        publish::write(&site.join(FILE), self.json(waited).as_bytes())
    }

    fn json(&self, waited: Duration) -> String {
        let Self { stage, failed, revision } = *self;
        let doing = match stage {
            Stage::Labs => "compiling the simulator",
            Stage::Reader => "compiling the code that opens files on the playground",
            Stage::Release => "making it smaller, faster and ready for reading offline",
            Stage::Done => "",
        };
        // It changes once a minute at most, because screen readers say it.
        let step = match waited.as_secs() / 60 {
            minutes if minutes > 0 && stage != Stage::Done => format!("{doing}, {minutes} min so far"),
            _ => doing.to_owned(),
        };
        let (labs, reader) = (stage > Stage::Labs, stage > Stage::Reader);
        let revision = revision.map_or_else(|| "null".to_owned(), |revision| revision.to_string());
        format!(r#"{{"step":"{step}","labs":{labs},"reader":{reader},"failed":{failed},"revision":{revision}}}"#)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::project::Project;

    #[test]
    fn the_status_names_the_step_and_counts_whole_minutes() {
        let read = |stage, revision, seconds| -> Value {
            serde_json::from_str(&Status { stage, failed: false, revision }.json(Duration::from_secs(seconds))).unwrap()
        };
        assert_eq!(read(Stage::Labs, None, 59)["step"], "compiling the simulator");
        let step = "compiling the simulator, 3 min so far";
        assert_eq!(
            read(Stage::Labs, None, 190),
            json!({"step": step, "labs": false, "reader": false, "failed": false, "revision": null})
        );
        assert_eq!(
            read(Stage::Done, Some(7), 190),
            json!({"step": "", "labs": true, "reader": true, "failed": false, "revision": 7})
        );
    }

    #[test]
    fn the_page_asks_for_the_file_that_is_written() {
        let script = std::fs::read_to_string(Project::here().at("src/page/building.js")).expect("the script is there");
        assert!(script.contains(&format!("'{FILE}'")));
    }
}
