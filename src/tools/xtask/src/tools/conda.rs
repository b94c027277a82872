//! Installs a tool from conda-forge, if the machine already has a package manager for it.

use std::fs;
use std::time::Duration;

use super::tool::{PinnedTool, Source};
use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;

/// Fastest first. They all take the same arguments.
const MANAGERS: [&str; 3] = ["micromamba", "mamba", "conda"];

/// Without these, the managers retry for minutes when there is no network.
const FAIL_FAST_ENV: [(&str, &str); 5] = [
    ("CONDA_REMOTE_CONNECT_TIMEOUT_SECS", "3"),
    ("CONDA_REMOTE_READ_TIMEOUT_SECS", "10"),
    ("CONDA_REMOTE_MAX_RETRIES", "0"),
    ("MAMBA_REMOTE_CONNECT_TIMEOUT_SECS", "3"),
    ("MAMBA_MAX_RETRIES", "0"),
];

/// After this long, another source is likely to be faster.
const TIMEOUT: Duration = Duration::from_secs(120);

pub(super) struct CondaForge;

impl Source for CondaForge {
    fn name(&self) -> &'static str {
        "conda-forge"
    }

    fn install(&self, project: &Project, tool: PinnedTool) -> Result<()> {
        let PinnedTool { package, program, version } = tool;
        let Some(manager) = MANAGERS.iter().find_map(|name| project.find_program(name)) else {
            return Err(Error::new(format!("none of {} is on the PATH", MANAGERS.join(", "))));
        };
        let conda_dir = project.tools_dir().join("conda");
        let prefix = conda_dir.join(format!("{package}-{version}"));
        // Leftovers from an interrupted installation would make `create` fail.
        let _ = fs::remove_dir_all(&prefix);

        let mut create = project.command(manager);
        create.args(["create", "--quiet", "--yes", "--override-channels", "--channel", "conda-forge", "--prefix"]);
        create.arg(&prefix).arg(format!("{package}=={version}")).envs(FAIL_FAST_ENV);
        // Keep the downloads out of the user's home directory.
        create.env("CONDA_PKGS_DIRS", conda_dir.join("pkgs")).env("CONDA_REGISTER_ENVS", "false");
        shell::run_captured_with_timeout(&mut create, TIMEOUT)?;
        // A copy wouldn't work, because the program finds its libraries relative to its real path.
        project.link_into_tools(&prefix.join("bin").join(program), program)
    }
}
