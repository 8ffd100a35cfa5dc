/** The mutation harness itself. `npm run mutants` runs the mutants. */
import { spawnSync } from "node:child_process"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, relative, resolve, sep } from "node:path"
import { runInNewContext } from "node:vm"
import { assert, describe, it, onTestFinished } from "vitest"
import { all } from "./all.ts"
import { edit } from "./Mutant.ts"
import { switchedSources, withSwitches } from "./switches.ts"
import { judge, variations } from "./verdict.ts"

describe("the mutants", () => {
  it("have unique names", () => {
    assert.strictEqual(new Set(all.map(({ name }) => name)).size, all.length)
  })

  // After a rename, an edit may still apply. It would then throw instead of removing its rule.
  it("all apply to the current sources, and use only names that those have", () => {
    const sources = switchedSources(all)
    assert.isNotEmpty(sources)
    const directory = mkdtempSync(join(tmpdir(), "hostless-mutants-"))
    onTestFinished(() => rmSync(directory, { recursive: true }))
    for (const [path, text] of sources) writeFileSync(join(directory, relative("src", path).replaceAll(sep, "-")), text)
    const settings = { env: { builtin: true, browser: true, node: true }, globals: { activeMutant: "readonly" } }
    writeFileSync(join(directory, ".oxlintrc.json"), JSON.stringify(settings))
    const lint = [resolve("node_modules/oxlint/bin/oxlint"), "--allow=all", "--deny=no-undef", "--format=unix"]
    const { status, stdout } = spawnSync(process.execPath, lint, { cwd: directory, encoding: "utf8" })
    assert.equal(status, 0, stdout)
  })
})

describe("a switch", () => {
  const source = `const limit = 10 // the maximum
    const clamp = (n: number): number => Math.min(n, limit)
    function total(all: Array<number>) { const clamped = all.map((n) => clamp(n) * 2); return clamped.join() }
    total([1, 50])`
  const mutant = (name: string, from: string, to: string) => ({ name, edits: [edit("a.ts", from, to)] })

  it("activates only its own mutant", () => {
    const code = withSwitches(source, [
      mutant("expression", "Math.min(n, limit)", "n"),
      mutant("same expression", "Math.min", "Math.max"),
      mutant("block", "return clamped.join()", "clamped.pop(); return clamped.join()"),
      mutant("nested", "* 2", "* 3")
    ])
    const results = [null, "expression", "same expression", "block", "nested"]
      .map((activeMutant) => runInNewContext(code, { activeMutant }))
    assert.deepEqual(results, ["2,20", "2,100", "20,100", "2", "3,30"])
  })

  it.each([
    ["matches nothing", "Math.floor", "x", "occurs 0 times"],
    ["matches twice", "limit", "x", "occurs 2 times"],
    ["changes only a comment", "the maximum", "x", "changes no code"],
    ["is outside any function", "= 10", "= 11", "top level"]
  ])("is refused if its edit %s", (_, from, to, message) => {
    assert.throws(() => withSwitches(source, [mutant("m", from, to)]), message)
  })
})

describe("a mutant", () => {
  it("is caught by the expected finding in any variation", async () => {
    const last = variations - 1
    assert.isTrue(
      (await judge((variation, isMutated) => isMutated && variation === last ? "4: lost" : null, /^4:/)).isCaught
    )
  })

  it("survives if there is no finding, or only another oracle's", async () => {
    assert.isFalse((await judge(() => null, /^4:/)).isCaught)
    assert.isFalse((await judge((_, isMutated) => isMutated ? "seen: lost" : null, /^4:/)).isCaught)
  })

  it("is not caught by a scenario that the unmutated code fails too", async () => {
    assert.isFalse((await judge(() => "4: lost", /^4:/)).isCaught)
  })
})
