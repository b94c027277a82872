//! Installs a fake tool into an empty project, from a local server.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::Command;
use std::{fs, thread};

use tempfile::TempDir;

use super::*;

const TARGET: &str = "x86_64-unknown-linux-musl";
const TRUNK_ARCHIVE: &str = "/releases/download/v1.2.3/trunk-x86_64-unknown-linux-musl.tar.gz";

fn empty_project() -> (TempDir, Project) {
    let temp_dir = tempfile::tempdir().unwrap();
    let project = Project { root: temp_dir.path().to_owned() };
    (temp_dir, project)
}

/// Returns a tool with a real tool's release layout, but a program name that no machine has.
fn fake(real: &RustTool) -> RustTool {
    RustTool { pinned: PinnedTool { program: "fake-tool", version: "1.2.3", ..real.pinned }, ..*real }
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

/// Serves an archive and its checksum file over HTTP until the tests end, and returns the base URL.
fn serve_release(path: &str, archive: &[u8], checksum_suffix: &str, checksum: &str) -> String {
    let files =
        BTreeMap::from([(path.to_owned(), archive.to_vec()), (format!("{path}{checksum_suffix}"), checksum.into())]);
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let base_url = format!("http://{}", listener.local_addr().unwrap());
    thread::spawn(move || {
        for mut client in listener.incoming().flatten() {
            let request: Vec<_> =
                BufReader::new(&client).lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
            let requested_path = request[0].split(' ').nth(1).unwrap();
            let (status, body) = match files.get(requested_path) {
                Some(body) => ("200 OK", body.clone()),
                None => ("404 Not Found", Vec::new()),
            };
            write!(client, "HTTP/1.1 {status}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n", body.len()).unwrap();
            client.write_all(&body).unwrap();
        }
    });
    base_url
}

fn install_from_url(project: &Project, tool: &RustTool, base_url: &str) -> Result<()> {
    let install = |project: &Project, tool: &RustTool| download::install_from(project, tool, base_url, TARGET);
    tool.ensure_installed_from(project, &[Source { name: "the test", install: &install }])
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_release_with_trunks_layout_is_installed() {
    let (archive, checksum) = build_archive("fake-tool");
    let base_url = serve_release(TRUNK_ARCHIVE, &archive, ".sha256", &format!("{checksum}\n"));
    let (_temp_dir, project) = empty_project();
    install_from_url(&project, &fake(&TRUNK), &base_url).unwrap();
    assert_eq!(project.find_program("fake-tool"), Some(project.path(".tools/bin/fake-tool")));
    assert!(!project.path(".tools/trunk.download").exists());
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_release_with_wasm_bindgens_layout_is_installed() {
    let name = "wasm-bindgen-1.2.3-x86_64-unknown-linux-musl";
    let (archive, checksum) = build_archive(&format!("{name}/fake-tool"));
    let path = format!("/releases/download/1.2.3/{name}.tar.gz");
    let base_url = serve_release(&path, &archive, ".sha256sum", &format!("{checksum}  gh-release/{name}.tar.gz\n"));
    let (_temp_dir, project) = empty_project();
    install_from_url(&project, &fake(&WASM_BINDGEN), &base_url).unwrap();
    assert_eq!(project.find_program("fake-tool"), Some(project.path(".tools/bin/fake-tool")));
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn an_archive_without_a_matching_checksum_is_never_installed() {
    let (archive, _) = build_archive("fake-tool");
    for (suffix, checksum, expected) in [
        (".sha256", "0".repeat(64), "does not match its published checksum"),
        (".sha256", String::new(), "does not match its published checksum"),
        (".other", String::new(), "404"),
    ] {
        let base_url = serve_release(TRUNK_ARCHIVE, &archive, suffix, &checksum);
        let (_temp_dir, project) = empty_project();
        let error = install_from_url(&project, &fake(&TRUNK), &base_url).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
        assert_eq!(project.find_program("fake-tool"), None);
    }
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_download_from_an_unresponsive_server_times_out() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let base_url = format!("http://{}", listener.local_addr().unwrap());
    let (_temp_dir, project) = empty_project();
    let error = install_from_url(&project, &fake(&TRUNK), &base_url).unwrap_err();
    assert!(error.to_string().contains("curl: (28)"), "{error}");
}

#[test]
fn conda_installs_into_the_project() {
    let (_temp_dir, project) = empty_project();
    write_script(&project.path("fake-tool"), "echo fake-tool 1.2.3");
    let fake_micromamba = r#"
        while [ "$1" != --prefix ]; do shift; done
        [ "$3" = trunk==1.2.3 ] && mkdir -p "$2/bin" && cp fake-tool "$2/bin"
    "#;
    write_script(&project.path(".tools/bin/micromamba"), fake_micromamba);
    fake(&TRUNK).ensure_installed_from(&project, &SOURCES[..1]).unwrap();
    let program = project.find_program("fake-tool").unwrap().canonicalize().unwrap();
    assert!(program.ends_with(".tools/conda/trunk-1.2.3/bin/fake-tool"), "{}", program.display());
}

#[test]
fn sources_are_tried_in_order_until_the_pinned_version_runs() {
    let (_temp_dir, project) = empty_project();
    let install_version = |version: &str| {
        write_script(&project.path(".tools/bin/fake-tool"), &format!("echo fake-tool {version}"));
        Ok(())
    };
    let offline = Source { name: "offline", install: &|_, _| Err(Error::new("no network")) };
    let outdated = Source { name: "outdated", install: &|_, _| install_version("1.2.2") };
    let working = Source { name: "working", install: &|_, _| install_version("1.2.3") };
    let unused = Source { name: "unused", install: &|_, _| panic!("the tool is already installed") };
    let tool = fake(&TRUNK);

    let error = tool.ensure_installed_from(&project, &[offline, outdated]).unwrap_err().to_string();
    assert!(error.contains("- from offline: no network\n- from outdated: the program does not run"), "{error}");
    assert!(error.ends_with("put that version of fake-tool on the PATH"), "{error}");
    tool.ensure_installed_from(&project, &[offline, working, unused]).unwrap();
    tool.ensure_installed_from(&project, &[unused]).unwrap();
}

#[test]
fn the_wasm_bindgen_command_and_library_have_the_same_version() {
    let manifest = fs::read_to_string(Project::current().path("Cargo.toml")).unwrap();
    let expected = format!("wasm-bindgen = \"={}\"", WASM_BINDGEN.pinned.version);
    assert!(manifest.contains(&expected), "Cargo.toml and tools/mod.rs pin different versions of wasm-bindgen");
}
