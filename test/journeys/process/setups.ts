/** The server setups of `docs/servers.md` with their default settings, and a game that lists its moves. */
import { spawnSync } from "node:child_process"
import { chmodSync, existsSync, readFileSync, rmSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { connect, type Room } from "../../../src/browser/client/index.ts"
import { connectRooms } from "../../../src/server/index.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { smallDisk } from "./broken.ts"
import { projectWith } from "./gameFile.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, Run, temporaryDirectory } from "./nodes.ts"
import { listed } from "./peers.ts"
import { postgres, session } from "./postgres.ts"

const key = "a".repeat(32)
const token = "a-backend-token-of-sufficient-length"
export const withToken = { GAME_BACKEND_TOKEN: token }

/** Version 3 gives up the earlier matches. */
const gameOf = (version: number, lifetimeMs: number): string => `import { game, move, Schema } from "hostless/games"
export default game({
  name: "moves", version: ${version}, tickRate: 5, players: { max: 4 }, lifetime: { roomMs: ${lifetimeMs} },
  ${version === 2 ? "migrations: { 1: (old) => old }" : `startsAfreshAt: ${version}`},
  State: Schema.Array(Schema.String), Effect: Schema.String,
  setup: () => [],
  moves: { play: move(Schema.String, (moves, word, ctx) => (moves.push(word), ctx.emit(word))) }
})`

const files = {
  "server.mjs": `import { appendFileSync } from "node:fs"
export default {
  onAuth: ({ token }) => ({ id: token }),
  onEffect: (move) => appendFileSync(new URL("effects", import.meta.url), move.trim() + "\\n")
}`,
  "attach.mjs": `import { attach } from "hostless/attach"
import { createServer } from "node:http"
import hooks from "./server.mjs"
const [file, ip, storage] = process.argv.slice(2)
const server = createServer()
const { close } = await attach(server, { game: (await import(file)).default, path: "/game", ip, storage, hooks })
server.listen(8080, ip)
process.once("SIGTERM", () => close().then(() => process.exit()))`
}

export const setupNames = ["one server", "PostgreSQL", "attach", "three servers", "runners and gateways"] as const
export type SetupName = typeof setupNames[number]

export const usesDatabase = (name: SetupName): boolean => name !== "one server" && name !== "three servers"

interface Options {
  /** Puts the rooms on disks that can be filled. It needs the right to mount. */
  readonly hasSmallDisks?: boolean
  readonly lifetimeMs?: number
  /** Takes the place of the game's version 1. */
  readonly source?: string
  readonly env?: Record<string, string>
  readonly args?: ReadonlyArray<string>
}

export type Setup = Awaited<ReturnType<typeof setup>>

export const setup = async (
  name: SetupName,
  { args = [], env = {}, hasSmallDisks, lifetimeMs = 86_400_000, source }: Options = {}
) => {
  const games = Object.fromEntries([1, 2, 3].map((version) => [`${version}.mjs`, gameOf(version, lifetimeMs)]))
  const project = projectWith({ ...files, ...games, ...source && { "1.mjs": source } }, "pg")
  const lan = new Lan()
  const count = { "one server": 1, "PostgreSQL": 1, "attach": 1, "three servers": 3, "runners and gateways": 3 }[name]
  const addresses = Array.from({ length: count }, () => lan.nextAddress())
  const disks = (usesDatabase(name) ? [0] : addresses).map(() => hasSmallDisks ? smallDisk("8m") : temporaryDirectory())
  const database = usesDatabase(name) ? await postgres() : null
  if (database !== null && hasSmallDisks) {
    chmodSync(disks[0]!, 0o700)
    spawnSync("chown", ["postgres", disks[0]!])
    const sql = await session(database.url)
    await sql(`CREATE TABLESPACE small LOCATION '${disks[0]}'`)
    await sql("ALTER DATABASE postgres SET default_tablespace = small")
  }
  const allUrls = addresses.map((ip) => `http://${ip}:8080/${name === "attach" ? "game/" : ""}`)
  const urls = name === "runners and gateways" ? allUrls.slice(2) : allUrls
  let running: ReadonlyArray<Run> = []

  const launch = (file: string, at: number, ip = addresses[at]!): Run => {
    const all = { ...relaxed(), ...withToken, GAME_KEY: key, ...env }
    if (name === "attach") {
      return new Run([file, ip, database!.url], all, [process.execPath, join(project, "attach.mjs")])
    }
    const dataDir = () => ["--data-dir", join(disks[at]!, "data")]
    const own = name === "one server"
      ? ["serve", "--storage", "embedded", ...dataDir()]
      : name === "three servers"
      ? ["serve", "--discovery-port", `${lan.discoveryPort}`, ...dataDir(), ...listed(addresses)]
      : at === 2
      ? ["gateway", "--storage", database!.url, "--peer", addresses.slice(0, 2).join()]
      : [name === "PostgreSQL" ? "serve" : "runner", "--storage", database!.url]
    return new Run([
      ...own,
      ...args,
      "--game",
      file,
      "--server",
      join(project, "server.mjs"),
      "--ip",
      ip,
      "--http-port",
      "8080"
    ], all)
  }

  const answers = async (check: "ready" | "serving"): Promise<ReadonlyArray<boolean>> =>
    Promise.all(allUrls.map((url) => fetch(url + check).then(({ ok }) => ok, () => false)))

  return {
    database,
    disks,
    url: urls[0]!,
    answers,
    backend: connectRooms({ url: urls, token }),
    logs: (): string => running.map(({ stderr, stdout }) => stdout + stderr).join("\n"),
    start: async (version = 1): Promise<void> => {
      running = addresses.map((_, at) => launch(join(project, `${version}.mjs`), at))
      await eventually("ready servers", async () => (await answers("ready")).every(Boolean) || null, {
        timeoutMs: 150_000
      })
    },
    signal: (at: number, signal: NodeJS.Signals): void => running[at]!.signal(signal),
    /** Starts one more process like the first, at another address. */
    twin: (): Run => launch(join(project, "1.mjs"), 0, lan.nextAddress()),
    kill: () => Promise.all(running.map((one) => one.kill())),
    stop: (withinMs = 30_000) => {
      running.forEach((one) => one.signal("SIGTERM"))
      return Promise.all(running.map((one) => one.end(withinMs)))
    },
    fill: (): void => disks.forEach((at) => spawnSync("dd", ["if=/dev/zero", `of=${join(at, "filler")}`, "bs=4k"])),
    free: (): void => disks.forEach((at) => rmSync(join(at, "filler"))),
    /** The moves whose effects have been delivered. */
    effects: (): ReadonlyArray<string> =>
      existsSync(join(project, "effects")) ? readFileSync(join(project, "effects"), "utf8").trim().split("\n") : [],
    join: async (
      account: string,
      room: string,
      version = 1,
      storage = new WebStorage(),
      timeoutMs = 90_000,
      more: object = {}
    ): Promise<Room> => {
      const game = (await import(pathToFileURL(join(project, `${version}.mjs`)).href)).default
      const url = urls.map((one) => `${one}#key=${key}`)
      const client = await connect({ game, url, room, token: account, storage, timeoutMs, WebSocket, ...more } as never)
      onTestFinished(() => client.close())
      return client
    }
  }
}
