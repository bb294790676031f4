name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"

permissions:
  contents: read

jobs:
  gate:
    runs-on: ubuntu-latest
    # The gate installs Debian packages, and makes network namespaces.
    container:
      image: node:20-bookworm
      options: --init --privileged
    timeout-minutes: ${{ github.event_name == 'schedule' && 330 || 90 }}
    steps:
      - uses: actions/checkout@v6
        with:
          # The upgrade tests build the released commits.
          fetch-depth: 0
      - uses: actions/setup-go@v6
        with:
          go-version-file: .ci/nats-server/go.mod
          cache: false
      - run: git config --global --add safe.directory "$PWD"
      - name: Gate
        if: github.event_name != 'schedule'
        run: .ci/run
      - name: Nightly soak
        if: github.event_name == 'schedule'
        run: .ci/install && npm run soak -- --minutes 240
        env:
          GRAFT_CI: "1"

  desktop:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - run: npm ci
      - run: npm run check:smoke
      - run: npm test
