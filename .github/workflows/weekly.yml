# Runs the tests that take too long for every change.

name: Weekly
on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      names: '["full", "long", "luck", "real", "install", "trunk"]'
      timeout-minutes: 300
