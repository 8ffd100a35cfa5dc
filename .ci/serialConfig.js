import { defineConfig } from "vitest/config"

/**
 * A Vitest configuration that runs files one at a time, because their processes depend on real timeouts.
 * @param {ReadonlyArray<string>} include @param {number} testTimeoutMs
 */
export const serialConfig = (include, testTimeoutMs) =>
  defineConfig({
    test: {
      include: [...include],
      slowTestThreshold: 60_000,
      reporters: ["default", "./.ci/counts.js"],
      globalSetup: ["test/process/setup.ts", "test/setup/scratch.ts"],
      setupFiles: ["test/setup/breathe.ts"],
      pool: "forks",
      // Simulated nodes allocate faster than a young generation of the default size can absorb.
      poolOptions: { forks: { minForks: 1, maxForks: 1, execArgv: ["--max-semi-space-size=64"] } },
      testTimeout: testTimeoutMs,
      hookTimeout: 300_000
    }
  })
