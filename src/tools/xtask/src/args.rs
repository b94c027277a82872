//! Parses the command line.

use lexopt::{Arg, Parser, ValueExt as _};

use crate::test::Selection;
use crate::{bench, package, release, serve, site, test};

pub(crate) const HELP: &str = "\
Usage: cargo xtask <task> [options]

serve    Build a draft of the site, and serve it as soon as the text is ready
  --port PORT        Port to listen on [default: 8080]
  --bind ADDRESS     Address to listen on [default: 127.0.0.1]. One that other machines
                     can reach implies --release, unless you pass --watch
  --watch            Rebuild the draft and reload its pages when a file changes
  --release          Replace the draft with the optimised site once that is built

test     Run the quick tier: formatting, native tests, claims, short hunts, and the draft in Chromium
  --only NAME        Run one step or tier, such as `static` (Clippy) or `release` (the optimised site)
  --full             Run every tier with all seeds, plus model checking and three browsers
  --list             List the tiers and steps
  --lesson ID        Test one lesson's claims and labs
  --spec NAME        Run one file from tests/browser/specs
  --release          With --lesson or --spec: test the optimised site instead of the draft

build    Build the optimised site in dist/, ready to host
  --url URL          The site's public address, for the sitemap, link previews and the 404 page
  --fast             Don't install the tools that make the site smaller
  --cutset PROGRAM   Write the pages with this program instead of building one

package  Write the site's zip, a `cutset` with the site embedded, and their checksums to target/packaged/
  --url URL          As for `build`
  --target TRIPLE    Cross-compile `cutset`, for example for aarch64-unknown-linux-gnu
  --keep OLD_SITE    Keep the embeddable frames of the site that is online now (a folder or its zip)

release  Run one step of the release workflow, which collects its files in target/release-assets/
  site TAG           Check the tag and the licence notices, build dist/, and zip it
  program [--debug]  Package `cutset` for this machine with dist/ as it is, and smoke-test the archive
  glibc-source       Download the source of the C library that the Linux program links
  publish TAG        Write the checksums, and create the GitHub release with `gh`

licences Regenerate public/licences.txt, after a dependency has changed

bench    Run the benchmarks and report missed goals; takes over an hour (see docs/speed.md)
  --only NAME        Run one of: simulator, hunt, scripts, attack, visit (a first visit on a slow
                     phone), frames, edits, setup (a new machine)
  --frames           Same as `--only frames`
  --beside COMMAND   Compare our simulator with the one that this command runs
  --beside URL       Compare a playing lab with this page, in the part `frames`
  --against CUTSET   Compare the speed of scripts with this build of `cutset`
  --against DIST     Compare `frames` and `visit` with the site in this folder

doctor   Show which tools are installed, and how to get the missing ones
";

pub(crate) enum Task {
    Serve(serve::Options),
    Test(test::Options),
    Build(site::release::Options),
    Package(package::Options),
    Bench(bench::Options),
    Release(release::Step),
    Licences,
    Doctor,
    TrunkPreBuild,
    TrunkPostBuild,
    Help,
}

pub(crate) fn parse(mut parser: Parser) -> Result<Task, lexopt::Error> {
    let mut task = match parser.next()? {
        None | Some(Arg::Short('h') | Arg::Long("help")) => return Ok(Task::Help),
        Some(Arg::Value(name)) if name == "release" => parse_release_step(&mut parser)?,
        Some(Arg::Value(name)) => parse_task_name(&name.string()?)?,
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
            (Task::Bench(options), Arg::Long("against")) => options.set_against(parser.value()?.into()),
            (Task::Bench(options), Arg::Long("beside")) => options.set_beside(parser.value()?.string()?),

            (Task::Build(options), Arg::Long("url")) => options.url = Some(parser.value()?.string()?),
            (Task::Build(options), Arg::Long("fast")) => options.fast = true,
            (Task::Build(options), Arg::Long("cutset")) => options.cutset = Some(parser.value()?.into()),

            (Task::Package(options), Arg::Long("url")) => options.url = Some(parser.value()?.string()?),
            (Task::Package(options), Arg::Long("target")) => options.target = Some(parser.value()?.string()?),
            (Task::Package(options), Arg::Long("keep")) => options.old_site = Some(parser.value()?.into()),

            (Task::Release(release::Step::Program { debug }), Arg::Long("debug")) => *debug = true,

            (_, other) => return Err(other.unexpected()),
        }
    }
    reject_conflicting_flags(&task)?;
    Ok(task)
}

/// Returns the task with its default options.
fn parse_task_name(name: &str) -> Result<Task, lexopt::Error> {
    Ok(match name {
        "serve" => Task::Serve(serve::Options::default()),
        "test" => Task::Test(test::Options::default()),
        "build" => Task::Build(site::release::Options::default()),
        "package" => Task::Package(package::Options::default()),
        "bench" => Task::Bench(bench::Options::default()),
        "licences" | "licenses" => Task::Licences,
        "doctor" => Task::Doctor,
        "trunk-pre-build" => Task::TrunkPreBuild,
        "trunk-post-build" => Task::TrunkPostBuild,
        "help" => Task::Help,
        _ => return Err(format!("unknown task `{name}`").into()),
    })
}

fn parse_release_step(parser: &mut Parser) -> Result<Task, lexopt::Error> {
    let mut next_word = |what| parser.value().map_err(|_| format!("`release` needs {what}"))?.string();
    Ok(Task::Release(match next_word("a step")?.as_str() {
        "site" => release::Step::Site { tag: next_word("a tag")? },
        "program" => release::Step::Program { debug: false },
        "glibc-source" => release::Step::GlibcSource,
        "publish" => release::Step::Publish { tag: next_word("a tag")? },
        "-h" | "--help" => return Ok(Task::Help),
        name => return Err(format!("unknown step `{name}`").into()),
    }))
}

fn reject_conflicting_flags(task: &Task) -> Result<(), &'static str> {
    match task {
        Task::Serve(serve::Options { watch: true, release: true, .. }) => {
            Err("--watch rebuilds only the draft, so it can't be combined with --release")
        }
        Task::Test(test::Options { selection: None | Some(Selection::Only(_)), release: true }) => {
            Err("--release needs --lesson or --spec. To test the whole optimised site, use `--only release`")
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_line(line: &str) -> Result<Task, lexopt::Error> {
        parse(Parser::from_args(line.split_whitespace()))
    }

    #[test]
    fn serve_takes_a_port_an_address_and_watch() {
        let Ok(Task::Serve(options)) = parse_line("serve --port 9000 --bind 0.0.0.0 --watch") else {
            panic!("failed to parse `serve`");
        };
        assert_eq!(options.port, 9000);
        assert_eq!(options.bind.to_string(), "0.0.0.0");
        assert!(options.watch);
    }

    #[test]
    fn serve_builds_a_release_only_on_request_or_for_other_machines() {
        for (line, expected) in [
            ("serve", false),
            ("serve --bind ::1", false),
            ("serve --bind 0.0.0.0 --watch", false),
            ("serve --release", true),
            ("serve --bind 0.0.0.0", true),
            ("serve --bind 192.168.1.5", true),
        ] {
            let Ok(Task::Serve(options)) = parse_line(line) else { panic!("failed to parse `{line}`") };
            assert_eq!(options.needs_release(), expected, "{line}");
        }
    }

    #[test]
    fn build_optimises_fully_by_default() {
        let parse_options = |line| match parse_line(line) {
            Ok(Task::Build(options)) => (options.fast, options.cutset),
            _ => panic!("failed to parse `{line}`"),
        };
        assert_eq!(parse_options("build"), (false, None));
        assert_eq!(parse_options("build --fast --cutset /bin/cutset"), (true, Some("/bin/cutset".into())));
    }

    #[test]
    fn bench_runs_every_benchmark_by_default() {
        let parse_only = |line| match parse_line(line) {
            Ok(Task::Bench(options)) => options.only,
            _ => panic!("failed to parse `{line}`"),
        };
        assert_eq!(parse_only("bench --beside ./other"), None);
        assert_eq!(parse_only("bench --only visit").as_deref(), Some("visit"));
        assert_eq!(parse_only("bench --frames").as_deref(), Some("frames"));
    }

    #[test]
    fn package_targets_this_machine_by_default() {
        let parse_target = |line| match parse_line(line) {
            Ok(Task::Package(options)) => options.target,
            _ => panic!("failed to parse `{line}`"),
        };
        assert_eq!(parse_target("package"), None);
        assert_eq!(parse_target("package --target aarch64-apple-darwin").as_deref(), Some("aarch64-apple-darwin"));
    }

    #[test]
    fn the_release_workflow_runs_valid_commands() {
        let workflow = include_str!("../../../../.github/workflows/release.yml");
        let commands: Vec<_> = workflow.lines().filter_map(|line| line.split("run: cargo xtask ").nth(1)).collect();
        assert_eq!(commands.len(), 4);
        for command in commands {
            assert!(matches!(parse_line(command), Ok(Task::Release(_))), "{command}");
        }
    }

    #[test]
    fn invalid_arguments_are_rejected() {
        for line in [
            "sevre",
            "release",
            "release publish",
            "release site v1 --debug",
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
            assert!(parse_line(line).is_err(), "`{line}` was accepted");
        }
    }
}
