/** `hostless simulate` as users see it: determinism across processes, the report, and exit codes. */
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { describe, test } from "vitest"
import { rarely, slow } from "../../setup/slow.ts"
import { gameFile } from "./gameFile.ts"
import { node, program, run, temporaryDirectory } from "./nodes.ts"

describe("hostless simulate", () => {
  slow(test)("gives byte-equal traces for the same seed, in two processes", async () => {
    const directory = temporaryDirectory()
    const files = ["one.txt", "two.txt"].map((name) => join(directory, name))
    const options = ["simulate", "--seed", "18446744073709551615", "--duration", "8s", "--nodes", "4"]
    for (const file of files) {
      const { code, stderr } = await run([...options, "--trace", file])
      assert.equal(code, 0, stderr)
    }
    const [one, two] = files.map((file) => readFileSync(file))
    assert.ok(one!.length > 100_000)
    assert.ok(one!.equals(two!))
  })

  rarely(() => {
    test("reports many runs, and can resume them later", async () => {
      const kept = join(temporaryDirectory(), "runs.json")
      const options = ["simulate", "--seed", "7", "--duration", "5s", "--nodes", "3", "--faults", "crash,partition"]
      const first = await run([...options, "--seeds", "2", "--resume", kept, "--json"])
      assert.equal(first.code, 0, first.stderr)
      const report = JSON.parse(first.stdout)
      assert.equal(report.totals.runs, 2)
      assert.deepEqual(report.totals.findings, [])
      assert.ok(report.totals.fired.crash >= 2 && report.totals.fired.partition >= 2)
      const second = await run([...options, "--seeds", "3", "--resume", kept, "--json"])
      assert.equal(second.code, 0, second.stderr)
      const more = JSON.parse(second.stdout)
      assert.equal(more.totals.runs, 3)
      assert.ok(more.totals.simulatedMs > report.totals.simulatedMs)
      assert.ok(!existsSync(`${kept}.new`))

      const other = await run([...options, "--quorum", "--seeds", "3", "--resume", kept])
      assert.equal(other.code, 1)
      assert.match(other.stderr, /holds runs with different options.*--resume/s)
      writeFileSync(kept, "{}")
      const broken = await run([...options, "--seeds", "3", "--resume", kept])
      assert.equal(broken.code, 1)
      assert.match(broken.stderr, /is not a file of saved runs\. Pass another file to --resume/)
    })
  })

  test("picks and prints a seed if none is given", async () => {
    const { code, stderr, stdout } = await run(["simulate", "--duration", "2s", "--nodes", "2", "--faults", "none"])
    assert.equal(code, 0, stderr)
    assert.match(stderr, /^seed \d+$/m)
    assert.match(stdout, /^1 run of 2 nodes playing gather, liveness: \d+ s simulated/)
    assert.match(stdout, /No promise was broken\.$/m)
  })

  test("names the game's line when a call of ctx throws", () => {
    const file = gameFile(
      `import { game, move, Schema } from "hostless/games"
      export default game({ name: "report", State: Schema.Struct({}), setup: () => ({}), moves: {
        report: move(Schema.Literal(99), (state, seat, ctx) => void ctx.player(seat)) } })`
    )
    // It saves the failure's recording in the current directory.
    const args = [program, "simulate", file, "--seeds", "1"]
    const { stderr, stdout } = spawnSync(node, args, { cwd: dirname(file), encoding: "utf8" })
    assert.match(
      stdout + stderr,
      /moves\.report threw RangeError: ctx\.player: nobody has the seat 99, at .*game\.mjs:3:/
    )
  })

  const wrong: ReadonlyArray<readonly [ReadonlyArray<string>, RegExp]> = [
    [["--seed", "18446744073709551616"], /--seed takes a number from 0 to 2\^64 - 1/],
    [["--duration", "5"], /--duration takes a time such as 60s or 5m/],
    [["--faults", "crash,earthquake"], /--faults takes all, none, or some of crash,/],
    [["--nodes", "17"], /--nodes takes a number from 1 to 16/],
    [["--only", "a"], /--only takes fault numbers/]
  ]
  for (const [options, says] of wrong) {
    test(options.join(" "), async () => {
      const { code, stderr } = await run(["simulate", ...options])
      assert.equal(code, 1)
      assert.match(stderr, says)
    })
  }
})
