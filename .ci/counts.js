/**
 * A Vitest reporter. It prints how long each test folder took, and writes the run's counts to test-results/counts (or
 * COUNTS) as shell assignments, with the names of all tests, the skipped ones and each file's duration next to them.
 *
 * A test that passes only on a retry counts as a failure.
 */
import { mkdirSync, writeFileSync } from "node:fs"
import { basename, dirname, join, relative, sep } from "node:path"

/** @typedef {import("vitest/node").TestModule} TestModule */

/** @param {import("vitest/node").TestCase} test */
const nameOf = (test) => `${relative(".", test.module.moduleId)} > ${test.fullName}`

/** A test's folder below test/, to a depth of two. @param {TestModule} module */
const partOf = (module) => relative("test", dirname(module.moduleId)).split(sep).slice(0, 2).join("/") || "."

/** @param {TestModule} module */
const secondsOf = (module) => {
  const { collectDuration, duration, setupDuration } = module.diagnostic()
  return (collectDuration + duration + setupDuration) / 1000
}

/** @param {number} seconds */
const column = (seconds) => seconds.toFixed(1).padStart(8)

/**
 * Files that run in parallel each count with their full duration.
 * @param {ReadonlyArray<TestModule>} modules
 */
const timesOf = (modules) => {
  /** @type {Map<string, { files: number, tests: number, seconds: number, longest: TestModule }>} */
  const parts = new Map()
  for (const module of modules) {
    const part = parts.get(partOf(module)) ?? { files: 0, tests: 0, seconds: 0, longest: module }
    part.files += 1
    part.tests += [...module.children.allTests()].length
    part.seconds += secondsOf(module)
    if (secondsOf(module) > secondsOf(part.longest)) part.longest = module
    parts.set(partOf(module), part)
  }
  const rows = [...parts].sort(([, a], [, b]) => b.seconds - a.seconds).map(([name, part]) =>
    `${name.padEnd(24)}${String(part.files).padStart(6)}${String(part.tests).padStart(7)}${column(part.seconds)}` +
    `${column(secondsOf(part.longest))} ${relative("test", part.longest.moduleId)}`
  )
  return [`${"part".padEnd(24)} files  tests seconds longest file`, ...rows].join("\n")
}

export default class Counts {
  began = performance.now()
  /** @type {RegExp | undefined} */
  pattern

  /** @param {import("vitest/node").Vitest} vitest */
  onInit(vitest) {
    this.pattern = vitest.config.testNamePattern
  }

  onTestRunStart() {
    this.began = performance.now()
  }

  /** @param {ReadonlyArray<TestModule>} modules */
  onTestRunEnd(modules) {
    // Vitest reports the tests that a name pattern leaves out as skipped.
    const tests = modules.flatMap((module) => [...module.children.allTests()])
      .filter((test) => this.pattern?.test(test.fullName) !== false)
    /** @param {string} state */
    const inState = (state) => tests.filter((test) => test.result().state === state)
    const again = tests.filter((test) => test.result().state === "passed" && (test.diagnostic()?.retryCount ?? 0) > 0)
    // A file that fails to load, or a hook that throws, has no failed test to count.
    const broken = modules.flatMap((module) => [module, ...module.children.allSuites()])
      .filter((part) => part.errors().length > 0)
    const skipped = [...inState("skipped"), ...inState("pending")].map(nameOf)
    const file = process.env["COUNTS"] ?? "test-results/counts"
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(`${file}.skipped`, skipped.map((name) => `${name}\n`).join(""))
    writeFileSync(
      file,
      `passed=${inState("passed").length - again.length}\nfailed=${
        inState("failed").length + broken.length + again.length
      }\nskipped=${skipped.length}\n`
    )
    writeFileSync(join(dirname(file), `names.${basename(file)}`), tests.map((test) => `${nameOf(test)}\n`).join(""))
    const slowestFirst = modules.toSorted((a, b) => secondsOf(b) - secondsOf(a))
    const durations = slowestFirst.map((module) => `${column(secondsOf(module))} ${relative(".", module.moduleId)}\n`)
    writeFileSync(join(dirname(file), `seconds.${basename(file)}`), durations.join(""))
    console.log(`\n${timesOf(modules)}`)
    console.log(`${"all, side by side".padEnd(37)}${column((performance.now() - this.began) / 1000)}\n`)
    for (const test of again) console.error(`passed only on a retry, which counts as a failure: ${nameOf(test)}`)
    if (again.length > 0) process.exitCode = 1
  }
}
