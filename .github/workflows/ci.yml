name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
    inputs:
      run:
        description: What to run
        type: choice
        options: [gate, release, mutants, soak]

permissions:
  contents: read

jobs:
  stage:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        # The release tier and the soak at night, the choice of a start by hand, or else the stages of the gate.
        stage: >-
          ${{ fromJSON(
            github.event_name == 'schedule' && '["release","soak"]'
            || inputs.run && inputs.run != 'gate' && format('["{0}"]', inputs.run)
            || '["check","package","test","simulations","live"]'
          ) }}
    runs-on: ubuntu-latest
    # The stages install Debian packages, and make network namespaces.
    container:
      image: node:20-bookworm
      options: --init --privileged
    timeout-minutes: ${{ contains(fromJSON('["release","mutants","soak"]'), matrix.stage) && 330 || 30 }}
    steps:
      - uses: actions/checkout@v6
        with:
          # The upgrade tests build the latest release from the history.
          fetch-depth: 0
      - uses: actions/setup-go@v6
        with:
          go-version-file: .ci/nats-server/go.mod
          cache: false
      - run: git config --global --add safe.directory "$PWD"
      - if: matrix.stage != 'soak'
        run: .ci/run ${{ matrix.stage }}
      - if: matrix.stage == 'soak'
        run: .ci/install && npm run soak -- --minutes 240
        env:
          GRAFT_CI: "1"

  desktop:
    if: github.event_name != 'schedule' && (!inputs.run || inputs.run == 'gate')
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
