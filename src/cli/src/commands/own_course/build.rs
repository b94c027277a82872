//! `cutset build`: writes a course's static site.

use std::path::PathBuf;

use site_generator::{Destination, Mode, Published, SiteUrl};

use super::workspace::Workspace;
use crate::commands::warnings;
use crate::error::CliError;
use crate::output;

/// The most files that Cloudflare Pages takes by drag and drop.
const UPLOAD_FILES_MAX: usize = 1_000;

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The course's folder
    #[arg(default_value = ".")]
    dir: PathBuf,
    /// The output folder, which must be new, empty apart from hidden files and CNAME, or written by an earlier build
    #[arg(long, value_name = "SITE", default_value = "site")]
    out: PathBuf,
    /// Leave the speaker notes' text out of the site. Their minutes still make the timetables
    #[arg(long)]
    no_speaker_notes: bool,
    /// The URL of the published site, used by the sitemap, link previews and the 404 page
    #[arg(long)]
    url: Option<SiteUrl>,
    /// Fail if the course has a warning, such as a broken link, and leave the output folder unchanged
    #[arg(long)]
    strict: bool,
    /// Leave out the .br and .gz copies, which GitHub Pages, Netlify and Cloudflare Pages don't need
    #[arg(long)]
    no_compress: bool,
}

/// Builds the site in a temporary folder first, so that a failed build leaves the destination unchanged.
pub(crate) fn run(options: &Options) -> Result<(), CliError> {
    let destination = Destination::open(&options.out)?;
    let (workspace, mut writer) =
        Workspace::create(&options.dir, options.url.clone().unwrap_or_default(), Mode::Release)?;

    let mut course = writer.read_course()?;
    if options.no_speaker_notes {
        course.remove_speaker_notes();
    }
    warnings::report(&course.warnings, options.strict)?;
    output::println("Writing the search index and the pages");
    let pages = writer.write(&course)?;
    output::println("Preparing the site for web servers and offline reading");
    writer.finish(&course, &pages)?;
    if options.no_compress {
        // Offline reading has used them to work out the size of its download.
        site_generator::remove_compressed_copies(&workspace.site_folder())?;
    }
    let published = destination.publish(&workspace.site_folder())?;
    print_notes(&published, options);

    let lesson_count = course.lessons().count();
    let noun = if lesson_count == 1 { "lesson" } else { "lessons" };
    let site = output::shell_argument(&options.out);
    output::println(format_args!(
        "Built {lesson_count} {noun} in {site}. Copy it to any web server, or try `cutset serve {site}`"
    ));
    Ok(())
}

fn print_notes(published: &Published, options: &Options) {
    if options.url.is_none() {
        output::println(
            "Without --url, the site has no sitemap, canonical links, pictures in link previews or oEmbed.\n\
             It works under any path, except that 404.html expects to be at the root of its server",
        );
    }
    if published.has_own_headers {
        output::println("Kept your own _headers. Delete it to get Cutset's from the next build");
    }
    if published.file_count >= UPLOAD_FILES_MAX && !options.no_compress {
        output::println(format_args!(
            "The site has {} files, too many to drag and drop into Cloudflare Pages; --no-compress leaves out over half",
            published.file_count
        ));
    }
}
