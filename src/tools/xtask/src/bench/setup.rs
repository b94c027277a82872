//! Measures the first builds on a new machine, where nothing is compiled and no tool is installed.

use std::time::{Duration, Instant};

use super::fresh_clone::{self, ServeProcess};
use super::measure::{MissedGoals, report_duration};
use crate::error::Result;
use crate::project::Project;
use crate::serve::milestone;
use crate::{files, shell};

pub(super) fn run(project: &Project) -> Result<MissedGoals> {
    println!("Measuring a new machine (about three hours)");
    let mut missed = MissedGoals::new();
    let mut report = |label, started: Instant, goal| missed.extend(report_duration(label, started.elapsed(), goal));

    let clone = fresh_clone::create(project)?;
    let started = Instant::now();
    let mut server = ServeProcess::start(&clone, &["--release"])?;
    for (label, milestone, goal_minutes) in [
        ("first `serve`, until the text is ready", milestone::TEXT_READY, Some(3)),
        ("first `serve`, until the labs are live", milestone::LABS_READY, Some(8)),
        ("first `serve`, until the draft is complete", milestone::DRAFT_READY, Some(12)),
        ("first `serve --release`, until the site is optimised", milestone::SITE_READY, None),
    ] {
        server.wait_for(milestone)?;
        report(label, started, goal_minutes.map(Duration::from_mins));
    }
    drop(server);

    let started = Instant::now();
    let mut server = ServeProcess::start(&clone, &[])?;
    server.wait_for("http://")?;
    report("`serve` again with nothing changed", started, Some(Duration::from_secs(3)));
    drop(server);

    let started = Instant::now();
    shell::run_quietly(clone.cargo().args(["xtask", "package"]))?;
    report("`package` after `build`", started, Some(Duration::from_mins(6)));

    let cache_dir = project.target_dir().join("clone-cache");
    files::remove_dir_if_exists(&cache_dir)?;
    for (label, goal_minutes) in [("`.ci/run` on a new machine", 80), ("`.ci/run` with its cache", 50)] {
        let clone = fresh_clone::create(project)?;
        let started = Instant::now();
        shell::run(clone.command("bash").arg(".ci/run").env("XDG_CACHE_HOME", &cache_dir))?;
        report(label, started, Some(Duration::from_mins(goal_minutes)));
    }

    files::remove_dir_if_exists(&cache_dir)?;
    files::remove_dir_if_exists(&clone.root)?;
    Ok(missed)
}
