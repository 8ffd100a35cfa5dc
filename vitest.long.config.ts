import { defineConfig } from "vitest/config"
import { longFiles, oftener } from "./.ci/longFiles.js"

const seed = process.env["TEST_SEED"] ?? String(Math.floor(Math.random() * 0x7fffffff))
process.env["TEST_SEED"] = seed
process.env["TEST_LONG"] = "true"
console.log(`TEST_SEED=${seed}`)

/** `npm run test:long [-- FILE]`: the tests that take minutes, one file at a time. */
export default defineConfig({
  test: {
    slowTestThreshold: 60_000,
    reporters: ["default", "./.ci/counts.js"],
    poolOptions: { forks: { minForks: 1, maxForks: 1 } },
    projects: [
      {
        extends: true,
        test: {
          name: "long",
          include: [...longFiles(".")],
          globalSetup: ["test/process/setup.ts", "test/setup/scratch.ts"],
          setupFiles: ["test/setup/breathe.ts"],
          pool: "forks",
          testTimeout: 3_600_000,
          hookTimeout: 180_000,
          sequence: { groupOrder: 0 }
        }
      },
      {
        extends: true,
        test: {
          name: "often",
          // These use a fresh random seed.
          include: [...oftener(".")],
          globalSetup: ["test/setup/scratch.ts"],
          setupFiles: ["test/setup/breathe.ts"],
          pool: "threads",
          testTimeout: 600_000,
          hookTimeout: 180_000,
          sequence: { groupOrder: 1 }
        }
      }
    ]
  }
})
