//! Bundles are sets of scripts and styles that only some pages load. Each is published as a hashed folder.
//!
//! The scripts are compiled into the program, so a new file in one of these folders of `src/page` has to be listed
//! here.

use std::path::Path;

use super::{css, hashed_folder, js};
use crate::error::Error;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Bundle {
    /// The stem of the folder's name.
    pub(crate) name: &'static str,
    /// The published name and the source of each script.
    pub(crate) scripts: &'static [(&'static str, &'static str)],
    /// The path within `style/` and the cascade layer of each stylesheet.
    pub(crate) styles: &'static [(&'static str, &'static str)],
}

impl Bundle {
    /// Writes the bundle, removes its older versions, and returns its folder's name.
    pub(crate) fn write(&self, style_folder: &Path, out: &Path) -> Result<String, Error> {
        let mut entries = Vec::new();
        for &(file, code) in self.scripts {
            entries.push((file, js::strip_comments(code)));
        }
        for &(file, layer) in self.styles {
            entries.push((file, css::read_into_layer(style_folder, file, layer)?));
        }
        hashed_folder::write(out, self.name, &entries)
    }
}

pub(crate) const ALL: [Bundle; 9] =
    [ROOM, PROJECTOR, PLAYGROUND, FILE_DROP, EMBED, WORKSHEET, ATTACK, OWN_COURSE, PICTURES];

/// Styles a course's pictures and its logo, and scrolls wide diagrams.
pub(crate) const PICTURES: Bundle = Bundle {
    name: "pictures",
    scripts: &[("diagrams.js", include_str!("../../../page/own-course/diagrams.js"))],
    styles: &[("pictures.css", "page")],
};

/// Connects the presenter, the projector and the participants of a room.
pub(crate) const ROOM: Bundle = Bundle {
    name: "room",
    scripts: &[
        ("following.js", include_str!("../../../page/room/following.js")),
        ("guest.js", include_str!("../../../page/room/guest.js")),
        ("joint-author.js", include_str!("../../../page/room/joint-author.js")),
        ("joint-participant.js", include_str!("../../../page/room/joint-participant.js")),
        ("labs.js", include_str!("../../../page/room/labs.js")),
        ("lead.js", include_str!("../../../page/room/lead.js")),
        ("marks.js", include_str!("../../../page/room/marks.js")),
        ("overlays.js", include_str!("../../../page/room/overlays.js")),
        ("passed.js", include_str!("../../../page/room/passed.js")),
        ("presenter.js", include_str!("../../../page/room/presenter.js")),
        ("question.js", include_str!("../../../page/room/question.js")),
        ("runs.js", include_str!("../../../page/room/runs.js")),
        ("screen.js", include_str!("../../../page/room/screen.js")),
        ("seat.js", include_str!("../../../page/room/seat.js")),
        ("state.js", include_str!("../../../page/room/state.js")),
        ("track.js", include_str!("../../../page/room/track.js")),
        ("votes.js", include_str!("../../../page/room/votes.js")),
        ("wire.js", include_str!("../../../page/room/wire.js")),
    ],
    styles: &[("room.css", "lab"), ("presenter.css", "lab")],
};

/// Makes a lab fill the screen, in projector mode or in full screen.
pub(crate) const PROJECTOR: Bundle = Bundle {
    name: "projector",
    scripts: &[
        ("projector.js", include_str!("../../../page/projector/projector.js")),
        ("filling.js", include_str!("../../../page/projector/filling.js")),
        ("fit.js", include_str!("../../../page/projector/fit.js")),
        ("tools.js", include_str!("../../../page/projector/tools.js")),
    ],
    styles: &[
        ("projector/lesson.css", "projector"),
        ("projector/filling.css", "projector"),
        ("projector/drawings.css", "projector"),
    ],
};

pub(crate) const PLAYGROUND: Bundle = Bundle { name: "playground", scripts: &[], styles: &[("playground.css", "lab")] };

/// Opens files that are dropped on the playground, and includes two examples.
pub(crate) const FILE_DROP: Bundle = Bundle {
    name: "dropped",
    scripts: &[
        ("dropped.js", include_str!("../../../page/dropped/dropped.js")),
        ("worker.js", include_str!("../../../page/dropped/worker.js")),
        ("example.jsonl", include_str!("../../../page/dropped/example.jsonl")),
        ("example.toml", include_str!("../../../page/dropped/example.toml")),
    ],
    styles: &[("dropped.css", "lab")],
};

/// Runs a frame. It includes those modules of `page.js` that a lone lab needs and that store nothing.
pub(crate) const EMBED: Bundle = Bundle {
    name: "embed",
    scripts: &[
        ("theme.js", include_str!("../../../page/embed/theme.js")),
        ("frame.js", include_str!("../../../page/embed/frame.js")),
        ("fit.js", include_str!("../../../page/embed/fit.js")),
        ("keys.js", include_str!("../../../page/embed/keys.js")),
        ("common.js", include_str!("../../../page/modules/common.js")),
        ("dock.js", include_str!("../../../page/modules/dock.js")),
        ("lab-errors.js", include_str!("../../../page/modules/lab-errors.js")),
        ("prose-controls.js", include_str!("../../../page/modules/prose-controls.js")),
        ("sliders.js", include_str!("../../../page/modules/sliders.js")),
    ],
    styles: &[("embed.css", "lab")],
};

pub(crate) const WORKSHEET: Bundle = Bundle {
    name: "worksheet",
    scripts: &[("worksheet.js", include_str!("../../../page/worksheet.js"))],
    styles: &[("worksheet.css", "print")],
};

/// The worker that runs attacks, and the script and styles of the repair pages.
pub(crate) const ATTACK: Bundle = Bundle {
    name: "attack",
    scripts: &[
        ("worker.js", include_str!("../../../page/attack/worker.js")),
        ("repair.js", include_str!("../../../page/attack/repair.js")),
    ],
    styles: &[("repair.css", "lab"), ("sequence.css", "lab"), ("raft-stage.css", "lab")],
};

/// The layouts that only a host's course has.
pub(crate) const OWN_COURSE: Bundle = Bundle {
    name: "own-course",
    scripts: &[
        ("forward-run.js", include_str!("../../../page/own-course/forward-run.js")),
        ("sidebar.js", include_str!("../../../page/own-course/sidebar.js")),
    ],
    styles: &[("own-course.css", "page")],
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::util::files;

    #[test]
    fn changing_one_file_renames_the_bundle_and_leaves_other_folders_alone() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        files::write(&out.join("set-theory/index.html"), b"a lesson").unwrap();
        let write = |scripts| Bundle { name: "set", scripts, styles: &[] }.write(out, out).unwrap();
        let first = write(&[("a.js", "// comment\na();"), ("b.js", "b();")]);
        assert_eq!(files::read_text(&out.join(&first).join("a.js")).unwrap(), "a();\n");
        let second = write(&[("a.js", "a();"), ("b.js", "other();")]);
        assert!(!out.join(first).exists());
        assert!(out.join(second).join("a.js").exists());
        assert!(out.join("set-theory/index.html").exists());
    }
}
