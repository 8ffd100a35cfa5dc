/** The documented limits on sizes, through the sockets of a real server: at 95 %, and just above 100 %. */
import { Schema } from "effect"
import { createHash, randomUUID } from "node:crypto"
import { join } from "node:path"
import { describe, expect, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../dist/browser/client/index.js"
import { connectRooms } from "../../../dist/server/index.js"
import { withOwnState } from "../../../src/core/room/context/OwnState.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import { bodyReader } from "../../../src/protocol/Reading.ts"
import { rarely } from "../../setup/slow.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, Lan, temporaryDirectory } from "./nodes.ts"
import { withoutMajority } from "./peers.ts"

const limits = {
  action: 1_024,
  raisedAction: 15_360,
  command: 16 * 1024,
  state: 4 * 2 ** 20 - 64 * 1024,
  view: 8 * 2 ** 20,
  importedRoom: 4 * 2 ** 20 - 1024,
  request: 16 * 2 ** 20
}
const most = (limit: number): number => Math.floor(0.95 * limit)

/** A string that takes this many bytes as MessagePack with its format byte, from 260 to 65,539. */
const textOf = (bytes: number): string => "x".repeat(bytes - 4)

/** The argument with which a move takes this many bytes, of which its name and its keys take 15. */
const argOf = (bytes: number): string => textOf(bytes - 15)

/** A number fills the state with that many characters. The view shows them all. A negative one fills only the view. */
const rules = (actionBytesMax: number | undefined): string => `import { game, move, Schema } from "hostless/games"
  const Value = Schema.Union(Schema.String, Schema.Int)
  const apply = (state, value) => void (state.text = typeof value === "string" || value < 0 ? String(value) : "x".repeat(value))
  export default game({
    name: "sizes", tickRate: 10, players: { max: 4 }, actionBytesMax: ${actionBytesMax},
    State: Schema.Struct({ text: Schema.String }), Command: Value,
    setup: () => ({ text: "" }), moves: { play: move(Value, apply) }, onCommand: apply,
    view: (s) => s.text[0] === "-" ? { text: "y".repeat(-s.text) } : s
  })`

const token = "the-backend-s-own-token"

const stories = (storage: ReadonlyArray<string>) => (): void => {
  const start = async (actionBytesMax?: number) => {
    const file = join(projectWith({ "game.js": rules(actionBytesMax) }), "game.js")
    const command = ["serve", "--game", file, "--data-dir", temporaryDirectory(), ...storage]
    const server = await new Lan().start({ command, env: { GAME_BACKEND_TOKEN: token } })
    await eventually("readiness", async () => (await fetch(`${server.url}/ready`)).ok || null)
    const rooms = connectRooms({ url: server.url, token })
    const { id } = await rooms.create({ seats: [], open: true })
    const enter = async (room: string) => {
      // This client allows itself more than the server does, so that the server decides.
      const game = { ...(await import(file)).default, actionBytesMax: limits.raisedAction }
      const player = await connect({ game, url: server.page, room, name: "Ada", WebSocket })
      onTestFinished(() => player.close())
      const sees = (length: number) =>
        eventually(
          `a view of ${length} characters`,
          async () => Object(player.state.view).text?.length === length || null
        )
      return { player, sees }
    }
    const lengthIn = async (room: string): Promise<number> => Object((await rooms.read(room)).state).text.length
    return { enter, id, lengthIn, rooms, server }
  }

  test.each([limits.action, limits.raisedAction])("takes moves of up to %i bytes", async (limit) => {
    const { enter, id, lengthIn } = await start(limit === limits.action ? undefined : limit)
    const { player, sees } = await enter(id)
    for (const bytes of [most(limit), limit]) {
      await player.moves.play(argOf(bytes))
      await sees(argOf(bytes).length)
    }
    await expect(player.moves.play(argOf(limit + 1))).rejects.toThrow(String(limit))
    expect(await lengthIn(id)).toBe(argOf(limit).length)
    await player.moves.play("on")
    await sees(2)
  })

  test("sends a view up to its limit, and reports a larger one with its size", async () => {
    const { enter, id, server } = await start()
    const { player, sees } = await enter(id)
    await player.moves.play(-most(limits.view))
    await sees(most(limits.view))
    await (await enter(id)).sees(most(limits.view))
    await player.moves.play("small")
    await player.moves.play(-limits.view - 1)
    expect([player.connection.fault?.kind, player.view]).toEqual(["view", { text: "small" }])
    await eventually("the report", async () => /view takes 838[89]\d{3} bytes/.test(server.stderr) || null)
    await player.moves.play("on")
    await sees(2)
    expect(player.connection.fault).toBeUndefined()
  })

  test("takes commands, states and imports up to their limits, and stays usable after larger ones", async () => {
    const { enter, id, lengthIn, rooms } = await start()
    const { player, sees } = await enter(id)

    await rooms.send(id, textOf(most(limits.command)), { key: "fits" })
    await sees(textOf(most(limits.command)).length)
    await expect(rooms.send(id, textOf(limits.command + 1), { key: "over" }))
      .rejects.toMatchObject({ reason: "invalid", message: expect.stringContaining(String(limits.command)) })

    await player.moves.play(most(limits.state))
    await sees(most(limits.state))
    await (await enter(id)).sees(most(limits.state))
    await expect(player.moves.play(limits.state + 1)).rejects.toThrow()
    await expect(rooms.send(id, limits.state + 1, { key: "grow" })).rejects.toThrow(/limit/)
    expect(await lengthIn(id)).toBe(most(limits.state))
    await player.moves.play("on")
    await sees(2)

    const exported = JSON.parse(await rooms.export(id))
    const room = Object(bodyReader(Schema.Unknown)(Buffer.from(exported.snapshot, "base64")))
    const snapshotWith = (length: number) =>
      Buffer.from(encodeBody({ ...room, game: withOwnState(room.game, { text: "x".repeat(length) }) }, "msgpack"))
    const overhead = snapshotWith(100_000).length - 100_000
    const fileOf = (bytes: number): string => {
      const snapshot = snapshotWith(bytes - overhead)
      const sha256 = createHash("sha256").update(snapshot).digest("hex")
      return JSON.stringify({ ...exported, sha256, snapshot: snapshot.toString("base64") })
    }
    const fits = most(limits.importedRoom)
    const copy = await rooms.import(fileOf(fits), { id: randomUUID() })
    expect(await lengthIn(copy.id)).toBe(fits - overhead)
    const refused = randomUUID()
    await expect(rooms.import(fileOf(limits.importedRoom + 1), { id: refused }))
      .rejects.toMatchObject({ reason: "invalid", message: expect.stringMatching(/limit/) })

    const padded = (bytes: number): string => JSON.stringify(exported).padEnd(bytes)
    expect(await lengthIn((await rooms.import(padded(most(limits.request)), { id: randomUUID() })).id)).toBe(2)
    await expect(rooms.import(padded(limits.request + 1), { id: refused }))
      .rejects.toMatchObject({ reason: "invalid", message: expect.stringContaining("16 MiB") })
    await expect(rooms.read(refused)).rejects.toMatchObject({ reason: "not-found" })
    await player.moves.play("still")
    await sees(5)
  })
}

describe("a server with a storage", stories([]))
rarely(() => describe("a peer that hosts all rooms", stories(withoutMajority)))
