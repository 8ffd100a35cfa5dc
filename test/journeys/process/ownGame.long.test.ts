/** The commands that take the user's own game file. */
import { strict as assert } from "node:assert"
import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { gameFile } from "./gameFile.ts"
import { eventually, Lan, Run, run, untilAll } from "./nodes.ts"
import { withoutMajority } from "./peers.ts"

/** Writes a project whose game counts clicks. `changes` replaces some of its members, and begins on line 8. */
const gameWith = (changes = ""): string =>
  gameFile(`import { game, Schema, withoutDraft } from "hostless/games"
    let calls = 0
    const clicks = {
      name: "clicks", State: Schema.Struct({ n: Schema.Int }), Input: Schema.Literal("click"), setup: () => ({ n: 0 }),
      step: (state, inputs) => void (state.n += inputs.length), bot: () => ({ input: "click" })
    }
    export default game({ ...clicks,
      ${changes}
    })`)

const simulate = ["simulate", "--seed", "1", "--nodes", "3", "--duration", "8s", "--jobs", "1", "--game"]

const mutating = `step: withoutDraft((state) => { state.n = state.n < 3 ? state.n + 1 : 3.5; return state })`

const play = (file: string, env = {}) =>
  new Run(["play", file, "--headless", "--bots", "1", "--http-port", "0"], { GAME_IP: new Lan().nextAddress(), ...env })

const logs = (node: Run, text: RegExp) => eventually(`${text}`, async () => text.test(node.stderr) || null)

test("play throws at the line that mutates the state", async () => {
  await logs(play(gameWith(mutating)), /step mutated state\.n in place, at .*game\.mjs:8:/)
})

test("in production a mutation does not throw, and the host names a field outside the schema", async () => {
  const node = play(gameWith(mutating), { NODE_ENV: "production" })
  await logs(node, /the state does not match the State schema: n: Expected an integer/)
  assert.doesNotMatch(node.stderr, /step mutated/)
})

test("play reloads the game when its code changes, but not for other files", async () => {
  const file = gameWith()
  const [node] = await new Lan().startAll(1, { command: ["play", file, "--headless", "--bots", "1"] })
  const { clock } = await node!.status()
  mkdirSync(join(file, "../data"))
  for (const name of ["out.log", ".game.mjs.swp"]) writeFileSync(join(file, "..", name), "")
  await untilAll("two seconds of play", [node!], (status) => status.clock > clock + 40)
  assert.doesNotMatch(node!.stderr, /Reloaded/)
  writeFileSync(join(file, "../helper.js"), "")
  await logs(node!, /Reloaded my game\.mjs/)
})

test("serve prepares the game and runs it on two servers", async () => {
  const file = gameWith(
    "prepare: async () => void (globalThis.first = await 0), setup: () => ({ n: globalThis.first })"
  )
  const nodes = await new Lan().startAll(2, { command: ["serve", "--game", file, ...withoutMajority] })
  await untilAll("the servers to link", nodes, ({ game, peers }) => game === "clicks" && peers.length === 1)
})

test("simulate passes correct rules, even if they print", async () => {
  const { code, stderr, stdout } = await run([...simulate, gameWith(`join: () => console.log("joined")`)])
  assert.equal(code, 0, stdout + stderr)
  assert.match(stdout, /3 nodes playing clicks[^]*No bug was found/)
})

test("simulate reports rules that are not deterministic, with a command that reproduces it", async () => {
  const { code, stdout } = await run([...simulate, gameWith("step: (state) => void (state.n = calls++)")])
  assert.equal(code, 1)
  assert.match(stdout, /step gave two different values of state\.n [^]*To reproduce: .*--game ["'].*my game\.mjs["']/)
})

test("simulate warns of a move that is never accepted, in a game with a bot too", async () => {
  const file = gameWith(`moves: { buy: (_state, ctx) => ctx.refuse("Sold out.") }`)
  const { code, stdout } = await run([...simulate, file])
  assert.equal(code, 0)
  assert.match(stdout, /Warning: the move "buy" was never accepted in \d+ tries. The usual reason: Sold out\./)
  assert.doesNotMatch(stdout, /promise/)
})

test("a generated move that throws fails a game with a bot, unless the search is skipped", async () => {
  const file = gameWith(`moves: { cheat: () => { throw new Error("illegal") } }`)
  const args = [
    "simulate",
    file,
    "--seed",
    "1",
    "--nodes",
    "1",
    "--duration",
    "2s",
    "--faults",
    "none",
    "--mode",
    "safety"
  ]
  assert.equal((await run([...args, "--moves", "0"])).code, 0)
  const { code, stdout } = await run([...args, "--recordings", join(file, "..")])
  assert.equal(code, 1)
  assert.match(stdout, /moves\.cheat threw Error: illegal/)
})

test("bench failover explains that it needs a bot", async () => {
  const { code, stderr } = await run(["bench", "failover", "--game", gameWith("bot: undefined")])
  assert.equal(code, 1)
  assert.match(stderr, /clicks has none\. Add a bot/)
})

test.each(soaked(["mesh"], ["mesh", "cluster"]))("bench failover plays the game on a %s", async (shape) => {
  const bench = new Run(["bench", "failover", "--game", gameWith(), "--shape", shape, "--nodes", "2", "--kills", "1"])
  assert.equal((await bench.end(120_000)).code, 0, bench.stdout + bench.stderr)
  assert.match(bench.stdout, shape === "mesh" ? /inputs: [1-9]\d* acknowledged and checked, 0 lost/ : /8 thin clients/)
})
