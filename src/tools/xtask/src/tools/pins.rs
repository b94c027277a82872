//! The version of each tool that isn't from npm, where it comes from, and the checksums of its official archives.
//!
//! A new version needs new checksums, which each project publishes beside its archives.

use super::compile::{CratesIo, OurBindgen};
use super::conda::CondaForge;
use super::download::{Archive, Release};
use super::tool::{PinnedTool, Tool};

/// Assembles the site. This is the newest version that works with the project's Rust.
pub(crate) const TRUNK: Tool<'static> = Tool {
    pinned: PinnedTool { package: "trunk", program: "trunk", version: "0.21.14" },
    sources: &[&TRUNK_RELEASE, &CondaForge, &CratesIo],
};

/// Generates the WASM's JavaScript glue. Its version must match the library's in `Cargo.toml`.
pub(crate) const WASM_BINDGEN: Tool<'static> = Tool {
    pinned: PinnedTool { package: "wasm-bindgen-cli", program: "wasm-bindgen", version: "0.2.130" },
    sources: &[&WASM_BINDGEN_RELEASE, &OurBindgen],
};

/// Runs tests that are compiled to WASM in a browser.
pub(crate) const WASM_TEST_RUNNER: Tool<'static> = Tool {
    pinned: PinnedTool { program: "wasm-bindgen-test-runner", ..WASM_BINDGEN.pinned },
    sources: &[&WASM_BINDGEN_RELEASE, &CratesIo],
};

/// Checks GitHub workflows.
pub(crate) const ACTIONLINT: Tool<'static> = Tool {
    pinned: PinnedTool { package: "actionlint", program: "actionlint", version: "1.7.12" },
    sources: &[&ACTIONLINT_RELEASE, &CondaForge],
};

pub(super) const TRUNK_RELEASE: Release<'static> = Release {
    base_url: "https://github.com/trunk-rs/trunk",
    archive_path: "releases/download/v{version}/trunk-{target}.tar.gz",
    dir_in_archive: "",
    linux_x86_64: Archive {
        target: "x86_64-unknown-linux-musl",
        sha256: "a67f4054b249fe9acc5fabc25de1aebf19783aca3ad6ff64bf34d7da44d0ea20",
    },
    linux_aarch64: Archive {
        target: "aarch64-unknown-linux-musl",
        sha256: "e8e2a2bb423ce6702ab9f4f02f8c9ae99d790f0301f7634e986b2dd8706019cc",
    },
    macos_x86_64: Archive {
        target: "x86_64-apple-darwin",
        sha256: "f1ba0e3bbe24e0ae219c6d22c33e24e2825c1608dd27c2556e323495110f1a95",
    },
    macos_aarch64: Archive {
        target: "aarch64-apple-darwin",
        sha256: "764e299dd50d89442a4e96a236349f57961984b701e74d3dbdb39cd1c9f5101e",
    },
};

pub(super) const WASM_BINDGEN_RELEASE: Release<'static> = Release {
    base_url: "https://github.com/wasm-bindgen/wasm-bindgen",
    archive_path: "releases/download/{version}/wasm-bindgen-{version}-{target}.tar.gz",
    dir_in_archive: "wasm-bindgen-{version}-{target}",
    linux_x86_64: Archive {
        target: "x86_64-unknown-linux-musl",
        sha256: "9687f3bb551b9f66f37ed32a40d7913a00f7962db653054e56857bc306c3227f",
    },
    linux_aarch64: Archive {
        target: "aarch64-unknown-linux-musl",
        sha256: "99ffc93ce80081b91632e2b539b782821a8f3439ab0fddc645287462b2f55d3d",
    },
    macos_x86_64: Archive {
        target: "x86_64-apple-darwin",
        sha256: "eb209c115b7cb95832423c1aa3f4d06d6c53f63ef74fc4b6fb79ef0b2eea5f10",
    },
    macos_aarch64: Archive {
        target: "aarch64-apple-darwin",
        sha256: "b90ddb9357f584b1af897d58ad77e4cce2b48fc17e2a967bc249a87f72809444",
    },
};

const ACTIONLINT_RELEASE: Release<'static> = Release {
    base_url: "https://github.com/rhysd/actionlint",
    archive_path: "releases/download/v{version}/actionlint_{version}_{target}.tar.gz",
    dir_in_archive: "",
    linux_x86_64: Archive {
        target: "linux_amd64",
        sha256: "8aca8db96f1b94770f1b0d72b6dddcb1ebb8123cb3712530b08cc387b349a3d8",
    },
    linux_aarch64: Archive {
        target: "linux_arm64",
        sha256: "325e971b6ba9bfa504672e29be93c24981eeb1c07576d730e9f7c8805afff0c6",
    },
    macos_x86_64: Archive {
        target: "darwin_amd64",
        sha256: "5b44c3bc2255115c9b69e30efc0fecdf498fdb63c5d58e17084fd5f16324c644",
    },
    macos_aarch64: Archive {
        target: "darwin_arm64",
        sha256: "aba9ced2dee8d27fecca3dc7feb1a7f9a52caefa1eb46f3271ea66b6e0e6953f",
    },
};
