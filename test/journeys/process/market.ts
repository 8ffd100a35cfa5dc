/** Real servers of a game whose players trade through keyed updates, and whose matches leave wins and replays. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { connect, listReplays } from "../../../dist/browser/client/index.js"
import { connectRooms } from "../../../dist/server/index.js"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { projectWith } from "./gameFile.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, Run, run, temporaryDirectory } from "./nodes.ts"
import { postgres } from "./postgres.ts"

export const traders = 12
export const atFirst = { gold: 100, swords: 2 }

export const rulesWith = (more = ""): string => `import { game, move, Schema } from "hostless/games"
const Trade = Schema.Struct({ buyer: Schema.Int, seller: Schema.Int, price: Schema.Int })
export default game({
  name: "market", State: Schema.Struct({ asked: Schema.Int, done: Schema.Int }), setup: () => ({ asked: 0, done: 0 }),
  Effect: Trade, onAnswer: (state) => void state.done++,
  moves: {
    trade: move(Trade, (state, trade, ctx) => (state.asked++, ctx.emit(trade))),
    win: (_state, ctx) => ctx.end({ winner: ctx.seat })
  },
  Saved: Schema.Struct({ gold: Schema.Int, swords: Schema.Int, gems: Schema.Int, wins: Schema.Int }),
  savedDefaults: { ...${JSON.stringify(atFirst)}, gems: 0, wins: 0 },
  settle: (saved, result, seat) => { if (result.winners.includes(seat)) saved.wins++ },
  mergeSaved: (saved, guest) => { saved.gems += guest.gems; saved.wins += guest.wins },
  leaderboards: { wins: (saved) => saved.wins },
  replays: { keepMs: 86_400_000 },
  ${more}
})`

/** A trade is four keyed updates. If the seller has no sword, the buyer gets the gold back. */
const serverFileWith = (signIns: string): string => `import { defineServer, refuse } from "hostless/server"
export default defineServer({
  ${signIns},
  onEffect: async ({ buyer, seller, price }, { key, players }) => {
    const step = (name, who, change) =>
      players.update("p" + who, (saved) => change(saved), { key: key + name })
        .then(() => true, (error) => error.reason === "refused" ? false : Promise.reject(error))
    if (!await step("pay", buyer, (saved) => saved.gold < price ? refuse("Too poor.") : void (saved.gold -= price))) return
    const isSold = await step("sell", seller, (saved) =>
      saved.swords === 0 ? refuse("Sold out.") : void (saved.swords--, saved.gold += price))
    await step("end", buyer, (saved) => void (isSold ? saved.swords++ : saved.gold += price))
  },
  routes: {
    "POST /gems/:who/:key": (_request, { params: { who, key }, players }) =>
      players.update(who, (saved) => void saved.gems++, { key })
        .then(Response.json, ({ message }) => new Response(message, { status: 503 })),
    "GET /saved/:who": async (_request, { params, players }) => Response.json((await players.read(params.who))?.saved ?? null)
  }
})`

const onAuth = "onAuth: ({ token }) => token ? { id: token } : refuse(\"Sign in.\")"
const token = "the-backend-s-own-token"
const key = "0123456789abcdef".repeat(2)
const env = { GAME_BACKEND_TOKEN: token, GAME_KEY: key }

export const storages = ["SQLite", "PostgreSQL"] as const
export type Storage = typeof storages[number]
export type Market = Awaited<ReturnType<typeof market>>

export const market = async (storage: Storage) => {
  const project = projectWith({
    "game.mjs": rulesWith(),
    "both.mjs": serverFileWith(`guests: true, ${onAuth}`),
    "guests.mjs": serverFileWith("guests: true"),
    "neither.mjs": serverFileWith("guests: false")
  }, "pg")
  const database = storage === "PostgreSQL" ? await postgres() : null
  const dataDir = temporaryDirectory()
  const place = database === null ? ["--data-dir", dataDir] : ["--storage", database.url]
  const lan = new Lan()
  const addresses = [lan.nextAddress(), lan.nextAddress()]
  const urlOf = (at = 0): string => `http://${addresses[at]}:8080/`
  const servers: Array<Run> = []
  const game = (await import(pathToFileURL(join(project, "game.mjs")).href)).default
  const optionsOf = (account: string) => ({
    game,
    url: addresses.map((_, at) => urlOf(at)),
    key,
    token: account,
    WebSocket
  })
  let editions = 0

  interface Start {
    readonly at?: number
    readonly command?: "serve" | "gateway"
    readonly hooks?: "both" | "guests" | "neither"
    readonly rules?: string
    readonly args?: ReadonlyArray<string>
  }
  const fileOf = (rules: string): string => {
    const file = join(project, `game-${++editions}.mjs`)
    writeFileSync(file, rulesWith(rules))
    return file
  }
  const launch = ({ args = [], at = 0, command = "serve", hooks = "both", rules = "" }: Start): Run =>
    servers[at] = new Run([
      command,
      `--game=${fileOf(rules)}`,
      `--ip=${addresses[at]}`,
      "--http-port=8080",
      ...command === "gateway" ? ["--peer", addresses[0]!] : [],
      `--server=${join(project, `${hooks}.mjs`)}`,
      ...place,
      ...args
    ], { ...relaxed(), ...env })

  const route = (at: number, method: string, path: string): Promise<Response> =>
    fetch(`${urlOf(at)}api/game/${path}`, { method, signal: AbortSignal.timeout(20_000) })

  return {
    database,
    dataDir,
    place,
    servers,
    urlOf,
    fileOf,
    backend: connectRooms({ url: urlOf(), token }),
    /** A call of `hostless backup`. */
    call: async (name: string, request: object) => {
      const headers = { authorization: `Bearer ${token}` }
      return (await fetch(`${urlOf()}api/backend/${name}`, { method: "POST", headers, body: JSON.stringify(request) }))
        .json()
    },
    start: async (options: Start = {}): Promise<void> => {
      const server = launch(options)
      await eventually("a ready server", async () => {
        assert.isTrue(server.running, server.stderr)
        return await fetch(`${urlOf(options.at)}ready`).then(({ ok }) => ok, () => false) || null
      }, { timeoutMs: 150_000 })
    },
    refusal: async (options: Start): Promise<string> => {
      const server = launch(options)
      assert.equal((await server.end(60_000)).code, 1, server.stderr)
      return server.stderr.replace(/\s+/g, " ")
    },
    stop: async (at = 0): Promise<void> => {
      servers[at]!.signal("SIGTERM")
      await servers[at]!.end(60_000)
    },
    command: (...args: ReadonlyArray<string>) => run([...args, "--url", urlOf()], env),
    join: async (account: string, room: string) => {
      const client = await connect(
        { ...optionsOf(account), room, storage: new WebStorage(), timeoutMs: 90_000 } as never
      )
      onTestFinished(() => client.close())
      return client
    },
    replaysOf: (account: string) => listReplays({ ...optionsOf(account), storage: new WebStorage() } as never),
    buyGem: (account: string, purchase: string, at = 0) => route(at, "POST", `gems/${account}/${purchase}`),
    savedOf: async (account: string) => (await route(0, "GET", `saved/${account}`)).json()
  }
}
