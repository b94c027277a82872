//! Stage 3: turns specs and syntax trees into a course's data. It looks up names, builds labs, computes the values in
//! the prose, and renders HTML.

mod attack;
pub(crate) mod authorship;
mod blocks;
pub(crate) mod catalog;
mod controls;
mod figures;
pub(crate) mod files;
pub(crate) mod fragments;
pub(crate) mod glossary;
mod history;
pub(crate) mod home;
pub(crate) mod index;
pub(crate) mod lab;
pub(crate) mod lesson;
mod lesson_paths;
pub(crate) mod links;
pub(crate) mod page;
mod plain_text;
mod prose;
pub(crate) mod redirects;
pub(crate) mod repair;
pub(crate) mod routes;
pub(crate) mod stock;
mod stylesheet;
pub(crate) mod tracks;
pub(crate) mod values;
pub(crate) mod workshops;
