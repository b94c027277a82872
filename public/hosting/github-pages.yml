# Cutset on GitHub Pages, built from your fork. For your own course, use github-pages-own.yml.
#
# 1. Save this file in your fork as .github/workflows/pages.yml.
# 2. In the fork's settings, under Pages, choose "GitHub Actions" as the source.
#
# GitHub compresses the files itself and lets browsers keep all of them for ten minutes.
# It sends no headers of yours: the security policy stands in the pages too. What only a header can say is missing, so
# any page may frame all of the course, not only the labs in embed/.
# Each run replaces the whole site: frames of earlier editions are not kept (README.txt).

name: Publish the course
on:
  push:
    branches: [main]
  workflow_dispatch:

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
      - uses: actions/checkout@v5
      - id: pages
        uses: actions/configure-pages@v5
      - run: cargo xtask build --url "${{ steps.pages.outputs.base_url }}/"
      - run: find dist -name '*.br' -delete -o -name '*.gz' -delete
      - uses: actions/upload-pages-artifact@v4
        with:
          path: dist
      - id: published
        uses: actions/deploy-pages@v4
