# Publishes a release for each version tag whose tests pass. See "Releasing" in CONTRIBUTING.md.
# Started by hand on a branch, it runs the tests and builds every file, but publishes nothing.

name: Release
on:
  push:
    tags: ['v[0-9]*']
  workflow_dispatch:
    inputs:
      tag:
        description: The tag that the release would get, such as v1.2.3
        required: true

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: 0
  TAG: ${{ inputs.tag || github.ref_name }}

jobs:
  test:
    uses: ./.github/workflows/test.yml

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: cargo xtask release site "$TAG"
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: assets-site
          path: target/release-assets/cutset-site.zip
          if-no-files-found: error

  program:
    needs: site
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-26-intel, macos-26]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - run: rustup toolchain install
      - name: Upgrade glibc, because Ubuntu's mirrors drop the source of older versions
        if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes libc6-dev
      - if: runner.os == 'Linux'
        run: cargo xtask release glibc-source
      - run: cargo xtask release program
      - uses: actions/upload-artifact@v7
        with:
          name: assets-${{ matrix.runner }}
          path: target/release-assets
          if-no-files-found: error

  publish:
    needs: [test, program]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: assets-*
          merge-multiple: true
          path: target/release-assets
      - run: rustup toolchain install
      - run: cargo xtask release publish "$TAG"
        env:
          GH_TOKEN: ${{ github.token }}
