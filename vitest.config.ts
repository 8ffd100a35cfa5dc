import { availableParallelism } from "node:os"
import { defineConfig } from "vitest/config"
import LongestFirst from "./.ci/longestFirst.js"

/** Tests that use real processes, sockets or browsers. */
const real = "test/{process,broker,lan,maelstrom}/**"
const screens = "test/browser/**"
const otherSuites = "**/*.{journey,long,soak}.test.ts"
/** These start many processes and depend on real timeouts, so side by side they starve each other. */
const alone = ["test/process/failover.test.ts", "test/process/servers.test.ts"]

const processors = availableParallelism()

/**
 * The projects run in order. `unit` has the tests that run in memory or in virtual time. Tests with real processes
 * come next, each file on its own addresses. Browser tests come last, because they would starve nodes running next to
 * them. CONTRIBUTING.md describes the other suites.
 */
export default defineConfig({
  test: {
    slowTestThreshold: 5000,
    reporters: ["default", "./.ci/counts.js"],
    sequence: { sequencer: LongestFirst },
    // Concurrent tests start processes.
    maxConcurrency: processors,
    // Imports are loaded once per worker instead of once per file.
    poolOptions: {
      // Simulated nodes allocate faster than a young generation of the default size can absorb.
      forks: { isolate: false, minForks: 1, maxForks: processors, execArgv: ["--max-semi-space-size=64"] }
    },
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          include: ["test/**/*.test.{ts,tsx}"],
          exclude: [real, screens, "test/compat/**", otherSuites],
          globalSetup: ["test/setup/scratch.ts"],
          setupFiles: ["test/setup/breathe.ts"],
          pool: "forks",
          testTimeout: 120_000,
          hookTimeout: 120_000,
          sequence: { groupOrder: 0 }
        }
      },
      {
        extends: true,
        test: {
          name: "real",
          include: [`${real}/*.test.ts`],
          exclude: [otherSuites, ...alone],
          globalSetup: ["test/process/setup.ts"],
          pool: "forks",
          testTimeout: 600_000,
          hookTimeout: 180_000,
          sequence: { groupOrder: 1 }
        }
      },
      {
        extends: true,
        test: {
          name: "alone",
          include: alone,
          globalSetup: ["test/process/setup.ts"],
          pool: "forks",
          poolOptions: { forks: { singleFork: true } },
          testTimeout: 600_000,
          hookTimeout: 180_000,
          sequence: { groupOrder: 2 }
        }
      },
      {
        extends: true,
        test: {
          name: "browser",
          include: [`${screens}/*.test.ts`],
          exclude: [otherSuites],
          globalSetup: ["test/process/setup.ts", "test/browser/setup.ts"],
          pool: "forks",
          testTimeout: 600_000,
          hookTimeout: 180_000,
          sequence: { groupOrder: 3 }
        }
      }
    ]
  }
})
