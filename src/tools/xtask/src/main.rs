//! The project's tasks: `cargo xtask serve | test | build | package | bench | doctor`.
//!
//! It sets up what they need inside the project's own folder, and says what it does and how long it took.
//! It must compile in seconds on a fresh machine, so it depends on next to nothing, and it must never
//! depend on another crate of the workspace: it drives them from outside.

mod bench;
mod bindgen;
mod browser;
mod code;
mod doctor;
mod draft;
mod editor;
mod hook;
mod package;
mod problem;
mod project;
mod publish;
mod reader;
mod serve;
mod shell;
mod site;
mod snapshot;
mod status;
mod system;
mod test;
mod ticker;
mod tools;

use std::net::{IpAddr, Ipv4Addr};
use std::process::ExitCode;

use lexopt::{Arg, Parser, ValueExt};

use problem::Problem;
use project::Project;
use test::Selection;

const HELP: &str = "\
cargo xtask <task>

  serve [--port 8080] [--bind 127.0.0.1] [--watch | --release]
          set up, build a draft of the site, and serve it from its first page on. --watch rebuilds the draft when a file
          changes, and reloads its pages. --release goes on to build the optimised site; so does --bind with an address
          that other machines can reach, unless --watch is given
  test [--full | --only STEP]
          the quick tier: format, lints, native tests, claims, short hunts, and the draft in Chromium. `--only release`
          tests the optimised site, and --full adds all seeds, model checking and three browsers. A run ends by naming
          what it skipped; `test --list` names every step
  test (--lesson ID | --spec NAME) [--release]
          one lesson's claims and labs, or one file of tests/browser/specs, against the draft or the optimised site
  build [--url https://example.org/course/] [--fast] [--cutset PROGRAM]
          the site in dist/, ready to be hosted; the address is for the sitemap, for previews of links, and for the
          page for what is not found; --fast leaves out what only makes the site smaller, and --cutset names the
          program that writes the pages, so that none is built for it
  package [--url https://example.org/course/] [--target aarch64-unknown-linux-gnu] [--keep OLD_SITE]
          for hosts, in target/packaged/: the site as a zip, `cutset` with the site inside, and their digests; the
          target is a machine like this one unless it is given; --keep takes the frames that other people's pages may show
          over from the site that is published now, a folder or its zip
  bench [--only PART] [--beside COMMAND]
          what people wait for, and which goals it misses, in over an hour. The parts are `simulator`, `hunt`, `attack`,
          `visit` (a first visit on a slow phone), `frames` (also --frames), `edits` and `setup` (a new machine);
          --beside compares the simulator with another (docs/speed.md)
  doctor  what is installed, what is missing, and how to get it
";

enum Task {
    Serve(serve::Options),
    Test(test::Options),
    Build(site::Options),
    Package(package::Options),
    Bench(bench::Options),
    Doctor,
    /// The hooks in `Trunk.toml`.
    PreBuild,
    PostBuild,
    Help,
}

fn main() -> ExitCode {
    let done = parse(Parser::from_env()).map_err(|error| Problem::new(format!("{error}\n\n{HELP}"))).and_then(run);
    match done {
        Ok(true) => ExitCode::SUCCESS,
        // What failed has been told, and the last line is the count.
        Ok(false) => ExitCode::FAILURE,
        Err(problem) => {
            eprintln!("{problem}");
            ExitCode::FAILURE
        }
    }
}

/// Does the task. `Ok(false)`: it was done, and found something wrong.
fn run(task: Task) -> Result<bool, Problem> {
    let project = Project::here();
    match task {
        Task::Test(options) => return test::run(&project, &options),
        Task::Serve(options) => serve::run(&project, &options)?,
        Task::Build(options) => site::build(&project, &options)?,
        Task::Package(options) => package::run(&project, &options)?,
        Task::Bench(options) => return bench::run(&project, &options),
        Task::Doctor => doctor::run(&project)?,
        Task::PreBuild => hook::pre_build(&project)?,
        Task::PostBuild => hook::post_build(&project)?,
        Task::Help => print!("{HELP}"),
    }
    Ok(true)
}

fn parse(mut parser: Parser) -> Result<Task, lexopt::Error> {
    let mut task = match parser.next()? {
        None | Some(Arg::Short('h') | Arg::Long("help")) => return Ok(Task::Help),
        Some(Arg::Value(word)) => match word.string()?.as_str() {
            "serve" => Task::Serve(serve::Options {
                bind: IpAddr::V4(Ipv4Addr::LOCALHOST),
                port: 8080,
                watch: false,
                release: false,
            }),
            "test" => Task::Test(test::Options::default()),
            "build" => Task::Build(site::Options::default()),
            "package" => Task::Package(package::Options { url: None, target: None, keep: None }),
            "bench" => Task::Bench(bench::Options::default()),
            "doctor" => Task::Doctor,
            "trunk-pre-build" => Task::PreBuild,
            "trunk-post-build" => Task::PostBuild,
            "help" => Task::Help,
            other => return Err(format!("there is no task `{other}`").into()),
        },
        Some(other) => return Err(other.unexpected()),
    };
    while let Some(arg) = parser.next()? {
        match (&mut task, arg) {
            (_, Arg::Short('h') | Arg::Long("help")) => return Ok(Task::Help),
            (Task::Serve(options), Arg::Long("port")) => options.port = parser.value()?.parse()?,
            (Task::Serve(options), Arg::Long("bind")) => options.bind = parser.value()?.parse()?,
            (Task::Serve(options), Arg::Long("watch")) => options.watch = true,
            (Task::Serve(options), Arg::Long("release")) => options.release = true,
            (Task::Test(options), Arg::Long("full")) => options.select(Selection::Only("full".into()))?,
            (Task::Test(options), Arg::Long("only")) => options.select(Selection::Only(parser.value()?.string()?))?,
            (Task::Test(options), Arg::Long("lesson")) => {
                options.select(Selection::Lesson(parser.value()?.string()?))?;
            }
            (Task::Test(options), Arg::Long("spec")) => options.select(Selection::Spec(parser.value()?.string()?))?,
            (Task::Test(options), Arg::Long("list")) => options.select(Selection::List)?,
            (Task::Test(options), Arg::Long("release")) => options.release = true,
            (Task::Bench(options), Arg::Long("frames")) => options.only = Some("frames".into()),
            (Task::Bench(options), Arg::Long("only")) => options.only = Some(parser.value()?.string()?),
            (Task::Bench(options), Arg::Long("beside")) => options.beside = Some(parser.value()?.string()?),
            (Task::Build(options), Arg::Long("url")) => options.url = Some(parser.value()?.string()?),
            (Task::Build(options), Arg::Long("fast")) => options.fast = true,
            (Task::Build(options), Arg::Long("cutset")) => options.cutset = Some(parser.value()?.into()),
            (Task::Package(options), Arg::Long("url")) => options.url = Some(parser.value()?.string()?),
            (Task::Package(options), Arg::Long("target")) => options.target = Some(parser.value()?.string()?),
            (Task::Package(options), Arg::Long("keep")) => options.keep = Some(parser.value()?.into()),
            (_, other) => return Err(other.unexpected()),
        }
    }
    match task {
        Task::Serve(serve::Options { watch: true, release: true, .. }) => {
            Err("--watch rebuilds only the draft, so it can't be combined with --release".into())
        }
        Task::Test(test::Options { selection: None | Some(Selection::Only(_)), release: true }) => {
            Err("--release goes with --lesson or --spec. To test the whole optimised site, use `--only release`".into())
        }
        task => Ok(task),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(words: &str) -> Result<Task, lexopt::Error> {
        parse(Parser::from_args(words.split_whitespace()))
    }

    #[test]
    fn serve_takes_a_port_an_address_and_watch() {
        let Ok(Task::Serve(options)) = read("serve --port 9000 --bind 0.0.0.0 --watch") else {
            panic!("`serve` was not understood");
        };
        assert_eq!((options.port, options.bind.to_string().as_str(), options.watch), (9000, "0.0.0.0", true));
    }

    #[test]
    fn serve_stops_at_the_draft_unless_it_is_asked_for_more_or_serves_a_room() {
        for (words, expected) in [
            ("serve", false),
            ("serve --bind ::1", false),
            ("serve --bind 0.0.0.0 --watch", false),
            ("serve --release", true),
            ("serve --bind 0.0.0.0", true),
            ("serve --bind 192.168.1.5", true),
        ] {
            assert!(matches!(read(words), Ok(Task::Serve(options)) if options.builds_release() == expected), "{words}");
        }
    }

    #[test]
    fn build_is_for_readers_unless_it_has_to_be_fast() {
        let options = |words| match read(words) {
            Ok(Task::Build(options)) => (options.fast, options.cutset),
            _ => panic!("`{words}` was not understood"),
        };
        assert_eq!(options("build"), (false, None));
        assert_eq!(options("build --fast --cutset /bin/cutset"), (true, Some("/bin/cutset".into())));
    }

    #[test]
    fn bench_measures_all_unless_a_part_is_named() {
        let part = |words| match read(words) {
            Ok(Task::Bench(options)) => options.only,
            _ => panic!("`{words}` was not understood"),
        };
        assert_eq!(part("bench --beside ./other"), None);
        assert_eq!(part("bench --only visit").as_deref(), Some("visit"));
        assert_eq!(part("bench --frames").as_deref(), Some("frames"));
    }

    #[test]
    fn package_is_for_this_machine_unless_it_is_told_otherwise() {
        let target = |words| match read(words) {
            Ok(Task::Package(options)) => options.target,
            _ => panic!("`{words}` was not understood"),
        };
        assert_eq!(target("package"), None);
        assert_eq!(target("package --target aarch64-apple-darwin").as_deref(), Some("aarch64-apple-darwin"));
    }

    #[test]
    fn what_is_not_understood_is_refused() {
        for words in [
            "sevre",
            "serve --prot 9",
            "build --watch",
            "serve --port many",
            "serve --bind here",
            "test --frames",
            "serve --watch --release",
            "test --release",
            "test --full --only hunt",
            "test --lesson a --spec b",
        ] {
            assert!(read(words).is_err(), "`{words}` was accepted");
        }
    }
}
