//! Properties of the site as a whole: links, metadata, assets and caching.

use std::path::Path;

use course::{Block, Course, Lesson};

use super::fixture::{asset_folder, assets, course, page, render_pages};
use crate::assets::Assets;
use crate::components::document;
use crate::components::render_cache::RenderCache;
use crate::pages::{self, sitemap};
use crate::postprocess::verify::Verifier;
use crate::urls::SiteUrl;
use crate::util::files::{self, TextFile};

#[test]
fn all_links_work_under_any_base_path() {
    for url in ["http://127.0.0.1:8080/", "https://example.org/a/", "https://example.org/a/b"] {
        Verifier::default().verify(asset_folder().path(), &url.parse().unwrap(), &render_pages(url)).unwrap();
    }
}

#[test]
fn only_absolute_urls_depend_on_where_the_site_is_published() {
    let local_pages = render_pages("http://127.0.0.1:8080/");
    let public_pages = render_pages("https://example.org/a/b/");
    for (local, public) in local_pages.iter().zip(&public_pages).filter(|(page, _)| page.path != "404.html") {
        let path = &local.path;
        assert_eq!(
            local.content,
            public.content.replace("https://example.org/a/b/", "http://127.0.0.1:8080/"),
            "{path}"
        );
        assert!(!local.content.contains("=\"/"), "{path} has a root-relative link");
    }
}

#[test]
fn a_site_without_a_url_leaves_out_what_needs_one() {
    let url = SiteUrl::default();
    let pages = pages::render_all(&course(), &assets(), &url, &RenderCache::default()).unwrap();
    Verifier::default().verify(asset_folder().path(), &url, &pages).unwrap();
    for TextFile { path, content } in &pages {
        for text in ["127.0.0.1", "localhost", "canonical", "og:url", ":image", "oembed"] {
            assert!(!content.contains(text), "{path} has {text}");
        }
    }
    assert_eq!(pages::frames::oembed_files(&course(), &url), []);
    assert_eq!(sitemap::render(&course(), &url), None);
    assert_eq!(sitemap::robots_txt(&url), "User-agent: *\nAllow: /\n");
}

#[test]
fn a_missing_asset_fails_verification() {
    let folder = asset_folder();
    files::remove(&folder.path().join("favicon.svg")).unwrap();
    let url = "http://127.0.0.1:8080/";
    let error =
        Verifier::default().verify(folder.path(), &url.parse().unwrap(), &render_pages(url)).unwrap_err().to_string();
    assert!(error.contains("part/two/index.html: `../../favicon.svg` is a broken link"), "{error}");
}

#[test]
fn the_head_has_metadata_for_browsers_link_previews_and_search_engines() {
    let html = page("part/two/index.html");
    for expected in [
        "<!DOCTYPE html><html lang=\"en\">",
        "<meta charset=\"utf-8\">",
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">",
        "<title>Lesson &lt;two&gt; · Cutset</title>",
        "<meta name=\"description\" content=\"A &quot;deck&quot;.\">",
        "<link rel=\"canonical\" href=\"https://example.org/a/b/part/two/\">",
        "<meta property=\"og:url\" content=\"https://example.org/a/b/part/two/\">",
        "<meta property=\"og:title\" content=\"Lesson &lt;two&gt; · Cutset\">",
        "<meta property=\"og:image\" content=\"https://example.org/a/b/social.png\">",
        "<meta name=\"twitter:card\" content=\"summary_large_image\">",
        "<link rel=\"icon\" href=\"../../favicon.svg\" type=\"image/svg+xml\">",
        "<link rel=\"manifest\" href=\"../../manifest.webmanifest\">",
        "http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'self' 'wasm-unsafe-eval'",
        "<link rel=\"preload\" href=\"../../fonts/serif-text.woff2\" as=\"font\"",
    ] {
        assert!(html.contains(expected), "{expected} is missing");
    }
    let policy = html.find("Content-Security-Policy").unwrap();
    assert!(policy < html.find("<script").unwrap(), "the policy must precede the scripts");
}

#[test]
fn a_site_without_a_search_index_has_no_search_button() {
    let with_search = page("part/one/index.html");
    assert!(
        with_search.contains("data-search")
            && with_search.contains("<meta name=\"search\" content=\"../../search-1/search.js\">")
    );
    let assets = Assets { search_js: String::new(), ..assets() };
    for TextFile { path, content: html } in
        pages::render_all(&course(), &assets, &"https://example.org/".parse().unwrap(), &RenderCache::default())
            .unwrap()
    {
        assert!(!html.contains("data-search") && !html.contains("name=\"search\""), "{path}");
    }
}

#[test]
fn the_sitemap_lists_the_indexed_pages() {
    let text = sitemap::render(&course(), &"https://example.org/a".parse().unwrap()).unwrap();
    let listed: Vec<_> = text.split("<loc>").skip(1).map(|rest| rest.split('<').next().unwrap()).collect();
    assert_eq!(
        listed,
        [
            "https://example.org/a/",
            "https://example.org/a/part/one/",
            "https://example.org/a/part/two/",
            "https://example.org/a/contents/",
            "https://example.org/a/glossary/",
            "https://example.org/a/playground/",
            "https://example.org/a/workshops/"
        ]
    );
}

#[test]
fn stale_assets_are_removed_with_their_compressed_copies() {
    let folder = asset_folder();
    for stale in ["site-0.css", "site-0.css.br", "app-0_bg.wasm", "app-0.js.gz", "app-0.js"] {
        files::write(&folder.path().join(stale), b"old").unwrap();
    }
    let before = asset_folder();
    assets().remove_stale_files(folder.path()).unwrap();
    let names = |folder: &tempfile::TempDir| files::relative_paths(folder.path()).unwrap();
    assert_eq!(names(&folder), names(&before));
}

#[test]
fn fonts_stay_within_their_size_budgets() {
    let fonts = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../public/fonts");
    let size = |file: &Path| std::fs::metadata(file).unwrap().len();
    let total: u64 = files::walk(&fonts)
        .unwrap()
        .iter()
        .filter(|file| files::has_extension(file, "woff2"))
        .map(|file| size(file))
        .sum();
    let preloaded: u64 = document::PRELOADED_FONTS.iter().map(|file| size(&fonts.join("..").join(file))).sum();
    assert!(preloaded <= 90_000 && total <= 155_000, "preloaded {preloaded}, all {total}");
}

#[test]
fn cached_pages_match_a_fresh_render_after_any_edit() {
    fn first_lesson(course: &mut Course) -> &mut Lesson {
        course.parts[0].entries[0].lesson.as_mut().unwrap()
    }
    let edits: [fn(&mut Course, &mut Assets); 8] = [
        |course, _| first_lesson(course).page.body.push(Block::Html("<p>More.</p>".into())),
        |course, _| first_lesson(course).meta.deck = "Another deck.".into(),
        |course, _| {
            course.parts[0].entries[0].title = "Renamed".into();
            first_lesson(course).meta.title = "Renamed".into();
        },
        |course, _| course.routes[0].stops[1].target.title = "Another section".into(),
        |course, _| course.parts[0].title = "Another part".into(),
        |course, _| course.parts[0].entries[1].lesson = None,
        |course, _| course.title = "Another course".into(),
        |_, assets| assets.page_js = "page-2.js".into(),
    ];
    let mut course = Course { workshops: None, ..course() };
    let mut assets = assets();
    let url = "https://example.org/".parse().unwrap();
    let mut cache = RenderCache::default();
    cache.evict_stale(&course, &assets);
    let mut before = pages::render_all(&course, &assets, &url, &cache).unwrap();
    for (index, edit) in edits.iter().enumerate() {
        edit(&mut course, &mut assets);
        cache.evict_stale(&course, &assets);
        if index == 0 {
            assert!(cache.get_or_render(Some("two"), "page", || panic!("the other lesson is rendered again")).is_ok());
        }
        let after = pages::render_all(&course, &assets, &url, &cache).unwrap();
        assert!(
            after == pages::render_all(&course, &assets, &url, &RenderCache::default()).unwrap(),
            "edit {index} left a stale page"
        );
        assert!(after != before, "edit {index} changed nothing");
        before = after;
    }
}

#[test]
fn a_heading_whose_id_looks_like_an_icon_does_not_break_the_whole_course_page() {
    let mut course = course();
    let heading = r##"<h3 id="i-lost-a-write"><a href="#i-lost-a-write">I lost a write</a></h3>"##;
    course.parts[0].entries[0].lesson.as_mut().unwrap().page.body.push(Block::Html(heading.into()));
    let url = "https://example.org/".parse().unwrap();
    let pages = pages::render_all(&course, &assets(), &url, &RenderCache::default()).unwrap();
    Verifier::default().verify(asset_folder().path(), &url, &pages).unwrap();
}

#[test]
#[cfg(feature = "finish")]
fn an_edit_changes_the_search_index_but_not_its_url_in_the_pages() {
    let folder = tempfile::tempdir().unwrap();
    let style_folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../style");
    let writer = crate::SearchWriter { pagefind_program: None, style_folder, out: folder.path().to_owned() };
    let [before, after] = ["Leaders", "Followers"].map(|title| {
        let mut course = course();
        course.parts[0]
            .entries
            .iter_mut()
            .flat_map(|entry| &mut entry.lesson)
            .for_each(|lesson| lesson.meta.title = title.into());
        let url = writer.write_hashed(&course).unwrap();
        let module = std::fs::read_to_string(folder.path().join(&url)).unwrap();
        assert!(folder.path().join(module.split('\'').nth(1).unwrap()).is_file(), "{module}");
        (url, module)
    });
    assert!(before.0 == after.0 && before.1 != after.1, "{before:?} {after:?}");
}
