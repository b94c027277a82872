# Tests each push to the main branch, and then publishes the stock course on GitHub Pages if that is switched on.
# To switch it on, choose "GitHub Actions" as the source under Settings > Pages.

name: Main
on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# One at a time, so that an older commit is never published over a newer one.
concurrency:
  group: main

jobs:
  test:
    uses: ./.github/workflows/test.yml

  pages:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.url }}
    steps:
      - id: pages
        name: Look up the site's address, which is empty while publishing is off
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow").html_url' 2>&1); then
            echo "url=$url" >>"$GITHUB_OUTPUT"
          elif [[ $url != *"HTTP 404"* ]]; then
            echo "$url"
            exit 1
          fi

  site:
    needs: pages
    if: needs.pages.outputs.url != '' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
      - run: cargo xtask build --url "$SITE_URL"
        env:
          SITE_URL: ${{ needs.pages.outputs.url }}
      - name: Delete the compressed copies, because GitHub makes its own
        run: find dist -name '*.br' -delete -o -name '*.gz' -delete
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: [test, site]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.published.outputs.page_url }}
    steps:
      - id: published
        uses: actions/deploy-pages@v5
