//! `cutset prerender`: writes the pages of the site that Trunk has built.
//!
//! `--resident`: writes the site again for each line of standard input, and redoes only what has changed.
//!
//! Each line is answered with `written N`, as soon as the N pages that changed can be served, and then with `checked`.
//! Either answer can be `failed` instead, which ends the round; the reason goes to standard error.

use std::io::stdin;

pub(crate) use site_generator::Options;
use site_generator::{Problem, Writer};

use crate::{out, stock};

pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let mut writer = Writer::new(options, stock::lessons());
    if options.resident {
        answer_requests(&mut writer);
        return Ok(());
    }
    let site = writer.write()?;
    writer.finish(&site)?;
    out::line(format_args!("{} pages in {}", site.pages.len(), options.out.display()));
    Ok(())
}

/// Answers requests until standard input is closed.
fn answer_requests(writer: &mut Writer<'_>) {
    for _request in stdin().lines().map_while(Result::ok) {
        if let Err(problem) = round(writer) {
            out::complain(problem);
            out::line("failed");
        }
    }
}

fn round(writer: &mut Writer<'_>) -> Result<(), Problem> {
    let site = writer.write()?;
    out::line(format_args!("written {}", site.changed));
    writer.finish(&site)?;
    out::line("checked");
    Ok(())
}
