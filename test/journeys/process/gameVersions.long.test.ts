/** `hostless replay` and `hostless simulate` with two versions of a game. */
import { join } from "node:path"
import { assert, test } from "vitest"
import { eventually, Lan, run, temporaryDirectory } from "./nodes.ts"
import { versionFiles } from "./versionFiles.ts"

const source = (version: number): string => `
import { game, Schema } from "hostless/games"
export default game({
  name: "counting", version: ${version},
  State: Schema.Struct({ v${version}: Schema.Int }),
  Input: Schema.Literal("tap${version}"),
  migrations: ${version === 2 ? "{ 1: ({ v1 }) => ({ v2: 10 * v1 }) }" : "{}"},
  startsAfreshAt: ${version === 3 ? 3 : 1},
  setup: () => ({ v${version}: 0 }),
  step: (state, inputs) => void (state.v${version} += inputs.length),
  view: (state) => state.v${version},
  bot: ({ memory }) => {
    memory.calls = (memory.calls ?? 0) + 1
    if (memory.calls === 21) console.error("played")
    return { input: "tap${version}" }
  }
})`

test("verify names the version that each part needs, and passes with both files", async () => {
  const directory = temporaryDirectory()
  const [lan, data, file] = [new Lan(), join(directory, "data"), join(directory, "match.hostless-replay")]
  const games = (...versions: ReadonlyArray<number>) => versions.flatMap((version) => ["--game", pathOf(version)])
  const pathOf = versionFiles(directory, source)
  for (const version of [1, 2]) {
    const node = await lan.start({
      command: ["play", pathOf(version), "--headless", "--bots", "1"],
      args: ["--data-dir", data]
    })
    await eventually("play", async () => node.stderr.includes("played") || null)
    node.signal("SIGTERM")
    await node.end()
  }
  const save = (...versions: ReadonlyArray<number>) =>
    run(["replay", "export", "--data-dir", data, "--out", file, "--force", ...games(...versions)])
  const verify = (...versions: ReadonlyArray<number>) => run(["replay", "verify", file, ...games(...versions)])

  assert.include((await save(3)).stderr, "was played by versions 1 and 2 of counting")
  assert.include((await save(2)).stderr, "Part of the match was played by version 1 of counting, and is left out.")
  assert.include((await verify(2)).stdout, "Its first state was migrated from version 1")
  assert.equal((await save(1, 2)).code, 0)

  const whole = await verify(2, 1)
  assert.match(
    whole.stdout,
    /^Ticks 0 to (\d+) need version 1 of counting\.\n {2}OK.*\nTicks \1 to \d+ need version 2 .*\n {2}OK.* So does the migration/
  )
  const half = await verify(2)
  assert.include(half.stdout, "Add --game with the file of version 1.")
  assert.deepStrictEqual([whole.code, half.code], [0, 1])
  assert.include((await verify(3)).stderr, "was saved by versions 1 and 2 of counting, but this is version 3")
  assert.include((await verify()).stderr, "The replay needs versions 1 and 2.")
  assert.include((await verify(1, 1)).stderr, "both have version 1")
})

test("simulate upgrades from one file to the other, and refuses a file without a migration", async () => {
  const directory = temporaryDirectory()
  const pathOf = versionFiles(directory, source)
  const simulate = (to: number) =>
    run([
      "simulate",
      "--game",
      pathOf(1),
      "--upgrade",
      pathOf(to),
      ..."--seed 1 --nodes 3 --duration 5s --faults loss".split(" ")
    ])
  const [good, bad] = [await simulate(2), await simulate(3)]
  assert.include(good.stdout, "continued the old version's match in 1 of 1 run.")
  assert.include(bad.stderr, "Version 3 of counting has no migration from version 1.")
  assert.deepStrictEqual([good.code, bad.code], [0, 1])
})
