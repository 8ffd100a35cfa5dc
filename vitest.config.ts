/** Every suite's configuration. `--mode NAME` selects one of `modes`. CONTRIBUTING.md describes the suites. */
import { availableParallelism } from "node:os"
import { defineConfig, type ViteUserConfig } from "vitest/config"
import { BaseSequencer, type TestSpecification } from "vitest/node"
import { filesWithSlowCases, longFiles, soakFiles } from "./.ci/suites.js"

/** The tests in these folders use real processes, sockets or browsers. */
const real = "test/journeys/{process,broker,lan,maelstrom}/**"
const browser = "test/journeys/browser/**"

/** The tests in these folders run in virtual time. They must never wait for a real timer or set a timeout of their own. */
const virtual = "test/{matrix,layers/tab/light,layers/tab/evenings,layers/node/mesh}/**"

const processors = availableParallelism()

/** Simulated nodes allocate faster than a young generation of the default size can absorb. */
const execArgv = ["--max-semi-space-size=64"]

/** Node imports the modules itself, without Vite's module runner. */
const native = {
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: ["test/setup/typescript.js", "test/setup/breathe.ts"]
}

const inMemory = {
  ...native,
  globalSetup: ["test/setup/scratch.ts"],
  testTimeout: 120_000,
  hookTimeout: 120_000
}

/** `.ci/run` sets TEST_IDLE to run these tests beside others. They may then wait for a core for minutes. */
const inVirtualTime = process.env["TEST_IDLE"] === undefined ? inMemory : {
  ...inMemory,
  setupFiles: [...inMemory.setupFiles, "test/setup/idle.ts"],
  testTimeout: 1_800_000,
  hookTimeout: 1_800_000
}

const withProcesses = { testTimeout: 600_000, hookTimeout: 180_000 }

type Options = NonNullable<ViteUserConfig["test"]>

const reporters = ["default", "./.ci/counts.js"]

/**
 * `npm test` runs `unit` and `failover`, and `.ci/run` adds the other projects. They run in this order, because tests
 * that compute would starve those that depend on real timeouts.
 */
const projects: Options = {
  slowTestThreshold: 5000,
  reporters,
  // Concurrent tests start processes.
  maxConcurrency: processors,
  pool: "forks",
  // Imports are loaded once per worker instead of once per file.
  isolate: false,
  maxWorkers: processors,
  execArgv,
  projects: [
    {
      name: "unit",
      include: ["test/**/*.test.{ts,tsx}"],
      exclude: [
        real,
        browser,
        "**/*.{ci,journey,long,soak}.test.*",
        ...process.env["TEST_CONFORMANCE"] ? [] : ["**/*.conformance.test.ts"]
      ],
      ...inMemory
    },
    { name: "failover", include: ["test/journeys/process/failover.test.ts"], ...withProcesses },
    { name: "memory", include: ["test/**/*.ci.test.{ts,tsx}"], exclude: [real, browser, virtual], ...inMemory },
    { name: "virtual", include: [`${virtual}/*.ci.test.ts`], ...inVirtualTime },
    {
      name: "processes",
      include: [`${real}/*.ci.test.ts`],
      globalSetup: ["test/journeys/process/setup.ts"],
      ...withProcesses
    },
    {
      name: "browser",
      include: [`${browser}/*.ci.test.ts`],
      globalSetup: ["test/journeys/process/setup.ts", "test/journeys/browser/setup.ts"],
      ...withProcesses
    }
  ].map((project, groupOrder) => ({ extends: true, test: { ...project, sequence: { groupOrder } } }))
}

/** Runs files one at a time, because their processes depend on real timeouts. */
const serial = (include: ReadonlyArray<string>, testTimeoutMs: number): Options => ({
  include: [...include],
  slowTestThreshold: 60_000,
  reporters,
  globalSetup: ["test/journeys/process/setup.ts", "test/setup/scratch.ts"],
  setupFiles: ["test/setup/breathe.ts"],
  pool: "forks",
  maxWorkers: 1,
  execArgv,
  testTimeout: testTimeoutMs,
  hookTimeout: 300_000
})

/** Vitest starts the largest files first, but the compatibility checks that take longest are in small ones. */
class StoriesFirst extends BaseSequencer {
  override async sort(files: Array<TestSpecification>): Promise<Array<TestSpecification>> {
    const rankOf = ({ moduleId }: TestSpecification): number => /(?:Stories|dice)\.compat\.ts$/.test(moduleId) ? 0 : 1
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b))
  }
}

/** See test/compat/README.md. */
const compat: Options = {
  include: [process.env["RELEASE"] === undefined ? "test/compat/*.compat.ts" : "test/compat/freeze.ts"],
  reporters,
  sequence: { sequencer: StoriesFirst },
  // Built code is loaded by Node itself, as it is for users.
  server: { deps: { external: [/\/dist\//] } },
  pool: "forks",
  // One process for each file: most of them wait for the nodes that they start.
  maxWorkers: 4,
  testTimeout: 600_000,
  hookTimeout: 600_000,
  slowTestThreshold: 5000
}

const long = (): Options => {
  process.env["TEST_LONG"] = "true"
  return serial([...longFiles(), ...filesWithSlowCases()], 1_200_000)
}

const modes: Readonly<Record<string, () => Options>> = {
  test: () => projects,
  journeys: () => ({ ...serial(["test/**/*.journey.test.ts"], 600_000), isolate: false }),
  long,
  // The long suite's files that start no process.
  "long-memory": () => ({ ...long(), ...native, maxWorkers: processors, isolate: false }),
  // `npm run soak` sets TEST_SEED for each file.
  soak: () => {
    process.env["TEST_LONG"] = "true"
    process.env["TEST_SOAK"] = "true"
    return serial(soakFiles(), 3_600_000)
  },
  // Scripts that take pictures or measurements with the tests' harnesses.
  tools: () => serial(["test/**/*.tool.ts"], 600_000),
  compat: () => {
    process.env["TEST_LONG"] = "true"
    return compat
  },
  "compat-ci": () => compat
}

export default defineConfig(({ mode }) => {
  const options = modes[mode]
  if (options === undefined) throw new Error(`Unknown mode "${mode}". Use one of: ${Object.keys(modes).join(", ")}.`)
  return { test: options() }
})
