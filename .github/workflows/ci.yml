name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    runs-on: ubuntu-latest
    # The gate installs Debian packages, and makes network namespaces.
    container:
      image: node:20-bookworm
      options: --init --privileged
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrade tests build the released commits.
          fetch-depth: 0
      - uses: actions/setup-go@v5
        with:
          go-version-file: .ci/nats-server/go.mod
          cache: false
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run
