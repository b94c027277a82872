//! The Linux programs link glibc statically, so its licence (LGPL 2.1, section 6) requires its source beside them.

use std::env::consts::ARCH;
use std::fs::File;

use super::assets;
use crate::error::{Error, Result};
use crate::project::Project;
use crate::snapshot::Snapshot;
use crate::{files, shell};

/// Adds the source of this machine's glibc to the assets, with the distribution's patches.
pub(super) fn download_source(project: &Project) -> Result<()> {
    let query = ["--show", "--showformat=${Version}\n", "libc6-dev"];
    let version = shell::read_first_line(project.command("dpkg-query").args(query))
        .ok_or_else(|| Error::new("this step needs Debian or Ubuntu, with libc6-dev"))?;

    let work_dir = project.target_dir().join("glibc-source");
    files::create_empty_dir(&work_dir)?;
    let mut apt = project.command("apt-get");
    apt.args(["download", &format!("glibc-source={version}")]).current_dir(&work_dir);
    shell::run_quietly(&mut apt)
        .map_err(|error| Error::new(format!("{error}\nUpgrade libc6-dev before you build the program")))?;

    let asset = assets::dir(project).join(assets::glibc_source(ARCH));
    let mut unpack = project.command("dpkg-deb");
    unpack.arg("--fsys-tarfile").args(Snapshot::of_dir(&work_dir).files()).current_dir(&work_dir);
    shell::run(unpack.stdout(File::create(&asset).map_err(Error::io(&asset))?))?;
    println!("Saved the source of glibc {version} as {}", asset.display());
    files::remove_dir_if_exists(&work_dir)
}
