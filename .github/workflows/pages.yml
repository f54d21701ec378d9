# Publishes the site once its tests pass. In the repository's settings, set the source of Pages to "GitHub Actions" first.
# The site's address is that of Pages, and errors are reported as issues of this repository, if it has them. The repository's
# variables SITE_URL and REPORT_URL replace those.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      - id: pages
        uses: actions/configure-pages@v6
      - name: Build the site
        env:
          SITE_URL: ${{ vars.SITE_URL || steps.pages.outputs.base_url }}
          REPORT_URL: ${{ vars.REPORT_URL || (github.event.repository.has_issues && format('{0}/{1}/issues/new', github.server_url, github.repository)) || '' }}
        run: cargo xtask build --site-url "$SITE_URL" ${REPORT_URL:+--report-url "$REPORT_URL"}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: [test, build]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
