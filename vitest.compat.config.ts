import { availableParallelism } from "node:os"
import { defineConfig } from "vitest/config"

/** Compares the built package with earlier releases. See test/compat/README.md. */
export default defineConfig({
  test: {
    include: [process.env["RELEASE"] === undefined ? "test/compat/*.compat.ts" : "test/compat/freeze.ts"],
    reporters: ["default", "./.ci/counts.js"],
    // Built code is loaded by Node itself, as it is for users.
    server: { deps: { external: [/\/dist\//, /\/examples\/.*\.js$/] } },
    pool: "forks",
    poolOptions: { forks: { isolate: false, minForks: 1, maxForks: Math.max(3, availableParallelism()) } },
    testTimeout: 600_000,
    hookTimeout: 600_000,
    slowTestThreshold: 5_000
  }
})
