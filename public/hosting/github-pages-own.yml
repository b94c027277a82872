# Your own course on GitHub Pages.
#
# 1. Save this file in your course's repository as .github/workflows/pages.yml.
# 2. In the repository's settings, under Pages, choose "GitHub Actions" as the source.
# 3. Give the workflow the packaged program for Linux on x86-64. Either set CUTSET_REPOSITORY and CUTSET_TAG below to a
#    public release that has it, or attach your copy to a release of your own repository:
#
#      tar -czf cutset-linux-x86_64.tar.gz cutset
#      sha256sum cutset-linux-x86_64.tar.gz > SHA256SUMS
#      gh release create cutset --latest=false --notes "Builds our course" cutset-linux-x86_64.tar.gz SHA256SUMS
#
# The site can be public even if the repository is private. Check that before you publish a post-mortem.
# GitHub ignores _headers. The pages carry their own security policy, but any site can show them in a frame.

name: Publish the course
on:
  push:
    branches: [main]
  workflow_dispatch:

env:
  COURSE: . # the folder with course.toml
  CUTSET_REPOSITORY: ${{ github.repository }}
  CUTSET_TAG: cutset

permissions:
  contents: read
  pages: write
  id-token: write

concurrency:
  group: pages

jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.published.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - id: pages
        uses: actions/configure-pages@v6
      - name: Download cutset
        working-directory: ${{ runner.temp }}
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release download "$CUTSET_TAG" --repo "$CUTSET_REPOSITORY" --pattern cutset-linux-x86_64.tar.gz --pattern SHA256SUMS
          sha256sum --check --ignore-missing SHA256SUMS
          tar -xzf cutset-linux-x86_64.tar.gz cutset
      - name: Check and build the course
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
        # Add --strict to the build if a warning, such as a broken link, should stop it.
        # Add --no-speaker-notes to it if visitors shouldn't be able to read your speaker notes.
        run: |
          "$RUNNER_TEMP/cutset" claims "$COURSE"
          "$RUNNER_TEMP/cutset" build "$COURSE" --out "$RUNNER_TEMP/site" --url "$SITE_URL" --no-compress
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
      - id: published
        uses: actions/deploy-pages@v5
