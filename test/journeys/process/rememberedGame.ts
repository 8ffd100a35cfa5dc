/** Real servers of a game that remembers its players. */
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { connect, type ConnectOptions, type GameRoom } from "../../../dist/browser/client/index.js"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { projectWith } from "./gameFile.ts"
import { untilReady } from "./ledgerServers.ts"
import { relaxed } from "./machine.ts"
import { Lan, type RealNode, temporaryDirectory } from "./nodes.ts"
import { postgres } from "./postgres.ts"

export const rulesWith = (more = ""): string => `import { game, move, Schema } from "hostless/games"
export default game({
  name: "wins", players: { min: 2, max: 2 }, queue: { rated: true }, absenceMs: { lobby: 120_000 },
  State: Schema.Struct({ pokes: Schema.Int }), setup: () => ({ pokes: 0 }),
  moves: { win: (_state, ctx) => ctx.end({ winner: ctx.seat }), poke: (state) => void state.pokes++ },
  Saved: Schema.Struct({ wins: Schema.Int, games: Schema.Int }), savedDefaults: { wins: 0, games: 0 },
  settle: (saved, result, seat) => { saved.games++; if (result.winners.includes(seat)) saved.wins++ },
  leaderboards: { wins: (saved) => saved.wins },
  ${more}
})`

const serverFile = `import { defineServer, refuse } from "hostless/server"
export default defineServer({
  guests: true,
  routes: {
    "GET /me": async (_request, { account }) => Response.json(await account()),
    "GET /board": async (request, { players }) =>
      Response.json(await players.leaderboard("wins", Object.fromEntries(new URL(request.url).searchParams))),
    "PUT /spend/:key": async (request, { account, params, players }) => {
      const price = await request.json()
      const spend = (saved) => saved.wins < price ? refuse("Too few.") : saved.wins -= price
      return players.update((await account()).id, spend, params).then(Response.json, ({ reason }) => new Response(reason, { status: 409 }))
    },
    "GET /broken": () => { throw new Error("a private detail") }
  }
})`

export const withToken = { GAME_BACKEND_TOKEN: "the-backend-s-own-token" }
const key = "0123456789abcdef".repeat(2)
const httpPort = 18_080

export type Storage = "SQLite" | "PostgreSQL"

/** Each server keeps its address when it restarts. */
export const deployment = async (storage: Storage, count = 1, browsers = new Map<string, WebStorage>()) => {
  const lan = new Lan()
  const project = projectWith({ "game.mjs": rulesWith(), "server.mjs": serverFile }, "pg")
  const database = storage === "PostgreSQL" ? (await postgres()).url : null
  const dataDir = temporaryDirectory()
  const place = database === null ? ["--data-dir", dataDir] : ["--storage", database]
  const command = ["serve", join(project, "game.mjs"), "--server", join(project, "server.mjs"), ...place]
  const addresses = Array.from({ length: count }, () => lan.nextAddress())
  const env = { ...relaxed(), ...withToken, GAME_KEY: key }
  const servers: Array<RealNode> = []
  const start = async (at: number): Promise<void> => {
    servers[at] = await lan.start({
      command,
      address: addresses[at]!,
      httpPort: httpPort + lan.discoveryPort % 1_000 * 4 + at,
      env
    })
    await untilReady([servers[at]])
  }
  for (let at = 0; at < count; at++) await start(at)
  const game = (await import(join(project, "game.mjs"))).default
  const optionsOf = (name: string) => {
    if (!browsers.has(name)) browsers.set(name, new WebStorage())
    const url = servers.map((server) => `${server.url}/#key=${key}`)
    return { game, url, storage: browsers.get(name)!, timeoutMs: 60_000, WebSocket }
  }
  const enter = async (name: string, options: Partial<ConnectOptions>): Promise<GameRoom> => {
    const room = await connect({ ...optionsOf(name), name, ...options })
    onTestFinished(room.close)
    return room
  }
  return { browsers, cluster: lan.cluster, database, dataDir, enter, optionsOf, place, project, servers, start }
}
