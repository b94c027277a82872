# Cutset on GitHub Pages, built from your fork. For your own course, use github-pages-own.yml.
#
# Your fork already has the workflow, as .github/workflows/main.yml, so there is nothing to copy.
# In the fork's settings, under Pages, choose "GitHub Actions" as the source. Each push to main that passes the tests is
# then published. GitHub turns workflows off in a new fork, so first enable them under Actions.
#
# GitHub compresses the files itself, and lets browsers keep all of them for ten minutes.
# It ignores _headers. The pages carry their own security policy, but any site can show them in a frame.
# Each run replaces the whole site, so frames of earlier editions are not kept (see README.txt).
