//! `cutset poster`: one lab's plate as HTML, as a page holds it. For pages that are made to measure.

use crate::problem::Problem;
use crate::{out, run};

/// Which lab.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// A lab: a TOML file that holds what a `lab` block holds, or LESSON.md#LAB-ID
    lab: String,
}

/// Prints what a page needs once for all its labs, icons and templates, and the plate.
pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let (lab, lesson_text) = run::find_told(&options.lab)?;
    let mut run = lab.scenario.start().map_err(|invalid| Problem(format!("lab {}: {invalid}", lab.id)))?;
    let icons = viz::draw_sprite().into_string();
    out::line(format_args!("<svg width=\"0\" height=\"0\" class=\"vh\" aria-hidden=\"true\">{icons}</svg>"));
    out::line(viz::render_shared_templates().into_string());
    out::line(viz::render_poster(&lab, &lesson_text, &mut run, viz::LessonMarkup::default()));
    if let Err(short) = check::stop::reach(&mut run, lab.poster) {
        out::complain(format_args!("lab {}: its poster is at {}, and {short}", lab.id, lab.poster));
    }
    Ok(())
}
