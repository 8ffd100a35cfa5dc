name: Tests

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        # Only in-memory tests run on macOS (one loopback address) and Windows (no Unix sockets, permissions or signals).
        include:
          - system: ubuntu-latest
            tests: ""
          - system: windows-latest
            tests: test/core test/protocol test/games test/services test/cluster test/web
          - system: macos-latest
            tests: test/core test/protocol test/games test/services test/cluster test/web
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      - run: npm ci
      - run: npm run types
      - run: npx vitest run --project unit ${{ matrix.tests }}
