/** Runs `programs/letters` or `programs/dice` on servers or runners, with the command and the client of any checkout. */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import type * as Client from "../../src/browser/client/index.ts"
import type { Status } from "../../src/protocol/Status.ts"
import type * as Server from "../../src/server/index.ts"
import { relaxed } from "../journeys/process/machine.ts"
import { eventually, Lan, RealNode, Run } from "../journeys/process/nodes.ts"
import { invited, listed } from "../journeys/process/peers.ts"
import { linkPort, programsFor } from "./golden.ts"
import { importFrom } from "./project.ts"
import { commandOf, up } from "./releases.ts"

export type DiceKind = "tick" | "committed" | "predicted"

export interface Shape {
  /** Selects `programs/dice`, and its kind. */
  readonly dice?: DiceKind
  /** The servers or runners. Each has the data directory of its name. */
  readonly names: ReadonlyArray<string>
  readonly ordering?: "committed"
  readonly args?: ReadonlyArray<string>
  /** Set for runners, whose ids are derived from their addresses. This is the first, and the others follow it. */
  readonly runnerAt?: string
  readonly isPostgres?: boolean
}

/** An effect or the result of a match, as the server file got it. */
export interface Delivery {
  readonly room: string
  readonly key: string
  readonly value: unknown
}

export type Choice = Pick<
  Parameters<typeof Client.connect>[0],
  "code" | "create" | "options" | "playerOptions" | "quickMatch" | "room" | "unlisted"
>

/** The processes believe these dates, so that no lifetime or deadline depends on the day on which the test runs. */
const dates = { record: "2025-01-01", open: "2025-01-03", wrong: "2025-06-01" }
export const offsetOf = (phase: keyof typeof dates): string => `${Date.parse(dates[phase]) - Date.now()}`
const key = "0123456789abcdef0123456789abcdef"
const operatorToken = "fedcba9876543210fedcba9876543210"
const backendToken = "00112233445566778899aabbccddeeff"
const timeoutMs = 90_000

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<unknown> =>
  eventually(what, async () => await holds() || null, { timeoutMs })

/** The options that give a `replay` command both versions of the game. */
export const bothVersions = (root: string): ReadonlyArray<string> => {
  const project = programsFor(root)
  return ["rules.js", "updated.js"].flatMap((file) => ["--game", join(project, "letters", file)])
}

/** The status needs the operator token. */
const statusOf = ({ url }: RealNode): Promise<Status> =>
  fetch(`${url}/api/status`, { headers: { authorization: `Bearer ${operatorToken}`, connection: "close" } })
    .then((response) => response.json() as Promise<Status>)

/** `storage` is a directory or the URL of a database. The backend is down while data is being recorded. */
export const deploy = async (root: string, shape: Shape, storage: string, phase: "record" | "open") => {
  const { args = [], dice: kind, isPostgres, names, ordering = "tick", runnerAt } = shape
  const [lan, project] = [new Lan(), join(programsFor(root), "letters")]
  const { connect, listOwnRooms } = await importFrom<typeof Client>(root, "hostless/client")
  const { connectRooms } = await importFrom<typeof Server>(root, "hostless/server")
  const { letters } = await import(join(project, "rules.js"))
  const dice = kind === "predicted"
    ? (await import(join(project, "..", "dice", "withoutView.js"))).withoutView
    : kind && (await import(join(project, "..", "dice", "rules.js"))).dice
  const diceFile = join(project, "..", "dice", kind === "predicted" ? "withoutView.js" : "game.js")
  const rules = kind === undefined ? join(project, "rules.js") : diceFile
  const files = ["--game", rules, "--server", join(project, "server.js")]
  const env = {
    ...relaxed(),
    // A committed game has no lifetime, so its seats would expire on a slow machine.
    HOSTLESS_SEAT_KEPT_AFTER_RESTART_MS: "600000",
    GAME_KEY: key,
    ...isPostgres && { GAME_STORAGE: storage },
    GAME_OPERATOR_TOKEN: operatorToken,
    GAME_BACKEND_TOKEN: backendToken,
    GOLDEN_BUG: phase === "record" ? "answer" : "",
    GOLDEN_KIND: kind ?? "",
    GOLDEN_ORDERING: ordering,
    GOLDEN_OUTAGE: `${phase === "record"}`,
    GOLDEN_CLOCK_OFFSET_MS: offsetOf(phase),
    // A failure is stored with its stack, whose paths would describe the machine that has recorded it.
    NODE_OPTIONS: `--require ${JSON.stringify(join(project, "clock.cjs"))}${
      phase === "record" ? " --stack-trace-limit=0" : ""
    }`
  }
  writeFileSync(join(project, "deliveries"), "")
  const nodes = new Map<string, RealNode>()
  const addresses = new Map(names.map((name) => [name, lan.nextAddress()]))
  const versions = new Map<string, number>()

  const launch = (name: string, version: number, address: string, ...first: ReadonlyArray<string>) => {
    const all = [...first, ...files, "--name", name, "--ip", address, "--http-port", "0", "--cluster", "golden"]
    versions.set(name, version)
    nodes.set(name, new RealNode(name, address, all, { ...env, GOLDEN_VERSION: `${version}` }, commandOf(root)))
    return up(nodes.get(name)!)
  }

  /** Without a database, the runner and its gateway are one server. */
  const hasGateway = runnerAt !== undefined && isPostgres === true

  const addressOf = (runner: string): string =>
    runnerAt!.replace(/\d+$/, (last) => `${Number(last) + names.indexOf(runner)}`)
  const placeOf = (runner: string): string => `${addressOf(runner)}:${linkPort}`

  const launchNode = (name: string, version: number, more: ReadonlyArray<string>) => {
    const own = [...isPostgres ? ["--storage", storage] : ["--data-dir", join(storage, name)], ...args, ...more]
    if (runnerAt === undefined) {
      const isBully = ordering === "tick" && !own.includes("--storage") && !own.includes("--election")
      const peers = ["--discovery-port", `${lan.discoveryPort}`, ...isBully ? ["--election", "bully"] : []]
      const access = isBully && !own.includes("--quorum") ? invited : listed(addresses.values())
      return launch(name, version, addresses.get(name)!, "serve", ...peers, ...access, ...own)
    }
    const command = hasGateway
      ? ["runner", "--link-port", linkPort]
      : ["serve", "--storage", "raft", "--discovery-port", `${lan.discoveryPort}`]
    return launch(name, version, addressOf(name), ...command, "--journal-sync", "ack", ...own)
  }

  const launchGateway = (version: number) =>
    launch("gateway", version, lan.nextAddress(), "gateway", ...names.flatMap((name) => ["--peer", placeOf(name)]))

  /** Clients use the gateway, or else the last server. */
  const access = (token: string) => {
    const name = hasGateway ? "gateway" : runnerAt === undefined ? names.at(-1)! : names[0]!
    const game = kind === undefined ? letters(versions.get(name), ordering) : dice(versions.get(name), kind)
    return { game, url: nodes.get(name)!.url, key, token, timeoutMs, WebSocket: WebSocket as never }
  }

  return {
    shape,
    /** The processes that start from now on have a clock that is months ahead, and a backend that is up. */
    setWrongClock: (): void => {
      env.GOLDEN_CLOCK_OFFSET_MS = offsetOf("wrong")
      env.GOLDEN_OUTAGE = "false"
    },
    /** The processes that start from now on have this bug in their rules. */
    setBug: (bug: "answer" | "state"): void => void (env.GOLDEN_BUG = bug),
    backend: () => connectRooms({ url: access("").url, token: backendToken, retryForMs: timeoutMs }),
    /** Runs a command that calls the backend API. */
    command: async (...words: ReadonlyArray<string>): Promise<void> => {
      const run = new Run([...words, "--url", access("").url], { GAME_BACKEND_TOKEN: backendToken }, commandOf(root))
      assert.equal((await run.ended).code, 0, await run.said())
    },
    /** Converts the Raft storage of these voters for the first of them, and returns its name. */
    convert: async (version: number, voters: ReadonlyArray<string>): Promise<string> => {
      const sources = voters.map((name) => join(storage, name))
      const words = ["convert", "--game", rules, "--cluster", "golden", "--data-dir", sources[0]!, ...sources]
      const run = new Run(words, { ...env, GOLDEN_VERSION: `${version}` }, commandOf(root))
      assert.equal((await run.ended).code, 0, await run.said())
      return voters[0]!
    },
    /** Starts these servers or runners with a version of the game. Runners get a gateway, unless one is running. */
    start: (version: number, which = names, ...more: ReadonlyArray<string>) =>
      Promise.all([
        ...which.map((name) => launchNode(name, version, more)),
        ...!hasGateway || nodes.get("gateway")?.running ? [] : [launchGateway(version)]
      ]),
    stop: (signal: "SIGKILL" | "SIGTERM", which: ReadonlyArray<string> = [...nodes.keys()]) =>
      Promise.all(which.map((name) => {
        nodes.get(name)!.signal(signal)
        return nodes.get(name)!.end(timeoutMs)
      })),
    /** Waits until all running servers or runners satisfy the predicate, and returns their statuses. */
    untilAll: (what: string, holds: (status: Status, all: ReadonlyArray<Status>) => boolean) =>
      eventually(what, async () => {
        const all = await Promise.all(names.map((name) => nodes.get(name)!).filter((one) => one.running).map(statusOf))
        return all.every((status) => holds(status, all)) ? all : null
      }, { timeoutMs }),
    enter: async (player: string, choice: Choice): Promise<Client.Room> => {
      const room = await connect({ ...access(player), ...choice })
      onTestFinished(room.close)
      return room
    },
    roomsOf: (player: string) => listOwnRooms(access(player)),
    /** Repeated attempts with the same key count once. */
    deliveries: (): ReadonlyArray<Delivery> =>
      [...new Set(readFileSync(join(project, "deliveries"), "utf8").split("\n").slice(0, -1))].sort()
        .map((line) => JSON.parse(line))
  }
}

export type Deployment = Awaited<ReturnType<typeof deploy>>
