//! One module for each kind of page. They render HTML in memory, and write no files.

mod contents;
pub(crate) mod frames;
mod glossary;
pub(crate) mod home;
mod lesson;
mod not_found;
pub(crate) mod placeholder;
pub(crate) mod playground;
mod presenter;
mod redirect;
pub(crate) mod repairs;
pub(crate) mod sitemap;
mod timetable;
mod whole_course;
mod workshops;

use course::Course;

use crate::assets::Assets;
use crate::components::context::Context;
use crate::components::render_cache::RenderCache;
use crate::error::Error;
use crate::paths;
use crate::urls::{Links, SiteUrl};
use crate::util::files::TextFile;
use crate::util::parallel;

pub(crate) fn render_all(
    course: &Course,
    assets: &Assets,
    url: &SiteUrl,
    cache: &RenderCache,
) -> Result<Vec<TextFile>, Error> {
    let site =
        Context { course, assets, url, cache, links: Links::from_page(paths::HOME), path: paths::HOME.to_owned() };
    let mut pages = vec![
        try_page(&site, paths::HOME, home::render)?,
        not_found::render(&site),
        page(&site, paths::GLOSSARY, glossary::render),
        page(&site, paths::CONTENTS, contents::render),
        page(&site, paths::PRESENTER, presenter::render),
    ];
    if let Some(workshops) = &course.workshops {
        pages.push(page(&site, paths::WORKSHOPS, |context| workshops::render(context, workshops)));
    }

    let lessons: Vec<_> = course.lessons().collect();
    pages.extend(parallel::try_map(&lessons, |lesson| {
        try_page(&site, &lesson.path(), |context| {
            cache.get_or_render(Some(&lesson.id), "page", || lesson::render(context, lesson))
        })
    })?);
    pages.push(try_page(&site, paths::PLAYGROUND, |context| {
        cache.get_or_render(None, paths::PLAYGROUND, || playground::render(context))
    })?);

    if !course.repairs.is_empty() {
        pages.push(page(&site, paths::REPAIRS, repairs::render_list));
    }
    for repair in &course.repairs {
        pages.push(page(&site, &paths::repair(&repair.id), |context| repairs::render(context, repair)));
    }
    pages.extend(frames::render_all(&site)?);
    pages.push(try_page(&site, paths::WHOLE_COURSE, whole_course::render)?);

    for moved in &course.redirects {
        let redirect = redirect::render(&site, &moved.from, &moved.to);
        if pages.iter().any(|page| page.path == redirect.path) {
            let message =
                format!("course.toml: can't redirect from `{}`, because the site has a page there", moved.from);
            return Err(Error::InvalidPages(vec![message]));
        }
        pages.push(redirect);
    }
    Ok(pages)
}

fn page(site: &Context, path: &str, render: impl FnOnce(&Context) -> String) -> TextFile {
    TextFile::page(path, render(&site.for_page(path)))
}

fn try_page(
    site: &Context,
    path: &str,
    render: impl FnOnce(&Context) -> Result<String, Error>,
) -> Result<TextFile, Error> {
    Ok(TextFile::page(path, render(&site.for_page(path))?))
}
