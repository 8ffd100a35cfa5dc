/** Errors that escape from a server file's code, in real processes. */
import { spawnSync } from "node:child_process"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../../src/browser/client/index.ts"
import { preloaded } from "../../../journeys/process/broken.ts"
import { projectWith } from "../../../journeys/process/gameFile.ts"
import { eventually, Lan, RealNode } from "../../../journeys/process/nodes.ts"
import { postgres } from "../../../journeys/process/postgres.ts"
import { firstRowInCi } from "../../../setup/slow.ts"

const game = `import { game, move, Schema } from "hostless/games"
export default game({
  name: "background", tickRate: 5, players: { min: 1, max: 1 },
  State: Schema.Struct({}), Effect: Schema.Int, Answer: Schema.Int,
  setup: () => ({}),
  moves: { ask: move(Schema.Int, (_state, number, ctx) => ctx.emit(number)) },
  onAnswer: (_state, _effect, { value }, ctx) => value > 0 && ctx.end()
})`

const server = `import { createReadStream } from "node:fs"
const fail = (thrown) => () => { throw thrown }
const stray = (from) => {
  Promise.reject(new Error(from + " rejection"))
  setTimeout(fail(from + " timer"))
  queueMicrotask(fail({ text: from + " microtask" }))
  createReadStream(from + " emitter")
  setImmediate(fail(null))
}
stray("top")
await new Promise((resolve) => setTimeout(resolve, 50))
let lastToken
setInterval(() => lastToken && Promise.reject("cannot refresh " + lastToken), 20).unref()
export default {
  onAuth: ({ token, signal }) => {
    lastToken = token
    if (token !== "hang") return stray("onAuth"), { id: "ada" }
    signal.addEventListener("abort", fail("abort listener"))
    return new Promise(() => {})
  },
  onEffect: (effect) => (stray("onEffect"), effect),
  onMatchEnd: () => stray("onMatchEnd")
}`

const says = (node: RealNode, text: string) =>
  eventually(`"${text}" in the log`, async () => node.stderr.includes(text) || null, { timeoutMs: 60_000 })

firstRowInCi(test)(["serve", "play", "runner"])(
  "%s outlives stray errors of the server file, but no others",
  async (command) => {
    const [project, lan] = [projectWith({ "game.mjs": game, "server.mjs": server }), new Lan()]
    const [rules, address] = [join(project, "game.mjs"), lan.nextAddress()]
    const env = preloaded("process.on('SIGUSR2', () => queueMicrotask(() => { throw new Error('not a hook') }))")
    const start = (ip: string, ...args: ReadonlyArray<string>) => {
      const common = ["--server", join(project, "server.mjs"), "--ip", ip, "--http-port", "0", "--cluster", lan.cluster]
      return new RealNode(ip, ip, [...args, ...common], env).up()
    }
    const storage = command === "runner" ? ["--storage", (await postgres()).url] : []
    const host = await start(
      address,
      ...command === "play" ? [command, rules, "--headless"] : [command, "--game", rules],
      ...command === "runner"
        ? storage
        : ["--discovery-port", `${lan.discoveryPort}`]
    )
    const door = command === "runner"
      ? await start(lan.nextAddress(), "gateway", "--game", rules, "--peer", address, ...storage)
      : host
    const { default: played } = await import(pathToFileURL(rules).href)
    const options = { game: played, url: door.page, WebSocket: WebSocket as never, timeoutMs: 60_000 }
    const room = await connect({ ...options, token: "open-sesame" })
    onTestFinished(() => room.close())
    room.setReady()
    await eventually("the match", async () => room.match?.stage === "playing" || null, { timeoutMs: 60_000 })
    await room.moves.ask(7)
    for (const [from, node] of Object.entries({ top: host, onAuth: door, onEffect: host, onMatchEnd: host })) {
      for (const kind of ["rejection", "timer", "microtask", "emitter"]) await says(node, `${from} ${kind}`)
    }
    assert.match(host.stderr, /uncaught error in the server file.*onEffect rejection at .*server\.mjs:4/)
    await says(door, "cannot refresh [token]")
    assert.notInclude(door.stderr, "sesame")
    if (command === "serve") {
      await connect({ ...options, token: "hang" }).catch(() => {})
      await says(door, "abort listener")
    }
    const headers = { "hostless-key": new URL(door.page).hash.replace("#key=", "") }
    const metrics = await (await fetch(`${door.url}/metrics`, { headers })).text()
    assert.match(metrics, /^hostless_hook_errors_total\{(?=.*hook="onAuth")(?=.*kind="uncaught").*\} [1-9]/m)

    for (const node of new Set([door, host])) {
      node.signal("SIGUSR2")
      assert.equal((await node.end(60_000)).code, 1)
      assert.include(node.stderr, "Node stopped: the program failed: not a hook")
    }
  }
)

test("another error still ends the process while the server file loads", async () => {
  const loading = `process.kill(process.pid, "SIGUSR2")\nawait new Promise((resolve) => setTimeout(resolve, 600_000))`
  const [project, ip] = [projectWith({ "game.mjs": game, "server.mjs": loading }), new Lan().nextAddress()]
  const args = ["serve", "--game", join(project, "game.mjs"), "--server", join(project, "server.mjs"), "--ip", ip]
  const node = new RealNode(ip, ip, args, preloaded("process.on('SIGUSR2', () => Promise.reject('not a hook'))"))
  assert.equal((await node.end(60_000)).code, 1)
  assert.include(node.stderr, "not a hook")
})

test("an embedding program alone handles its uncaught errors", () => {
  const program = `import { Effect } from "effect"
import { ServerFile } from "hostless/layers"
import { EffectHandler } from "hostless/services"
process.on("unhandledRejection", (thrown) =>
  console.log(thrown, process.listenerCount("unhandledRejection"), process.listenerCount("uncaughtException")))
Effect.flatMap(EffectHandler, ({ onEffect }) => onEffect(1, { key: "k", room: "a", attempt: 1 })).pipe(
  Effect.zipRight(Effect.sleep(10)),
  Effect.provide(ServerFile.layer({ onEffect: () => void Promise.reject("mine") })),
  Effect.runPromise
)`
  const { status, stdout } = spawnSync(process.execPath, [join(projectWith({ "main.mjs": program }), "main.mjs")])
  assert.deepEqual([status, String(stdout)], [0, "mine 1 0\n"])
})
