//! Installs a made-up tool into an empty project, from a server on this machine.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::{fs, thread};

use tempfile::TempDir;

use super::*;

const TARGET: &str = "x86_64-unknown-linux-musl";

fn empty_project() -> (TempDir, Project) {
    let folder = tempfile::tempdir().unwrap();
    let project = Project { root: folder.path().to_owned() };
    (folder, project)
}

/// A real tool's layout, with a program that no machine has.
fn like(real: &RustTool) -> RustTool {
    RustTool { pinned: Pinned { program: "made-up", version: "1.2.3", ..real.pinned }, ..*real }
}

/// Writes a shell script through `sh`. If this process wrote it, a child of another test could inherit the open file,
/// and running it would fail with "text file busy".
fn script(path: &Path, body: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    let mut write = std::process::Command::new("sh");
    shell::hear(write.args(["-c", r#"printf '#!/bin/sh\n%s\n' "$1" > "$0""#]).arg(path).arg(body)).unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
}

/// Returns an archive that holds the program at `path`, and its digest.
fn archive(path: &str) -> (Vec<u8>, String) {
    let (_folder, packer) = empty_project();
    script(&packer.at(path), "echo made-up 1.2.3");
    shell::hear(packer.command("tar").args(["-czf", "a.tar.gz", path])).unwrap();
    (fs::read(packer.at("a.tar.gz")).unwrap(), release::sha256(&packer, &packer.root, "a.tar.gz").unwrap())
}

/// Serves the files until the test ends, and returns the server's address.
fn serve<const N: usize>(files: [(String, Vec<u8>); N]) -> String {
    let (listener, files) = (TcpListener::bind("127.0.0.1:0").unwrap(), BTreeMap::from(files));
    let origin = format!("http://{}", listener.local_addr().unwrap());
    thread::spawn(move || {
        for mut client in listener.incoming().flatten() {
            let head: Vec<_> =
                BufReader::new(&client).lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
            let file = files.get(head[0].split(' ').nth(1).unwrap());
            let (status, body) = file.map_or(("404 Not Found", &[][..]), |body| ("200 OK", body));
            write!(client, "HTTP/1.1 {status}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n", body.len()).unwrap();
            client.write_all(body).unwrap();
        }
    });
    origin
}

fn download(project: &Project, tool: &RustTool, origin: &str) -> Result<(), Problem> {
    tool.ready_from(project, &[("the test", &|project, tool| release::install_from(project, tool, origin, TARGET))])
}

const TRUNK_ARCHIVE: &str = "/releases/download/v1.2.3/trunk-x86_64-unknown-linux-musl.tar.gz";

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_release_laid_out_like_trunks_is_installed() {
    let (bytes, digest) = archive("made-up");
    let origin =
        serve([(TRUNK_ARCHIVE.into(), bytes), (format!("{TRUNK_ARCHIVE}.sha256"), format!("{digest}\n").into())]);
    let (_folder, project) = empty_project();
    download(&project, &like(&TRUNK), &origin).unwrap();
    assert_eq!(project.find("made-up"), Some(project.at(".tools/bin/made-up")));
    assert!(!project.at(".tools/trunk.download").exists());
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_release_laid_out_like_wasm_bindgens_is_installed() {
    let name = "wasm-bindgen-1.2.3-x86_64-unknown-linux-musl";
    let (bytes, digest) = archive(&format!("{name}/made-up"));
    let (path, line) =
        (format!("/releases/download/1.2.3/{name}.tar.gz"), format!("{digest}  gh-release/{name}.tar.gz\n"));
    let origin = serve([(format!("{path}.sha256sum"), line.into()), (path, bytes)]);
    let (_folder, project) = empty_project();
    download(&project, &like(&WASM_BINDGEN), &origin).unwrap();
    assert_eq!(project.find("made-up"), Some(project.at(".tools/bin/made-up")));
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn an_archive_without_a_matching_checksum_is_never_installed() {
    let (bytes, _) = archive("made-up");
    let mismatch = "does not match its published checksum";
    for (suffix, checksum, reason) in
        [(".sha256", "0".repeat(64), mismatch), (".sha256", String::new(), mismatch), (".other", String::new(), "404")]
    {
        let origin =
            serve([(TRUNK_ARCHIVE.into(), bytes.clone()), (format!("{TRUNK_ARCHIVE}{suffix}"), checksum.into())]);
        let (_folder, project) = empty_project();
        let problem = download(&project, &like(&TRUNK), &origin).unwrap_err().to_string();
        assert!(problem.contains(reason), "{problem}");
        assert_eq!(project.find("made-up"), None);
    }
}

#[test]
#[ignore = "needs curl and tar: `cargo xtask test --only downloads`"]
fn a_server_that_never_answers_is_given_up() {
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let (_folder, project) = empty_project();
    let problem = download(&project, &like(&TRUNK), &format!("http://{}", silent.local_addr().unwrap())).unwrap_err();
    assert!(problem.to_string().contains("curl: (28)"), "{problem}");
}

#[test]
fn a_package_manager_that_is_there_installs_into_the_project() {
    let (_folder, project) = empty_project();
    script(&project.at("made-up"), "echo made-up 1.2.3");
    let create = r#"while [ "$1" != --prefix ]; do shift; done; [ "$3" = trunk==1.2.3 ] && mkdir -p "$2/bin" && cp made-up "$2/bin""#;
    script(&project.at(".tools/bin/micromamba"), create);
    like(&TRUNK).ready_from(&project, &SOURCES[..1]).unwrap();
    let program = project.find("made-up").unwrap().canonicalize().unwrap();
    assert!(program.ends_with(".tools/conda/trunk-1.2.3/bin/made-up"), "{}", program.display());
}

#[test]
fn sources_are_tried_in_order_until_the_right_version_runs() {
    let (_folder, project) = empty_project();
    let brings = |version: &'static str| {
        move |project: &Project, _: &RustTool| {
            script(&project.at(".tools/bin/made-up"), &format!("echo made-up {version}"));
            Ok(())
        }
    };
    let (old, right, tool) = (brings("1.2.2"), brings("1.2.3"), like(&TRUNK));
    let fails: Source<'_> = ("first", &|_, _| Err(Problem::new("no network")));
    let never: Source<'_> = ("last", &|_, _| panic!("the tool is there already"));

    let problem = tool.ready_from(&project, &[fails, ("second", &old)]).unwrap_err().to_string();
    assert!(problem.contains("- from first: no network\n- from second: the program does not run"), "{problem}");
    assert!(problem.ends_with("put that version of made-up on the PATH"), "{problem}");
    tool.ready_from(&project, &[fails, ("second", &right), never]).unwrap();
    tool.ready_from(&project, &[never]).unwrap();
}

#[test]
fn the_glue_is_made_by_the_version_that_the_library_has() {
    let manifest = fs::read_to_string(Project::here().at("Cargo.toml")).expect("the workspace has a manifest");
    let line = format!("wasm-bindgen = \"={}\"", WASM_BINDGEN.pinned.version);
    assert!(manifest.contains(&line), "Cargo.toml and tools/mod.rs name different versions of wasm-bindgen");
}
