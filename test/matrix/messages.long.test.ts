/** What the commands and the library say when a feature cannot work. */
import { Effect, Layer } from "effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import { Gather } from "../../src/entries/games.ts"
import { LanNode, ServerFile } from "../../src/entries/layers.ts"
import * as Invitation from "../../src/protocol/Invitation.ts"
import { projectWith } from "../journeys/process/gameFile.ts"
import { eventually, Lan, Run, run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { fleet } from "../layers/server/fleet.ts"
import { promise, World } from "../layers/tab/evenings/World.ts"
import { reasonOf, signIn } from "./cells.ts"
import { gameWith } from "./game.ts"
import { ofCommands, sourceWith } from "./messages.ts"
import { assertQuoted } from "./page.ts"
import { story } from "./ways.ts"

it.each(Object.entries(ofCommands))("%s", async (cell, message) => assertQuoted(cell, await message()))

it("build says that the Vite plugin's server file does not run between tabs", async () => {
  const project = projectWith({
    "package.json": `{ "type": "module" }`,
    "game.js": sourceWith(""),
    "server.js": "export default { onAuth() {} }",
    "index.html": "<p>Hello</p>",
    "vite.config.js": `import { hostless } from "hostless/vite"
      export default {
        plugins: [hostless({ game: "./game.js", server: "./server.js" })],
        // With chunks of its own, the app is built without the node, which is much faster.
        build: { rollupOptions: { output: { manualChunks: () => null } } }
      }`
  }, "vite")
  const { code, stderr } = await run(["build", join(project, "game.js"), "--out", temporaryDirectory()])
  assert.equal(code, 0, stderr)
  assert.include(stderr, "server file does not run between tabs")
})

it("a recorder joins nodes that have accounts and effects, with their server file", async () => {
  const project = projectWith({
    "game.mjs": sourceWith("Effect: Schema.Null"),
    "server.mjs": "export default { onAuth: () => ({ id: 'a' }), onEffect() {} }"
  })
  const [lan, game, out] = [new Lan(), join(project, "game.mjs"), join(project, "match.hostless-replay")]
  const server = ["--server", join(project, "server.mjs")]
  const where = ["--ip", lan.nextAddress(), "--cluster", lan.cluster, "--discovery-port", `${lan.discoveryPort}`]
  const record = ["replay", "record", "--game", game, "--seconds", "1", "--out", out, ...where]
  assert.include((await run(record)).stderr, "Add --server")
  const recorder = new Run([...record, ...server])
  await eventually("its advice", async () => recorder.stderr.includes("This command records only peers") || null)
  await lan.start({ command: ["play", game, "--headless"], args: server })
  assert.equal((await recorder.end(60_000)).code, 0, recorder.stderr)
  assert.isNotEmpty(readFileSync(out))
  assert.equal((await run(["replay", "verify", out, "--game", game])).code, 0)
})

it.each([signIn, { onMatchEnd: () => {} }])("a library node with %o does not link to tabs", async (hooks) => {
  const lan = new Lan()
  const address = lan.nextAddress()
  const node = LanNode.headlessLayer({
    game: Gather,
    address,
    discoveryPort: lan.discoveryPort,
    invitation: Invitation.create(),
    webrtc: { relays: [`ws://${address}:1`], iceServers: [] }
  })
  const error = await Effect.runPromise(
    Effect.flip(Effect.scoped(Layer.build(Layer.provide(node, ServerFile.layer(hooks)))))
  )
  assert.include(error.detail, "cannot link to browser tabs")
})

it.each([["LAN", []], ["LAN", ["committed"]], ["runners", []]] as const)(
  "a library node without a handler says that effects wait (%s %s)",
  (way, base) =>
    story(way, gameWith([...base, "effects"]), null, async (_running, _world, logs) => {
      assert.isTrue(logs.some((line) => line.includes("no server file that handles effects")))
    })
)

it("a runner with onAuth names each gateway that lacks it, once", () => {
  const logs: Array<string> = []
  const world = new World(1, (line) => logs.push(line))
  const withAccounts = Effect.provide(ServerFile.layer(signIn))
  return world.run(async () => {
    const { gateway, runner } = await promise(world, fleet())
    await promise(world, withAccounts(runner()))
    await promise(world, withAccounts(gateway()))
    const { peerId } = await promise(world, gateway())
    await world.sleep(6_000)
    const warnings = logs.filter((line) => line.includes("admits everybody"))
    assert.deepEqual(warnings.map((line) => line.includes(peerId)), [true])
  })
})

it("host() refuses a game with effects", () =>
  story("tabs", gameWith([]), null, async ({ join }) => {
    assert.equal(await reasonOf(join("Ada", { game: gameWith(["effects"]), link: null })), "invalid")
  }))
