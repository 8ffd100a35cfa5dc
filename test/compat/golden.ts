/** Golden data: how a release produces each kind of stored match, and how any version opens it again. */
import { unzipSync, zipSync } from "fflate"
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import type { Status } from "../../src/protocol/Status.ts"
import { succeed } from "../journeys/process/commands.ts"
import { keyHeaderOf, Lan, node, Run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { postgres, session } from "../journeys/process/postgres.ts"
import { filesIn, install } from "./project.ts"
import { commandOf, frozen, frozenIn, frozenJson, printed, whileRunning } from "./releases.ts"

export interface Scenario {
  readonly game: "gather" | "raftian"
  readonly args?: ReadonlyArray<string>
  /** Set for a runner, whose id is derived from its address. It must therefore be the same in every run. */
  readonly runnerAt?: string
  readonly isPostgres?: boolean
  /** The recording continues until the Raft log has this many entries. Nodes take a snapshot after 1,024. */
  readonly entries?: number
}

export const scenarios: Readonly<Record<string, Scenario>> = {
  "committed-log": { game: "raftian", entries: 1_100 },
  "journal-bully": { game: "gather" },
  "journal-raft": { game: "gather", args: ["--election", "raft"] },
  "runner-raft": { game: "gather", runnerAt: "127.3.9.1" },
  "runner-committed": { game: "raftian", runnerAt: "127.3.9.2" },
  "runner-postgres": { game: "gather", runnerAt: "127.3.9.3", isPostgres: true }
}

export const linkPort = "23939"

/** A project that contains `programs/`, with the checkout at `root` installed. */
export const programsFor = (root: string): string => {
  const project = install(root, temporaryDirectory())
  cpSync(new URL("programs", import.meta.url), project, { recursive: true })
  return project
}

/** The processes of a scenario. */
export interface Running {
  readonly run: Run
  readonly url: string
  /** Returns the first status that satisfies the predicate. It is not validated, because old releases lack fields. */
  readonly until: (what: string, holds: (status: Status) => boolean) => Promise<Status>
  /** Kills the processes, as a power cut would. */
  readonly kill: () => Promise<void>
}

/** Starts a scenario with the checkout at `root`. `storage` is a data directory or the URL of a database. */
export const start = async (root: string, scenario: Scenario, storage: string, bots: number): Promise<Running> => {
  const { args = [], game, isPostgres, runnerAt } = scenario
  const lan = new Lan()
  const address = runnerAt ?? lan.nextAddress()
  const project = programsFor(root)
  const env = { GOLDEN_GAME: game, ...isPostgres && { GAME_STORAGE: storage } }
  const play = (role: string, ...rest: ReadonlyArray<string>): Run =>
    new Run([role, address, `${bots}`, ...rest], env, [node, join(project, "play.js")])
  const command = (...first: ReadonlyArray<string>): Run => {
    const place = ["--ip", address, "--http-port", "0", "--cluster", "golden", "--name", "golden"]
    return new Run(
      [...first, ...place, isPostgres ? "--storage" : "--data-dir", storage, ...args],
      env,
      commandOf(root)
    )
  }
  const file = join(project, "game.js")
  const port = `${lan.discoveryPort}`
  // The command line of the first release cannot load a game from a file.
  const runs = runnerAt !== undefined
    ? [
      isPostgres ? command("runner", "--game", file, "--link-port", linkPort) : play("runner", storage, linkPort),
      play("gateway", `${address}:${linkPort}`)
    ]
    : game === "raftian"
    ? [play("node", storage, port)]
    : [command("play", file, "--headless", "--bots", `${bots}`, "--discovery-port", port)]
  const run = runs[0]!
  const [url] = await printed(run, /http:\/\/[\d.]+:\d+(?=\D)/)
  const headers = keyHeaderOf(await run.ownerLink())
  return {
    run,
    url,
    until: (what, holds) =>
      whileRunning(run, what, async () => {
        const status = await fetch(`${url}/api/status`, { headers }).then((response) =>
          response.json() as Promise<Status>
        )
          .catch(() => null)
        return status !== null && holds(status) ? status : null
      }),
    kill: async () => void await Promise.all(runs.map((one) => one.kill()))
  }
}

/** What a release has found, without the hashes of inputs, which the status of a game with secrets no longer shows. */
export const foundBy = <A>(...path: Parameters<typeof frozenJson>): A =>
  JSON.parse(JSON.stringify(frozenJson(...path), (key, value) => key === "inputHash" ? undefined : value))

/** What must survive a restart. */
export const essentials = ({ election, peerId, players, rooms }: Status) => ({
  peerId,
  group: election.group,
  rooms: rooms.map(({ room }) => room),
  players: players.map(({ gamesWon, lastInput, name, room, score, seat }) => (
    { room, seat, name, score, gamesWon, lastInput }
  ))
})

/** Opens stored data without bots and returns what it contains, once the node hosts it. */
export const open = async (root: string, scenario: Scenario, storage: string) => {
  const running = await start(root, scenario, storage, 0)
  const status = await running.until(
    "a hosted room whose players are away",
    ({ players, role }) => role === "host" && players.length > 0 && players.every(({ away }) => away)
  )
  await running.kill()
  return essentials(status)
}

const zip = (directory: string): Uint8Array =>
  zipSync(
    Object.fromEntries(filesIn(directory).map((path) => [path, readFileSync(join(directory, path))])),
    { level: 9 }
  )

/** Unpacks an archive into a temporary directory. */
const unzip = (file: string): string => {
  const directory = temporaryDirectory()
  for (const [path, bytes] of Object.entries(unzipSync(readFileSync(file)))) {
    mkdirSync(dirname(join(directory, path)), { recursive: true, mode: 0o700 })
    writeFileSync(join(directory, path), bytes, { mode: 0o600 })
  }
  return directory
}

/** Writes a data directory to `PATH.zip`, or a database to `PATH.sql`, and returns that file. */
export const archive = (storage: string, path: string): string => {
  mkdirSync(dirname(path), { recursive: true })
  const isDatabase = storage.startsWith("postgres:")
  const file = `${path}.${isDatabase ? "sql" : "zip"}`
  // Lines that start with a backslash are psql commands, not SQL.
  const dump = () => succeed(".", "pg_dump", ["--inserts", "--no-owner", storage]).replace(/^\\.*\n/gm, "")
  writeFileSync(file, isDatabase ? dump() : zip(storage))
  return file
}

/** Returns a new data directory, or the URL of a new database, with the contents of an archive. */
export const restore = async (file: string): Promise<string> => {
  if (file.endsWith(".zip")) return unzip(file)
  const { url } = await postgres()
  const query = await session(url)
  await query(readFileSync(file, "utf8"))
  // The database has its own clock, by which the frozen rooms would expire.
  await query("UPDATE public.hostless_journal SET written = greatest(written, now())")
  // It stands for a database that is upgraded in place. In a restored one, overdue deadlines wait for the players.
  await query("UPDATE public.hostless_registry SET version = version")
  return url
}

/** The archives in a folder of a release. */
export const storesIn = (release: string, folder: string): ReadonlyArray<{ title: string; file: string }> =>
  frozenIn(release, folder).filter((name) => /\.(?:zip|sql)$/.test(name))
    .map((name) => ({ title: name.replace(/\.\w+$/, ""), file: frozen(release, folder, name) }))
