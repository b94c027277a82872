//! Converts a link preview from SVG to PNG, using the site's own fonts.

use std::path::Path;

use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Font, FontData, FontFamily, FontKey, FontResolver, FontStyle, Options, Resolvers, Tree};

use super::card;
use crate::error::Error;
use crate::util::files;

pub(super) fn to_png(svg: &str, fonts: &Fonts) -> Result<Vec<u8>, String> {
    let resolvers = Resolvers { font: fonts, ..Resolvers::default() };
    let tree = Tree::from_str(svg, &Options::default(), &resolvers).map_err(|error| error.to_string())?;
    let mut pixels = Pixmap::new(card::WIDTH, card::HEIGHT).expect("the size is not zero");
    resvg::render(&tree, Transform::identity(), &mut pixels.as_mut());
    pixels.encode_png().map_err(|error| error.to_string())
}

struct Face {
    family: &'static str,
    is_italic: bool,
    file_stem: &'static str,
}

/// The first face is the default.
const FACES: [Face; 5] = [
    Face { family: "Cutset Sans", is_italic: false, file_stem: "sans" },
    Face { family: "Cutset Display", is_italic: false, file_stem: "serif-display" },
    Face { family: "Cutset Serif", is_italic: false, file_stem: "serif-text" },
    Face { family: "Cutset Serif", is_italic: true, file_stem: "serif-italic" },
    Face { family: "Cutset Mono", is_italic: false, file_stem: "mono-medium" },
];

/// The basic subset of each of [`FACES`], followed by each one's accented characters. A `FontKey` is an index into it.
pub(super) struct Fonts(Vec<FontData>);

impl Fonts {
    pub(super) fn read(site: &Path) -> Result<Self, Error> {
        let mut fonts = Vec::new();
        for subset in ["", "-accents"] {
            for face in &FACES {
                fonts.push(read_woff2(&site.join(format!("fonts/{}{subset}.woff2", face.file_stem)))?);
            }
        }
        Ok(Self(fonts))
    }
}

fn read_woff2(path: &Path) -> Result<FontData, Error> {
    let woff2 = files::read_bytes(path)?;
    let font = wuff::decompress_woff2_with_custom_brotli(&woff2, &mut |mut compressed, _| {
        let mut decompressed = Vec::new();
        brotli::BrotliDecompress(&mut compressed, &mut decompressed)?;
        Ok(decompressed)
    });
    let font = font.map_err(|error| Error::Asset(format!("{}: {error:?}", path.display())))?;
    Ok(FontData::new(font, 0))
}

impl FontResolver for Fonts {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        let find_face = |family: &str, is_italic| {
            FACES.iter().position(|face| face.family == family && face.is_italic == is_italic)
        };
        let is_italic = font.style() != FontStyle::Normal;
        let index = font.families().iter().find_map(|family| match family {
            FontFamily::Named(name) => find_face(name, is_italic).or_else(|| find_face(name, !is_italic)),
            _ => None,
        });
        Some(FontKey(index.unwrap_or(0) as u64))
    }

    /// Tries the accented characters of the same face first, and then every other font.
    fn select_fallback(&self, _: char, _: &Font, tried: &[FontKey]) -> Option<FontKey> {
        let font_count = self.0.len() as u64;
        let accents = tried.first().map(|key| key.0 + FACES.len() as u64).filter(|index| *index < font_count);
        accents.into_iter().chain(0..font_count).map(FontKey).find(|key| !tried.contains(key))
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        self.0.get(usize::try_from(key.0).ok()?).cloned()
    }
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use super::*;
    use crate::link_previews::svg_css;

    fn project_path(path: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
    }

    #[test]
    fn node_names_use_the_same_italic_serif_as_the_pages() {
        let css = svg_css::stage_styles(&project_path("style")).unwrap();
        let fonts = Fonts::read(&project_path("public")).unwrap();
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage-svg\"><style>{css}</style><text class=\"font-italic\" font-size=\"28\" y=\"40\">A</text></svg>"
        );
        let resolvers = Resolvers { font: &fonts, ..Resolvers::default() };
        let tree = Tree::from_str(&svg, &Options::default(), &resolvers).unwrap();
        let resvg::usvg::Node::Text(text) = &tree.root().children()[0] else { panic!("expected a text node") };
        let span = &text.chunks()[0].spans()[0];
        let FontKey(face_index) = fonts.select_font(span.font()).unwrap();
        assert_eq!(FACES[face_index as usize].file_stem, "serif-italic");
        assert_eq!(span.font_size().get() as u32, 28);
        let png = to_png(&svg, &fonts).unwrap();
        // A PNG's header has its width and height at these offsets.
        assert_eq!(png[16..20], 1200_u32.to_be_bytes());
        assert_eq!(png[20..24], 630_u32.to_be_bytes());
    }
}
