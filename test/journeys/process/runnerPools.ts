/** A developer's project with two versions of a game, run by real runners and gateways on PostgreSQL. */
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/index.ts"
import { statusOf } from "../../layers/hosting/backend/project.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, Lan, RealNode } from "./nodes.ts"

/** Moves from this one on are also effects. */
export const emittedFrom = 100_000

/** A positive number is listed as a move. A negative one sets the timer. A room with the move 666 cannot be migrated. */
const game = (version: number, lifetime: boolean) => `import { game, move, Schema } from "hostless/games"
const field = "${version === 1 ? "moves" : "history"}"
export default game({
  name: "letters", version: ${version}, tickRate: 10, players: { max: 4 },
  State: Schema.Struct({ [field]: Schema.Record({ key: Schema.String, value: Schema.Array(Schema.Int) }), missed: Schema.Int }),
  Effect: Schema.Int,
  ${lifetime ? "lifetime: { roomMs: 90 * 86_400_000 }," : ""}
  setup: () => ({ [field]: {}, missed: 0 }),
  join: (state, { seat }) => void (state[field][seat] = []),
  step: () => {},
  moves: {
    play: move(Schema.Int, (state, number, ctx) => {
      if (number < 0) return ctx.after(-number, "turn")
      state[field][ctx.seat].push(number)
      if (number >= ${emittedFrom}) ctx.emit(number)
    })
  },
  timers: { turn: (state, ctx) => ctx.emit(++state.missed) },
  view: (state) => ({ moves: state[field], missed: state.missed }),
  ${
    version === 1 ? "" : `migrations: { 1: ({ moves, missed }) => {
    if (Object.values(moves).flat().includes(666)) throw new Error("an unlucky move")
    return { history: moves, missed }
  } }`
  }
})`

const server = `import { defineServer } from "hostless/server"
import { appendFileSync } from "node:fs"
export default defineServer({
  onAuth: ({ token }) => ({ id: token }),
  onEffect: (effect, { key, room }) => appendFileSync(new URL("effects", import.meta.url), \`\${room} \${effect} \${key}\\n\`)
})`

export const project = async (storage: string, lifetime: boolean) => {
  const root = projectWith({ "v1.mjs": game(1, lifetime), "v2.mjs": game(2, lifetime), "server.mjs": server })
  const lan = new Lan()
  const started: Array<RealNode> = []
  const fileOf = (version: number) => join(root, `v${version}.mjs`)
  const games = await Promise.all(
    [1, 2].map(async (version) => (await import(pathToFileURL(fileOf(version)).href)).default)
  )
  const start = (version: number, args: ReadonlyArray<string>, address = lan.nextAddress()) => {
    const files = ["--game", fileOf(version), "--server", join(root, "server.mjs")]
    const common = ["--ip", address, "--http-port", "0", "--cluster", lan.cluster]
    started.push(new RealNode(address, address, [...args, ...files, ...common], {}))
    return started.at(-1)!.up()
  }
  const runner = (version: number, address?: string) => start(version, ["runner", "--storage", storage], address)
  const ready = (nodes: ReadonlyArray<RealNode>) =>
    eventually(
      "ready processes",
      async () => (await Promise.all(nodes.map(statusOf))).every((one) => one?.sharding.isReady) || null,
      { timeoutMs: 90_000 }
    )
  const pool = async (version: number, size: number, addresses: ReadonlyArray<string> = []) => {
    const runners = await Promise.all(Array.from({ length: size }, (_, at) => runner(version, addresses[at])))
    const gateway = await start(version, [
      "gateway",
      "--storage",
      storage,
      ...runners.flatMap(({ address }) => ["--peer", address])
    ])
    await ready([...runners, gateway])
    const enter = (room: string, token: string) =>
      connect({
        game: games[version - 1],
        url: gateway.page,
        room,
        token,
        WebSocket: WebSocket as never,
        timeoutMs: 60_000
      })
    return { runners, gateway, enter }
  }
  /** Each attempt to deliver an effect, as `[room, effect, key]`. */
  const effects = () =>
    existsSync(join(root, "effects"))
      ? readFileSync(join(root, "effects"), "utf8").trim().split("\n").map((line) => line.split(" "))
      : []
  return { cluster: lan.cluster, games, runner, ready, pool, effects, started }
}
