//! Tests that render a small course. Tests of a single module are at the end of that module.

mod blocks;
mod fixture;
mod lesson_page;
mod markdown;
mod other_pages;
mod own_course;
mod site;
