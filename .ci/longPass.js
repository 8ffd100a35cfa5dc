/** A full pass of the long tests, which saves each file's result so that it can continue after an interruption. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"

/**
 * @typedef {{ isOk: boolean, passed: number, failed: number, skipped: number, seconds: number }} Result
 * @typedef {Readonly<Record<string, Result>>} Results
 */

/** @param {string} file @param {string} code @returns {Results} */
const load = (file, code) => {
  if (!existsSync(file)) return {}
  const saved = JSON.parse(readFileSync(file, "utf8"))
  return saved.code === code ? saved.results : {}
}

/** @param {string} file @param {string} code @param {Results} results */
const save = (file, code, results) => {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(`${file}.next`, JSON.stringify({ code, results }))
  renameSync(`${file}.next`, file)
}

/**
 * Runs the tests that have not passed on this code yet. `run` returns null if it was interrupted, which ends the pass.
 * @param {{ tests: ReadonlyArray<string>, code: string, file: string, run: (test: string) => Result | null }} given
 * @returns {Results}
 */
export const resume = ({ code, file, run, tests }) => {
  const results = { ...load(file, code) }
  for (const test of tests.filter((name) => results[name]?.isOk !== true)) {
    const result = run(test)
    if (result === null) break
    results[test] = result
    save(file, code, results)
  }
  return results
}

/** One row for each test and a row of totals. @param {ReadonlyArray<string>} tests @param {Results} results */
export const tableOf = (tests, results) => {
  const columns = /** @type {const} */ (["passed", "failed", "skipped", "seconds"])
  const done = tests.flatMap((test) => results[test] ?? [])
  /** @param {string} state @param {ReadonlyArray<string | number>} cells @param {string} name */
  const row = (state, cells, name) =>
    `${state.padEnd(8)}${cells.map((cell) => `${cell}`.padStart(8)).join("")}  ${name}`
  return [
    row("", columns, "file"),
    ...tests.map((test) => {
      const result = results[test]
      const state = result === undefined ? "not run" : result.isOk ? "ok" : "FAILED"
      return row(state, columns.map((column) => result?.[column] ?? ""), test)
    }),
    row(
      "total",
      columns.map((column) => done.reduce((sum, result) => sum + result[column], 0)),
      `${done.filter(({ isOk }) => isOk).length} of ${tests.length} files passed`
    )
  ].join("\n")
}
