import { availableParallelism } from "node:os"
import { defineConfig } from "vitest/config"

/** The tests in these folders use real processes, sockets or browsers. */
const real = "test/{process,broker,lan,maelstrom}/**"
const browser = "test/browser/**"

const processors = availableParallelism()

const inMemory = {
  globalSetup: ["test/setup/scratch.ts"],
  setupFiles: ["test/setup/breathe.ts"],
  testTimeout: 120_000,
  hookTimeout: 120_000
}

const withProcesses = { testTimeout: 600_000, hookTimeout: 180_000 }

/**
 * `npm test` runs `unit` and `failover`, and `.ci/run` adds the other projects. They run in this order, because tests
 * that compute would starve those that depend on real timeouts. CONTRIBUTING.md describes the suites.
 */
export default defineConfig({
  test: {
    slowTestThreshold: 5000,
    reporters: ["default", "./.ci/counts.js"],
    // Concurrent tests start processes.
    maxConcurrency: processors,
    pool: "forks",
    poolOptions: {
      forks: {
        // Imports are loaded once per worker instead of once per file.
        isolate: false,
        minForks: 1,
        maxForks: processors,
        // Simulated nodes allocate faster than a young generation of the default size can absorb.
        execArgv: ["--max-semi-space-size=64"]
      }
    },
    projects: [
      {
        name: "unit",
        include: ["test/**/*.test.{ts,tsx}"],
        exclude: [
          real,
          browser,
          "test/compat/**",
          "**/*.{ci,journey,long,soak}.test.*",
          ...process.env["TEST_CONFORMANCE"] ? [] : ["**/*.conformance.test.ts"]
        ],
        ...inMemory
      },
      { name: "failover", include: ["test/process/failover.test.ts"], ...withProcesses },
      { name: "memory", include: ["test/**/*.ci.test.{ts,tsx}"], exclude: [real, browser], ...inMemory },
      {
        name: "processes",
        include: [`${real}/*.ci.test.ts`],
        globalSetup: ["test/process/setup.ts"],
        ...withProcesses
      },
      {
        name: "browser",
        include: [`${browser}/*.ci.test.ts`],
        globalSetup: ["test/process/setup.ts", "test/browser/setup.ts"],
        ...withProcesses
      }
    ].map((project, groupOrder) => ({ extends: true, test: { ...project, sequence: { groupOrder } } }))
  }
})
