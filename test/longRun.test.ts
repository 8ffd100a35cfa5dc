/** How the long tests are chosen for a commit, and how a full pass resumes. */
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"
import { longSecondsOf } from "../.ci/durations.js"
import { longFiles, oftener } from "../.ci/longFiles.js"
import { resume, tableOf } from "../.ci/longPass.js"
import { budgetSeconds, select } from "../.ci/longSelection.js"

describe("the long tests of a commit", () => {
  const sources: Record<string, string> = {
    "test/a/seats.long.test.ts": `import { start } from "./harness.ts"`,
    "test/a/harness.ts": `import { step } from "../../src/core/Room.ts"`
  }
  const names = ["test/a/seats.long.test.ts", "test/process/meetLimits.long.test.ts", "test/b/other.long.test.ts"]
  const commits = Array.from({ length: 40 }, (_, index) => `${index}`)
  const choices = (changed: Array<string>, cost = budgetSeconds) => {
    const seconds = new Map(names.map((name) => [name, cost]))
    return commits.map((commit) => select({ commit, changed, seconds, read: (path) => sources[path] ?? "" }))
  }

  it.each([
    ["test/b/other.long.test.ts", names[2]],
    ["src/core/Room.ts", names[0]],
    ["src/layers/meet/Relay.ts", names[1]]
  ])("start with the one that covers %s", (path, test) => {
    assert.sameMembers([...new Set(choices([path]).flat())], [test])
  })

  it("can be any of them when none covers the change", () => {
    assert.sameMembers([...new Set(choices(["README.md"]).flat())], names)
  })

  it("each fit the budget, so that every one can be chosen", () => {
    assert.deepEqual(
      [...longFiles("."), ...oftener(".")].filter((file) => longSecondsOf(".", file) > budgetSeconds),
      []
    )
  })

  it("fill the rest of the budget at random, and never exceed it", () => {
    const chosen = choices(["src/core/Room.ts"], budgetSeconds / 2)
    assert.sameMembers([...new Set(chosen.map(String))], [`${names[0]},${names[1]}`, `${names[0]},${names[2]}`])
  })
})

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
