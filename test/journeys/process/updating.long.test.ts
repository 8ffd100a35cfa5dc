/** A real server with a data directory is restarted with a newer version of its game. */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/index.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { root } from "./commands.ts"
import { eventually, Lan, type RealNode, temporaryDirectory, untilAll } from "./nodes.ts"
import { withoutMajority } from "./peers.ts"

/** Each player's score counts their moves. Version 2 renames the field, and counts in thousands. */
const rulesOf = (version: number, migration: string) => {
  const [field, step] = version === 1 ? ["counts", 1] : ["points", 1_000]
  return `
import { game, Schema } from "hostless/games"
const State = Schema.Struct({ ${field}: Schema.Record({ key: Schema.String, value: Schema.Int }) })
const thousands = (counts) => Object.fromEntries(Object.entries(counts).map(([seat, count]) => [seat, count * 1000]))
export default game({
  name: "counting", version: ${version},
  ${migration && `migrations: { 1: ({ counts }) => (${migration}) },`}
  State,
  setup: () => ({ ${field}: {} }),
  join: (state, { seat }) => void (state.${field}[seat] = 0),
  step: () => {},
  moves: { count: (state, { seat }) => void (state.${field}[seat] += ${step}) },
  scores: (state) => state.${field}
})`
}

const project = () => {
  const directory = temporaryDirectory()
  mkdirSync(join(directory, "node_modules"))
  symlinkSync(root, join(directory, "node_modules/hostless"), "junction")
  symlinkSync(join(root, "node_modules/effect"), join(directory, "node_modules/effect"), "junction")
  const write = (name: string, version: number, migration = ""): string => {
    writeFileSync(join(directory, name), rulesOf(version, migration))
    return join(directory, name)
  }
  return {
    v1: write("v1.mjs", 1),
    v2: write("v2.mjs", 2, "{ points: thousands(counts) }"),
    broken: write("broken.mjs", 2, "{ points: \"many\" }")
  }
}

/** Ada is away for most of each test. */
const env = { HOSTLESS_SEAT_KEPT_MS: "600000" }

const stop = (node: RealNode) => {
  node.signal("SIGTERM")
  return node.end()
}

const says = (node: RealNode, text: RegExp) => eventually(String(text), async () => text.exec(node.stderr))

const playerOf = ({ players }: Status) => players.find(({ name }) => name === "Ada")

/** Ada makes five moves and closes her page. `home` is her browser's storage. */
const play = async (file: string, nodes: ReadonlyArray<RealNode>, home: Map<string, string>) => {
  const game: AnyGame = (await import(file)).default
  const storage = { getItem: (key: string) => home.get(key) ?? null, setItem: home.set.bind(home) }
  const room = await connect({ game, name: "Ada", url: nodes.at(-1)!.page, storage, WebSocket: WebSocket as never })
  for (let move = 0; move < 5; move++) await room.moves.count()
  room.close()
  const [status] = await untilAll("Ada to be away", nodes, (status) => playerOf(status)?.away === true)
  return playerOf(status!)!
}

it("a server keeps its match through a crash, a bad migration, a good one and its undoing", async () => {
  const [lan, directory, home, { broken, v1, v2 }] = [new Lan(), temporaryDirectory(), new Map(), project()]
  const serve = async (game: string, ...more: ReadonlyArray<string>) => {
    const node = await lan.start({
      command: ["serve", "--game", game],
      args: [...withoutMajority, "--data-dir", directory, ...more],
      env
    })
    await untilAll(
      "a host",
      [node],
      ({ host, rooms, waitsFor }) => host !== null && rooms.length > 0 && waitsFor === null
    )
    return node
  }
  let node = await serve(v1)
  const ada = await play(v1, [node], home)
  await node.kill()

  node = await serve(broken)
  await says(node, /Room .+main.+ cannot be migrated from version 1 to 2 of counting.*points/)
  assert.isUndefined(playerOf(await node.status()))
  await stop(node)

  node = await serve(v2)
  const later = await play(v2, [node], home)
  assert.deepInclude(later, { seat: ada.seat, score: 10_000 })
  await stop(node)

  node = await serve(v1)
  await says(node, /closed and intact.*--undo-version 2/)
  assert.isUndefined(playerOf(await node.status()))
  await stop(node)

  assert.deepEqual(playerOf(await (await serve(v1, "--undo-version", "2")).status()), ada)
})
