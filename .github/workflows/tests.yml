name: Tests

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  ci:
    strategy:
      fail-fast: false
      matrix:
        part: [checks, quick, memory, virtual, compat, processes, journeys]
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages, and some tests create network namespaces and containers.
    container:
      image: node:26-bookworm
      options: --privileged --init
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: ${{ matrix.part }}
          path: test-results

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run types
      # Only in-memory tests run on macOS (one loopback address) and Windows (no Unix sockets, permissions or signals).
      - run: npx vitest run --project unit --project memory --project virtual test/core test/protocol test/games test/showcase/games test/services test/layers/node/mesh test/showcase/page
