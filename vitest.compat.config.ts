import { defineConfig } from "vitest/config"

/** Compares the built package with earlier releases. See test/compat/README.md. */
export default defineConfig({
  test: {
    include: [process.env["RELEASE"] === undefined ? "test/compat/*.compat.ts" : "test/compat/freeze.ts"],
    reporters: ["default", "./.ci/counts.js"],
    // Built code is loaded by Node itself, as it is for users.
    server: { deps: { external: [/\/dist\//, /\/examples\/.*\.js$/] } },
    pool: "forks",
    // One process for each file: most of them wait for the nodes that they start.
    poolOptions: { forks: { minForks: 1, maxForks: 4 } },
    testTimeout: 600_000,
    hookTimeout: 600_000,
    slowTestThreshold: 5_000
  }
})
