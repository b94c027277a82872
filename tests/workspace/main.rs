//! Rules about the workspace's manifests.

mod arrows;
mod metadata;
mod unused;
