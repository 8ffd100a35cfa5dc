/** How a pass of the long tests resumes. */
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"
import { resume, tableOf } from "../.ci/longPass.js"

describe("a full pass of the long tests", () => {
  it("continues after an interruption, repeats failures, and starts again on other code", () => {
    const directory = mkdtempSync(join(tmpdir(), "hostless-long-"))
    onTestFinished(() => rmSync(directory, { recursive: true }))
    const tests = ["a", "b", "c", "d"]
    const pass = (code: string, outcomes: Record<string, boolean | null> = {}) => {
      const ran: Array<string> = []
      const run = (test: string) => {
        ran.push(test)
        const isOk = outcomes[test] === undefined
        return outcomes[test] === null ? null : { isOk, passed: 2, failed: isOk ? 0 : 1, skipped: 0, seconds: 3 }
      }
      const table = tableOf(tests, resume({ tests, code, file: join(directory, "progress.json"), run }))
      return { ran: ran.join(""), rows: table.split("\n").slice(1).map((row) => row.replace(/ +/g, " ")) }
    }
    assert.deepEqual(pass("one", { b: false, c: null }), {
      ran: "abc",
      rows: ["ok 2 0 0 3 a", "FAILED 2 1 0 3 b", "not run c", "not run d", "total 4 1 0 6 1 of 4 files passed"]
    })
    const second = pass("one")
    assert.deepEqual([second.ran, second.rows.at(-1)], ["bcd", "total 8 0 0 12 4 of 4 files passed"])
    assert.equal(pass("two").ran, "abcd")
  })
})
