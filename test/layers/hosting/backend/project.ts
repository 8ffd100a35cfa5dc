/** A developer's project with a game of short matches and a server file, run by real servers or runners. */
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { WebSocket } from "ws"
import { connect, type ConnectOptions } from "../../../../src/browser/client/index.ts"
import type { Status } from "../../../../src/protocol/Status.ts"
import { projectWith } from "../../../journeys/process/gameFile.ts"
import { eventually, Lan, RealNode, temporaryDirectory } from "../../../journeys/process/nodes.ts"
import { listed } from "../../../journeys/process/peers.ts"
import { postgres } from "../../../journeys/process/postgres.ts"

const game = `import { game, move, Schema } from "hostless/games"
export default game({
  name: "duel", tickRate: 5, players: { min: 2, max: 2 },
  State: Schema.Struct({ bids: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
  setup: () => ({ bids: {} }),
  moves: {
    bid: move(Schema.Int, ({ bids }, bid, ctx) => {
      bids[ctx.seat] = bid
      if (Object.keys(bids).length === 2) ctx.end()
    })
  },
  scores: ({ bids }) => bids
})`

/** With FAILING, two calls in ten fail. One fails after the write, so that only the key prevents a second row. */
const server = `import { defineServer, refuse } from "hostless/server"
import pg from "pg"
const pool = process.env.RESULTS && new pg.Pool({ connectionString: process.env.RESULTS, max: 4 }).on("error", () => {})
let calls = 0
export default defineServer({
  onAuth: ({ token }) => {
    if (token?.startsWith("throw-")) throw new Error("cannot verify " + token)
    return token?.startsWith("secret-") ? { id: token.split("-")[1] } : refuse("Sign in first.")
  },
  onMatchEnd: async (result, { key, room }) => {
    const turn = process.env.FAILING === "true" ? ++calls % 10 : null
    await pool.query("INSERT INTO calls VALUES ($1)", [key])
    if (turn === 4) throw new Error("failed before the write")
    await pool.query("INSERT INTO results VALUES ($1, $2, $3) ON CONFLICT DO NOTHING", [key, room, result])
    if (turn === 2) throw new Error("failed after the write")
  }
})`

export const tokenOf = (id: string) => `secret-${id}-c2lnbmF0dXJlIG9mIHRoZSB0b2tlbg`

export const statusOf = (node: RealNode) =>
  fetch(`${node.url}/api/status`, {
    headers: { "hostless-key": new URL(node.page).hash.replace("#key=", "") },
    signal: AbortSignal.timeout(2_000)
  }).then((response) => response.json(), () => null)

export const deploy = async (shape: "peers" | "runners", env: Record<string, string> = {}) => {
  const [project, lan] = [projectWith({ "game.mjs": game, "server.mjs": server }, "pg"), new Lan()]
  const files = ["--game", join(project, "game.mjs"), "--server", join(project, "server.mjs")]
  const addresses = [1, 2, 3].map(() => lan.nextAddress())
  const database = shape === "runners" ? await postgres() : null
  const data = database?.directory ?? temporaryDirectory()
  const start = (address: string, ...args: ReadonlyArray<string>) => {
    const common = ["--ip", address, "--http-port", "0", "--cluster", lan.cluster, "--log-level", "debug"]
    return new RealNode(address, address, [...args, ...files, ...common], env).up()
  }
  const startHost = (address: string) =>
    database === null
      ? start(
        address,
        "serve",
        ...listed(addresses),
        "--data-dir",
        join(data, address),
        "--discovery-port",
        `${lan.discoveryPort}`
      )
      : start(address, "runner", "--storage", database.url)
  const hosts = await Promise.all(addresses.map(startHost))
  const peers = addresses.flatMap((address) => ["--peer", address])
  const doors = shape === "peers"
    ? hosts
    : await Promise.all([1, 2].map(() => start(lan.nextAddress(), "gateway", "--storage", database!.url, ...peers)))
  const ready = () =>
    eventually("a whole cluster", async () => {
      const all = await Promise.all([...new Set([...hosts, ...doors])].map(statusOf))
      const isReady = (one: Status | null) =>
        one?.sharding
          ? one.sharding.isReady && one.sharding.runners.length === 3
          : one?.host && one.election.voters.length === 3
      return all.every(isReady) ? all.slice(0, 3) : null
    }, { timeoutMs: 60_000 })
  await ready()
  const rules = (await import(pathToFileURL(files[1]!).href)).default
  return {
    data,
    hosts,
    doors,
    ready,
    restart: async (at: number) => void (hosts[at] = await startHost(addresses[at]!)),
    join: (id: string, door: number, options: Partial<ConnectOptions> = {}) =>
      connect({
        game: rules,
        url: () => doors.map((_, at) => doors[(door + at) % doors.length]!.page),
        token: tokenOf(id),
        WebSocket: WebSocket as never,
        timeoutMs: 60_000,
        ...options
      })
  }
}
