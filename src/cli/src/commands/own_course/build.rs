//! `cutset build`: writes a course's static site.

use std::path::PathBuf;

use site_generator::{Destination, Mode, SiteUrl};

use super::workspace::Workspace;
use crate::error::CliError;
use crate::output;

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The course's folder
    #[arg(default_value = ".")]
    dir: PathBuf,
    /// The output folder, which must be new, empty, or written by an earlier build
    #[arg(long, value_name = "SITE", default_value = "site")]
    out: PathBuf,
    /// Leave the speaker notes' text out of the site. Their minutes still make the timetables
    #[arg(long)]
    no_speaker_notes: bool,
    /// The URL of the published site, used by the sitemap, link previews and the 404 page
    #[arg(long, default_value = "http://127.0.0.1:8080/")]
    url: SiteUrl,
}

/// Builds the site in a temporary folder first, so that a failed build leaves the destination unchanged.
pub(crate) fn run(options: &Options) -> Result<(), CliError> {
    let destination = Destination::open(&options.out)?;
    let (workspace, mut writer) = Workspace::create(&options.dir, options.url.clone(), Mode::Release)?;

    let mut course = writer.read_course()?;
    if options.no_speaker_notes {
        course.remove_speaker_notes();
    }
    output::println("Writing the search index, the link previews and the pages");
    let pages = writer.write(&course)?;
    output::println("Compressing");
    writer.finish(&course, &pages)?;
    for warning in &course.warnings {
        output::eprintln(format_args!("warning: {warning}"));
    }
    destination.publish(&workspace.site_folder())?;

    let lesson_count = course.lessons().count();
    let noun = if lesson_count == 1 { "lesson" } else { "lessons" };
    let site = options.out.display();
    output::println(format_args!(
        "Built {lesson_count} {noun} in {site}. Copy it to any web server, or try `cutset serve {site}`"
    ));
    Ok(())
}
