name: Release

on:
  push:
    tags: ["v*"]
  # A manual run builds and smoke-tests the files without publishing them.
  workflow_dispatch:

permissions:
  contents: read

jobs:
  files:
    strategy:
      matrix:
        system: [ubuntu-latest, ubuntu-24.04-arm, windows-latest, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          check-latest: true
      - run: npm ci
      - name: Build and smoke-test the executable
        run: npm run package -- executable --node "$(node -p process.execPath)"
      - name: Build and smoke-test the script and the image
        if: matrix.system == 'ubuntu-latest'
        run: |
          sudo apt-get update && sudo apt-get install -y umoci
          npm run package -- script image --node "$(node -p process.execPath)"
          docker load --input release/hostless-image.tar
          docker run -d --name trial --health-interval 5s hostless
          timeout 60 sh -c 'until docker ps --filter health=healthy | grep trial; do sleep 1; done'
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.system }}
          path: release

  publish:
    if: github.event_name == 'push'
    needs: files
    runs-on: ubuntu-latest
    environment: release
    timeout-minutes: 30
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm ci
      - run: npm run release -- "${GITHUB_REF_NAME#v}" --dry-run
      - uses: actions/download-artifact@v4
        with:
          path: release
          merge-multiple: true
      - run: sha256sum hostless* >SHA256SUMS
        working-directory: release
      - uses: actions/attest-build-provenance@v2
        with:
          subject-path: release/hostless*
      - name: Publish the packages in dependency order
        run: |
          npm pkg set --workspaces --include-workspace-root "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          npm publish --provenance
          npm publish --provenance --workspace program
          npm publish --provenance --workspace create-hostless
      - run: node scripts/release.js "${GITHUB_REF_NAME#v}" --notes | gh release create "$GITHUB_REF_NAME" release/* --verify-tag --notes-file -
        env:
          GH_TOKEN: ${{ github.token }}
