# Runs `.ci/run`: the native tests, the lints and the browser tests. The other workflows call this one.
name: CI

on:
  workflow_call:

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-latest
    # `.ci/run` installs Debian's browsers and servers, and the tests expect their versions.
    container:
      image: rust:bookworm
      # Tests end the processes that they start, which needs an init. Browsers need more than 64 MB of shared memory.
      options: --init --shm-size=2g
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The checkout belongs to another user than the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      # Without it, `.ci/run` would pass with advisories and licences unchecked.
      - run: cargo install --locked cargo-deny
      - run: .ci/run
