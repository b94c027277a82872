//! Installs a fake tool into an empty project, from a local server.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::Path;
use std::process::Command;
use std::{fs, thread};

use tempfile::TempDir;

use super::conda::CondaForge;
use super::download::{self, Archive, Release};
use super::pins::{TRUNK_RELEASE, WASM_BINDGEN_RELEASE};
use super::tool::{PinnedTool, Source, Tool};
use super::{WASM_BINDGEN, npm};
use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;

/// No machine has a program of this name.
const FAKE: PinnedTool = PinnedTool { package: "fake", program: "fake-tool", version: "1.2.3" };
const TRUNK_ARCHIVE: &str = "/releases/download/v1.2.3/trunk-any.tar.gz";

fn empty_project() -> (TempDir, Project) {
    let temp_dir = tempfile::tempdir().unwrap();
    let project = Project { root: temp_dir.path().to_owned() };
    (temp_dir, project)
}

/// Installs the fake tool, and returns the lines that were reported meanwhile.
fn install_from(project: &Project, sources: &[&dyn Source]) -> Result<Vec<String>> {
    let mut lines = Vec::new();
    Tool { pinned: FAKE, sources }.ensure_installed_with_progress(project, |line| lines.push(line))?;
    Ok(lines)
}

/// Writes the file through `sh`. If this process wrote it, another test's child could inherit the open file, and
/// running the script would fail with "text file busy".
fn write_script(path: &Path, body: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    let write = r#"printf '#!/bin/sh\n%s\n' "$1" > "$0""#;
    shell::run_quietly(Command::new("sh").args(["-c", write]).arg(path).arg(body)).unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
}

/// Returns an archive with the fake tool at `path`, and the archive's checksum.
fn build_archive(path: &str) -> (Vec<u8>, String) {
    let (_temp_dir, project) = empty_project();
    write_script(&project.path(path), "echo fake-tool 1.2.3");
    shell::run_quietly(project.command("tar").args(["-czf", "a.tar.gz", path])).unwrap();
    let checksum = download::sha256(&project, &project.root, "a.tar.gz").unwrap();
    (fs::read(project.path("a.tar.gz")).unwrap(), checksum)
}

/// Serves an archive over HTTP until the tests end, and returns the base URL. The first `outage_count` requests fail.
fn serve_release(path: &str, archive: &[u8], outage_count: usize) -> String {
    let (path, archive) = (path.to_owned(), archive.to_vec());
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let base_url = format!("http://{}", listener.local_addr().unwrap());
    thread::spawn(move || {
        for (index, mut client) in listener.incoming().flatten().enumerate() {
            let request: Vec<_> =
                BufReader::new(&client).lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
            let (status, body) = match request[0].split(' ').nth(1).unwrap() {
                _ if index < outage_count => ("503 Service Unavailable", &[][..]),
                requested_path if requested_path == path => ("200 OK", &archive[..]),
                _ => ("404 Not Found", &[][..]),
            };
            write!(client, "HTTP/1.1 {status}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n", body.len()).unwrap();
            client.write_all(body).unwrap();
        }
    });
    base_url
}

/// Installs the fake tool from a release that has a real tool's layout, and one archive for every platform.
fn download_from(project: &Project, layout: &Release<'_>, base_url: &str, sha256: &str) -> Result<Vec<String>> {
    let [linux_x86_64, linux_aarch64, macos_x86_64, macos_aarch64] = [Archive { target: "any", sha256 }; 4];
    install_from(project, &[&Release { base_url, linux_x86_64, linux_aarch64, macos_x86_64, macos_aarch64, ..*layout }])
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_release_with_trunks_layout_is_installed_even_if_the_first_request_fails() {
    let (archive, checksum) = build_archive("fake-tool");
    let (_temp_dir, project) = empty_project();
    download_from(&project, &TRUNK_RELEASE, &serve_release(TRUNK_ARCHIVE, &archive, 1), &checksum).unwrap();
    assert_eq!(project.find_program("fake-tool"), Some(project.path(".tools/bin/fake-tool")));
    assert!(!project.path(".tools/fake.download").exists());
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_release_with_wasm_bindgens_layout_is_installed() {
    let (archive, checksum) = build_archive("wasm-bindgen-1.2.3-any/fake-tool");
    let base_url = serve_release("/releases/download/1.2.3/wasm-bindgen-1.2.3-any.tar.gz", &archive, 0);
    let (_temp_dir, project) = empty_project();
    download_from(&project, &WASM_BINDGEN_RELEASE, &base_url, &checksum).unwrap();
    assert_eq!(project.find_program("fake-tool"), Some(project.path(".tools/bin/fake-tool")));
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_missing_or_altered_archive_is_never_installed_and_the_error_says_why() {
    let (archive, checksum) = build_archive("fake-tool");
    let altered_archive = [&archive[..], b"\0"].concat();
    for (path, served, expected) in [
        (TRUNK_ARCHIVE, &altered_archive[..], "was discarded, because its SHA-256 is"),
        (TRUNK_ARCHIVE, &[], "was discarded, because its SHA-256 is"),
        ("/renamed.tar.gz", &archive, "404"),
    ] {
        let base_url = serve_release(path, served, 0);
        let (_temp_dir, project) = empty_project();
        let error = download_from(&project, &TRUNK_RELEASE, &base_url, &checksum).unwrap_err().to_string();
        assert!(error.contains(expected) && error.contains(&format!("{base_url}{TRUNK_ARCHIVE}")), "{error}");
        assert_eq!(project.find_program("fake-tool"), None);
    }
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_download_from_an_unresponsive_server_times_out() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let base_url = format!("http://{}", listener.local_addr().unwrap());
    let (_temp_dir, project) = empty_project();
    let error = download_from(&project, &TRUNK_RELEASE, &base_url, "").unwrap_err();
    assert!(error.to_string().contains("curl: (28)"), "{error}");
}

#[test]
fn only_platforms_with_published_binaries_have_an_archive() {
    let target = |os, arch| TRUNK_RELEASE.archive_for(os, arch).ok().map(|archive| archive.target);
    assert_eq!(target("linux", "aarch64"), Some("aarch64-unknown-linux-musl"));
    assert_eq!(target("macos", "x86_64"), Some("x86_64-apple-darwin"));
    assert_eq!(target("freebsd", "x86_64"), None);
    assert_eq!(target("linux", "arm"), None);
}

fn add_fake_micromamba(project: &Project) {
    write_script(&project.path("fake-tool"), "echo fake-tool 1.2.3");
    let fake_micromamba = r#"
        while [ "$1" != --prefix ]; do shift; done
        [ "$3" = fake==1.2.3 ] && mkdir -p "$2/bin" && cp fake-tool "$2/bin"
    "#;
    write_script(&project.tools_dir().join("bin/micromamba"), fake_micromamba);
}

#[test]
fn conda_installs_into_the_project() {
    let (_temp_dir, project) = empty_project();
    add_fake_micromamba(&project);
    install_from(&project, &[&CondaForge]).unwrap();
    let program = project.find_program("fake-tool").unwrap().canonicalize().unwrap();
    assert!(program.ends_with(".tools/conda/fake-1.2.3/bin/fake-tool"), "{}", program.display());
}

#[test]
fn tools_in_a_linked_directory_outlive_the_clone_that_installed_them() {
    let cache_dir = tempfile::tempdir().unwrap();
    let [(first_dir, first), (_second_dir, second)] = [empty_project(), empty_project()];
    for project in [&first, &second] {
        symlink(cache_dir.path(), project.path(".tools")).unwrap();
    }
    add_fake_micromamba(&first);
    install_from(&first, &[&CondaForge]).unwrap();
    drop(first_dir);
    assert!(FAKE.is_installed(&second));
}

/// Installs this version of the fake tool, or fails if there is none.
struct FakeSource(&'static str, Option<&'static str>);

impl Source for FakeSource {
    fn name(&self) -> &'static str {
        self.0
    }

    fn install(&self, project: &Project, _: PinnedTool) -> Result<()> {
        let version = self.1.ok_or_else(|| Error::new("no network"))?;
        write_script(&project.path(".tools/bin/fake-tool"), &format!("echo fake-tool {version}"));
        Ok(())
    }
}

#[test]
fn sources_are_tried_in_order_until_the_pinned_version_runs_and_each_failure_is_reported() {
    let (_temp_dir, project) = empty_project();
    let offline = FakeSource("offline", None);
    let outdated = FakeSource("outdated", Some("1.2.2"));
    let working = FakeSource("working", Some("1.2.3"));

    let error = install_from(&project, &[&offline, &outdated]).unwrap_err().to_string();
    assert!(error.contains("- from offline: no network\n- from outdated: the program does not run"), "{error}");
    assert!(error.ends_with("put that version of fake-tool on the PATH"), "{error}");

    let mut lines = install_from(&project, &[&offline, &working, &outdated]).unwrap();
    assert!(lines.pop().unwrap().starts_with("Installed fake-tool in "));
    let expected = [
        "Installing fake-tool 1.2.3 from offline",
        "Could not install fake-tool from offline: no network",
        "Installing fake-tool 1.2.3 from working",
    ];
    assert_eq!(lines, expected);
    assert!(install_from(&project, &[&outdated]).unwrap().is_empty(), "the tool is already installed");
}

#[test]
fn a_failure_of_npm_keeps_its_reason() {
    let (_temp_dir, project) = empty_project();
    let error_with = |npm_script| {
        write_script(&project.path(".tools/bin/npm"), npm_script);
        npm::ensure_binaryen(&project).unwrap_err().to_string()
    };
    let error = error_with("echo 'npm error 407 Proxy Authentication Required' >&2; exit 1");
    assert!(error.contains("407 Proxy Authentication Required"), "{error}");
    assert!(error_with("exit 0").ends_with("but `terser --version` fails"));
}

#[test]
fn the_wasm_bindgen_command_and_library_have_the_same_version() {
    let manifest = fs::read_to_string(Project::current().path("Cargo.toml")).unwrap();
    let expected = format!("wasm-bindgen = \"={}\"", WASM_BINDGEN.pinned.version);
    assert!(manifest.contains(&expected), "Cargo.toml and tools/pins.rs pin different versions of wasm-bindgen");
}
