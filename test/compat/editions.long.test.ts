/** 0.4.0 knows only the first edition of the view encoding. */
import { deepStrictEqual } from "node:assert"
import { rmSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { assert, beforeEach, test } from "vitest"
import { rollOf, world } from "../core/codec/worlds.ts"
import { complete } from "../journeys/process/commands.ts"
import { projectWith } from "../journeys/process/gameFile.ts"
import { Lan, node, RealNode } from "../journeys/process/nodes.ts"
import { previousCommand, whyNoPrevious } from "./previous.ts"
import { commandOf, head, up } from "./releases.ts"

const files = {
  "game.mjs": `import { Schema } from "effect"
    import { define } from "hostless/games"
    const State = Schema.Struct({ step: Schema.Int, things: Schema.Array(Schema.Struct({ id: Schema.Int })), untyped: Schema.Unknown })
    export const stateAt = (step) => {
      const things = Array.from({ length: 50 }, (_, at) => ({ id: at * 99 })).filter((_, at) => at !== step * 7 % 50)
      return { step, things, untyped: things }
    }
    const same = (state) => state
    export default define({
      name: "edits", version: 1, tickRate: 20, ordering: "tick", seats: { min: 1, max: 8 }, Input: Schema.Null,
      State, View: State, PrivateView: State, join: same, leave: same, view: same, privateView: same,
      initial: () => stateAt(0), step: ({ step }) => stateAt(step + 1),
      outcome: () => ({ standings: [], winner: null, over: false })
    })`,
  "client.mjs": `import { Schema } from "effect"
    import { connect } from "hostless/client"
    import assert from "node:assert/strict"
    import { setTimeout } from "node:timers/promises"
    import Socket from "ws"
    import game, { stateAt } from "./game.mjs"
    for (const [View, format] of [[game.View, Number(process.argv[3])], [Schema.Unknown, 0]]) {
      let [formats, resyncs] = [[], 0]
      class WebSocket extends Socket {
        constructor(...given) { super(...given).on("message", (data) => formats.push(new Uint8Array(data)[0])) }
        send(data) { resyncs += Buffer.from(data).includes("resync"); super.send(data) }
      }
      const room = await connect({ game: { ...game, View }, url: process.argv[2], WebSocket, timeoutMs: 90_000 })
      for ([formats, resyncs] = [[], 0]; formats.length < 30; await setTimeout(20)) {
        for (const view of [room.view, room.privateView]) assert.deepEqual(view, stateAt(view.step))
      }
      // Format 10 is a piece of a message, which flow control may wrap any view in.
      assert.deepEqual({ format: Math.max(...formats.filter((one) => one !== 10)), resyncs }, { format, resyncs: 0 })
      room.close()
    }`
}

const projectOf = (root: string): string => {
  const project = projectWith(files, "ws")
  for (const [name, path] of Object.entries({ hostless: root, effect: join(root, "node_modules", "effect") })) {
    rmSync(join(project, "node_modules", name))
    symlinkSync(path, join(project, "node_modules", name))
  }
  return project
}

const oldRoot = async (): Promise<string> => join((await previousCommand("0.4.0"))[1]!, "..", "..")

beforeEach(({ skip }) => {
  const reason = whyNoPrevious("0.4.0")
  if (reason !== null) skip(reason)
})

test("the public codec writes the same bytes as that of 0.4.0", async () => {
  const cores = [
    await import("../../src/core/index.ts"),
    await import(join(await oldRoot(), "dist", "core", "index.js"))
  ]
  const codecs = cores.map(({ Codec }) => Codec.compile(world.Entry))
  assert.equal(codecs[0].hash, codecs[1].hash)
  const roll = rollOf(1)
  for (let step = 0, base: unknown; step < 100; step++) {
    const value = base === undefined ? world.make(roll) : world.change(base, roll)
    const [ours, theirs] = cores.map(({ BitWriter }, at) => {
      const out = new BitWriter()
      codecs[at].write(out, value, base)
      return out.taken()
    })
    deepStrictEqual(ours, theirs)
    base = value
  }
})

test("clients and servers of both releases use the latest edition that they share", async () => {
  const [lan, previous] = [new Lan(), await oldRoot()]
  for (const server of [head, previous]) {
    const address = lan.nextAddress()
    const args = ["serve", "--game", join(projectOf(server), "game.mjs"), "--http-port", "0", "--ip", address]
    const running = await up(new RealNode(address, address, args, {}, commandOf(server)))
    await complete(projectOf(head), node, "client.mjs", running.page, server === head ? "9" : "7")
    if (server === head) await complete(projectOf(previous), node, "client.mjs", running.page, "7")
    await running.kill()
  }
})
