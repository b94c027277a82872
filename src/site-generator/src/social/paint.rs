//! Paints a drawing in the site's own fonts.

use std::fs;
use std::path::{Path, PathBuf};

use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Font, FontData, FontFamily, FontKey, FontResolver, FontStyle, Options, Resolvers, Tree};

use super::SIZE;
use crate::Problem;

/// Draws SVG as PNG.
pub(super) fn paint(svg: &str, fonts: &Fonts) -> Result<Vec<u8>, String> {
    let resolvers = Resolvers { font: fonts, ..Resolvers::default() };
    let tree = Tree::from_str(svg, &Options::default(), &resolvers).map_err(|bad| bad.to_string())?;
    let (width, height) = SIZE;
    let mut pixels = Pixmap::new(width, height).expect("the size is not zero");
    resvg::render(&tree, Transform::identity(), &mut pixels.as_mut());
    pixels.encode_png().map_err(|bad| bad.to_string())
}

/// The site's own fonts.
pub(super) struct Fonts(Vec<FontData>);

/// Their families and whether they are italic, in the order of [`Fonts`]; the first is used where a name is unknown.
const FONTS: [(&str, bool, &str); 10] = [
    ("Cutset Sans", false, "sans"),
    ("Cutset Display", false, "serif-display"),
    ("Cutset Serif", false, "serif-text"),
    ("Cutset Serif", true, "serif-italic"),
    ("Cutset Mono", false, "mono-medium"),
    ("Cutset Sans", false, "sans-accents"),
    ("Cutset Display", false, "serif-display-accents"),
    ("Cutset Serif", false, "serif-text-accents"),
    ("Cutset Serif", true, "serif-italic-accents"),
    ("Cutset Mono", false, "mono-medium-accents"),
];
/// How many places after a font its accented letters stand.
const ACCENTS: u64 = 5;

impl Fonts {
    pub(super) fn read(site: &Path) -> Result<Self, Problem> {
        let unpack = |(_, _, name): &(_, _, &str)| {
            let path: PathBuf = site.join(format!("fonts/{name}.woff2"));
            let packed = fs::read(&path).map_err(|source| Problem::io(&path, source))?;
            let font = wuff::decompress_woff2_with_custom_brotli(&packed, &mut |bytes, _| {
                let mut plain = Vec::new();
                brotli::BrotliDecompress(&mut &*bytes, &mut plain)?;
                Ok(plain)
            });
            font.map(|font| FontData::new(font, 0))
                .map_err(|bad| Problem::Style(format!("{}: {bad:?}", path.display())))
        };
        FONTS.iter().map(unpack).collect::<Result<_, _>>().map(Self)
    }
}

impl FontResolver for Fonts {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        let italic = font.style() != FontStyle::Normal;
        let named = |name: &str| {
            let fits = |style: bool| FONTS.iter().position(|(family, is, _)| *family == name && *is == style);
            fits(italic).or_else(|| fits(!italic))
        };
        let found = font.families().iter().find_map(|family| match family {
            FontFamily::Named(name) => named(name),
            _ => None,
        });
        Some(FontKey(found.unwrap_or(0) as u64))
    }

    fn select_fallback(&self, _: char, _: &Font, used: &[FontKey]) -> Option<FontKey> {
        let accents = used.first().map(|font| font.0 + ACCENTS).filter(|key| *key < self.0.len() as u64);
        accents.into_iter().chain(0..self.0.len() as u64).map(FontKey).find(|key| !used.contains(key))
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        self.0.get(usize::try_from(key.0).ok()?).cloned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::styles;

    fn here(path: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
    }

    #[test]
    fn a_node_s_name_is_drawn_in_the_italic_serif_of_the_pages() {
        let css = styles::still(&here("style")).unwrap();
        let fonts = Fonts::read(&here("public")).unwrap();
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage-svg\"><style>{css}</style><text class=\"font-italic\" font-size=\"28\" y=\"40\">A</text></svg>"
        );
        let resolvers = Resolvers { font: &fonts, ..Resolvers::default() };
        let tree = Tree::from_str(&svg, &Options::default(), &resolvers).unwrap();
        let resvg::usvg::Node::Text(text) = &tree.root().children()[0] else { panic!("a text is drawn") };
        let span = &text.chunks()[0].spans()[0];
        assert_eq!(fonts.select_font(span.font()), Some(FontKey(3)));
        assert_eq!(span.font_size().get() as u32, 28);
        let png = paint(&svg, &fonts).unwrap();
        assert_eq!(png[16..24], [0, 0, 4, 176, 0, 0, 2, 118], "1200 by 630");
    }
}
