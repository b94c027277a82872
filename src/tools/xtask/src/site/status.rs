//! The progress of a draft's build, as a file that `src/page/building.js` polls.

use std::path::Path;
use std::time::{Duration, SystemTime};

use crate::error::Result;
use crate::files;

pub(super) const FILE_NAME: &str = "building.json";

#[derive(Clone, Copy, Debug)]
pub(crate) struct Status {
    pub(crate) stage: Stage,
    pub(crate) has_failed: bool,
    /// Pages reload when this changes. `None` unless files are being watched.
    pub(crate) revision: Option<u128>,
}

/// The stages that follow once the text is being served, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    App,
    FileReader,
    Release,
    Done,
}

impl Status {
    /// Uses the clock, so revisions stay unique when the server restarts.
    pub(crate) fn new_revision() -> u128 {
        SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_millis()
    }

    pub(crate) fn write(self, site_dir: &Path, time_in_stage: Duration) -> Result<()> {
        files::write_if_changed(&site_dir.join(FILE_NAME), self.to_json(time_in_stage).as_bytes())
    }

    fn to_json(self, time_in_stage: Duration) -> String {
        let mut step = String::from(match self.stage {
            Stage::App => "compiling the simulator",
            Stage::FileReader => "compiling the code that opens files on the playground",
            Stage::Release => "making it smaller, faster and ready for reading offline",
            Stage::Done => "",
        });
        // Show only whole minutes, because screen readers announce every change.
        let minutes = time_in_stage.as_secs() / 60;
        if minutes > 0 && self.stage != Stage::Done {
            step += &format!(", {minutes} min so far");
        }
        format!(
            r#"{{"step":"{step}","labs":{has_app},"reader":{has_reader},"failed":{has_failed},"revision":{revision}}}"#,
            has_app = self.stage > Stage::App,
            has_reader = self.stage > Stage::FileReader,
            has_failed = self.has_failed,
            revision = self.revision.map_or_else(|| "null".to_owned(), |revision| revision.to_string()),
        )
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::project::Project;

    fn status_json(stage: Stage, revision: Option<u128>, seconds: u64) -> Value {
        let status = Status { stage, has_failed: false, revision };
        serde_json::from_str(&status.to_json(Duration::from_secs(seconds))).unwrap()
    }

    #[test]
    fn the_status_names_the_step_and_counts_whole_minutes() {
        assert_eq!(status_json(Stage::App, None, 59)["step"], "compiling the simulator");
        let step = "compiling the simulator, 3 min so far";
        assert_eq!(
            status_json(Stage::App, None, 190),
            json!({"step": step, "labs": false, "reader": false, "failed": false, "revision": null})
        );
        assert_eq!(
            status_json(Stage::Done, Some(7), 190),
            json!({"step": "", "labs": true, "reader": true, "failed": false, "revision": 7})
        );
    }

    #[test]
    fn the_page_polls_the_file_we_write() {
        let script = std::fs::read_to_string(Project::current().path("src/page/building.js")).unwrap();
        assert!(script.contains(&format!("'{FILE_NAME}'")));
    }
}
