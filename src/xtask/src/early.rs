//! The site that is served while the real one is built: all of its text, and labs that say how far their code is.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::{Duration, Instant};

use crate::problem::Problem;
use crate::project::Project;
use crate::shell;
use crate::site::{self, Stage};

/// What `src/page/waiting.js` asks for.
const PROGRESS: &str = "building.txt";

/// A site that waits. It lies apart from `dist/`, so that nobody takes it for a finished one.
pub(crate) struct Early {
    folder: PathBuf,
    stages: Sender<Stage>,
}

impl Early {
    /// Writes it, and keeps its progress up to date until it is dropped.
    pub(crate) fn write(project: &Project, mut stage: Stage) -> Result<Self, Problem> {
        let folder = project.target().join("early");
        // There may be none yet.
        let _ = fs::remove_dir_all(&folder);
        let mut prerender = project.command(site::cutset_program(project));
        shell::hear(prerender.args(["prerender", "--quick", "--early", ".", "--out"]).arg(&folder))?;
        let (file, started) = (folder.join(PROGRESS), Instant::now());
        let written = fs::write(&file, progress(stage, Duration::ZERO));
        written.map_err(|error| Problem::new(format!("{} can't be written: {error}", file.display())))?;
        let (stages, told) = mpsc::channel();
        thread::spawn(move || {
            loop {
                match told.recv_timeout(Duration::from_secs(10)) {
                    Ok(next) => stage = next,
                    Err(RecvTimeoutError::Timeout) => {}
                    Err(RecvTimeoutError::Disconnected) => return,
                }
                // The build goes on even if its readers can't be told.
                let _ = fs::write(&file, progress(stage, started.elapsed()));
            }
        });
        Ok(Self { folder, stages })
    }

    /// Where it lies.
    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    /// The build has come to its next stage.
    pub(crate) fn tell(&self, stage: Stage) {
        self.stages.send(stage).expect("the thread ends only when this is dropped");
    }
}

/// How far the build is, as a clause. It changes once a minute at most: screen readers say it.
fn progress(stage: Stage, waited: Duration) -> String {
    let step = match stage {
        Stage::Code => "step 1 of 3: compiling the simulator",
        Stage::Tools => "step 2 of 3: installing the build tools",
        Stage::Pages => "step 3 of 3: writing the pages",
    };
    match waited.as_secs() / 60 {
        0 => step.to_owned(),
        minutes => format!("{step}, {minutes} min so far"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_names_the_step_and_counts_whole_minutes() {
        assert_eq!(progress(Stage::Code, Duration::from_secs(59)), "step 1 of 3: compiling the simulator");
        assert_eq!(progress(Stage::Pages, Duration::from_secs(190)), "step 3 of 3: writing the pages, 3 min so far");
    }

    #[test]
    fn the_page_asks_for_the_file_that_is_written() {
        let script = fs::read_to_string(Project::here().at("src/page/waiting.js")).expect("the script is there");
        assert!(script.contains(&format!("'{PROGRESS}'")));
    }
}
