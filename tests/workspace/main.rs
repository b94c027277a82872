//! Rules about the workspace's manifests.

mod arrows;
mod features;
mod metadata;
mod unused;
