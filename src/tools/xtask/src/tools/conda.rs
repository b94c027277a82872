//! Installs a tool from conda-forge, with a package manager that the machine already has.

use std::fs;
use std::time::Duration;

use super::{Pinned, RustTool};
use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

/// The fastest first. They all take the same arguments.
const MANAGERS: [&str; 3] = ["micromamba", "mamba", "conda"];

/// By default they retry for minutes when there is no network.
const IMPATIENT: [(&str, &str); 5] = [
    ("CONDA_REMOTE_CONNECT_TIMEOUT_SECS", "3"),
    ("CONDA_REMOTE_READ_TIMEOUT_SECS", "10"),
    ("CONDA_REMOTE_MAX_RETRIES", "0"),
    ("MAMBA_REMOTE_CONNECT_TIMEOUT_SECS", "3"),
    ("MAMBA_MAX_RETRIES", "0"),
];

/// After this long, another source is likely to be faster.
const TIME_LIMIT: Duration = Duration::from_secs(120);

pub(super) fn install(project: &Project, tool: &RustTool) -> Result<(), Problem> {
    let Pinned { package, program, version } = tool.pinned;
    if !tool.is_on_conda_forge {
        return Err(Problem::new("it has no package there"));
    }
    let Some(manager) = MANAGERS.iter().find_map(|name| project.find(name)) else {
        return Err(Problem::new(format!("none of {} is on the PATH", MANAGERS.join(", "))));
    };
    let root = project.tools().join("conda");
    let (prefix, packages) = (root.join(format!("{package}-{version}")), root.join("pkgs"));
    // There may be none. An interrupted installation would make `create` refuse.
    let _ = fs::remove_dir_all(&prefix);
    let mut create = project.command(manager);
    create.args(["create", "--quiet", "--yes", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    create.arg(&prefix).arg(format!("{package}=={version}")).envs(IMPATIENT);
    // Its downloads stay out of the user's home.
    create.env("CONDA_PKGS_DIRS", &packages).env("CONDA_REGISTER_ENVS", "false");
    shell::hear_within(&mut create, TIME_LIMIT)?;
    // Linked, not copied: the programs find their libraries relative to their real place.
    project.link_tool(&prefix.join("bin").join(program))
}
