//! The reasons why a file isn't published, and their messages.

use crate::snippet::Snippet;

pub(super) const MIB: u64 = 1 << 20;
pub(super) const FILE_MIB_MAX: u64 = 10;
/// Every reader's browser downloads all files, for reading offline.
pub(super) const TOTAL_MIB_MAX: u64 = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    Missing,
    Folder,
    Outside,
    Hidden,
    UnlistedPage,
    TooLarge { bytes: u64 },
    OverTotal,
    NotAPicture,
    InvalidSvg { reason: String },
    LfsPointer,
    Unreadable { reason: String },
    Remote,
    NotOnAPage,
}

impl Refusal {
    pub(crate) fn warn(&self, address: Snippet<'_>) {
        address.location.advise(self.message(address.text), self.help());
    }

    pub(crate) fn report(&self, address: Snippet<'_>) {
        address.location.error(self.message(address.text), self.help());
    }

    fn message(&self, address: &str) -> String {
        match self {
            Self::Missing => format!("there is no file `{address}`"),
            Self::Folder => format!("`{address}` is a folder"),
            Self::Outside => format!("`{address}` leads out of the course's folder"),
            Self::Hidden => format!("`{address}` is hidden, so it isn't published"),
            Self::UnlistedPage => format!("`{address}` is not a lesson of this course"),
            Self::TooLarge { bytes } => {
                format!("`{address}` has {} MiB, and the limit is {FILE_MIB_MAX} MiB", bytes.div_ceil(MIB))
            }
            Self::OverTotal => {
                format!("`{address}` would take the course's files over the limit of {TOTAL_MIB_MAX} MiB")
            }
            Self::NotAPicture => format!("`{address}` is not a picture that browsers show"),
            Self::InvalidSvg { reason } => format!("`{address}` is not valid SVG: {reason}"),
            Self::LfsPointer => format!("`{address}` is only a Git LFS pointer"),
            Self::Unreadable { reason } => format!("`{address}` can't be read: {reason}"),
            Self::Remote => format!("`{address}` is on another site, so it isn't loaded"),
            Self::NotOnAPage => format!("`{address}` can't be used here"),
        }
    }

    fn help(&self) -> &'static str {
        match self {
            Self::Missing => "paths start at this file's folder, or with / at the course's",
            Self::Folder => "name a file in it, or list its README.md in course.toml",
            Self::Outside | Self::Remote => "copy the file into the course's folder",
            Self::Hidden => "copy it to a path where no name starts with a dot",
            Self::UnlistedPage => "list it in course.toml, or remove the link",
            Self::TooLarge { .. } | Self::OverTotal => "make it smaller, or host it elsewhere and link to it",
            Self::NotAPicture => "save it as SVG, PNG, JPEG, GIF, WebP or AVIF",
            Self::InvalidSvg { .. } => "export it again",
            Self::LfsPointer => "run `git lfs pull`",
            Self::Unreadable { .. } => "",
            Self::NotOnAPage => "refer to the file from a lesson",
        }
    }
}
