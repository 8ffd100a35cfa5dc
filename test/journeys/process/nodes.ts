/**
 * Real node processes for tests. They run `bin/hostless.js` as users do, with the test's own loopback addresses,
 * cluster and discovery port. Every process is killed by pid when its test ends.
 */
import { Either, Schema } from "effect"
import { type ChildProcess, spawn } from "node:child_process"
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { onTestFinished } from "vitest"
import { fileName } from "../../../src/layers/network/identity/NodeIdentityKept.ts"
import { Status } from "../../../src/protocol/Status.ts"
import { gatherRules } from "../../../src/showcase/games/gather/Field.ts"

export const program = fileURLToPath(new URL("../../../bin/hostless.js", import.meta.url))

/** The Node executable: the current one, or TEST_NODE. */
export const node = process.env["TEST_NODE"] ?? process.execPath

/** The time allowed for a node to print its page's address. Modules load slowly during parallel tests. */
const startTimeoutMs = 120_000

const alive = new Set<ChildProcess>()
const killAll = (): void => {
  for (const child of alive) child.kill("SIGKILL")
}
process.once("exit", killAll)

/** The program's default state directory. */
const state = mkdtempSync(join(tmpdir(), "hostless-state-"))
process.once("exit", () => rmSync(state, { recursive: true, force: true }))

for (const signal of ["SIGTERM", "SIGINT"] as const) {
  process.once(signal, () => {
    killAll()
    process.exit(1)
  })
}

export const sleep = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms))

/** Monotonic milliseconds. */
export const now = (): number => performance.now()

/**
 * Polls `look` until it returns something other than null, and fails after `timeoutMs`. Delayed polls count only in
 * part, so the wait is longer on a busy machine.
 */
export const eventually = async <A>(
  what: string,
  look: () => Promise<A | null>,
  { everyMs = 150, timeoutMs = 30_000 }: { readonly everyMs?: number; readonly timeoutMs?: number } = {}
): Promise<A> => {
  const began = now()
  let waitedMs = 0
  for (;;) {
    const before = now()
    const found = await look()
    if (found !== null) return found
    if (waitedMs > timeoutMs) {
      const said = await Promise.all(Array.from(runs, (run) => run.said()))
      throw new Error([`Waited ${Math.round(now() - began)} ms in vain for ${what}.`, ...said].join("\n"))
    }
    await sleep(everyMs)
    waitedMs += Math.min(now() - before, 2 * everyMs)
  }
}

/** The processes of the current test. */
const runs = new Set<Run>()

const saidMax = 4_000

export interface Ended {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
}

/** A command, with the arguments that precede the program's. */
export type Launcher = readonly [string, ...ReadonlyArray<string>]

/** A running process of the program or of another command. */
export class Run {
  readonly startedAt = now()
  readonly child: ChildProcess
  readonly ended: Promise<Ended>
  stdout = ""
  stderr = ""
  private over = false
  private readonly keyFiles: string

  constructor(
    args: ReadonlyArray<string>,
    env: Readonly<Record<string, string>> = {},
    [command, ...first]: Launcher = [node, program],
    input: "ignore" | "pipe" = "ignore"
  ) {
    this.keyFiles = join(env["XDG_STATE_HOME"] ?? state, "hostless", "nodes")
    this.child = spawn(command, [...first, ...args], {
      stdio: [input, "pipe", "pipe"],
      env: {
        ...process.env,
        GAME_IP: undefined,
        GAME_QUIET: "1",
        // Tests start many nodes at once, whose warm-ups would stall each other. The failover tests turn it on.
        GAME_WARM_UP: "0",
        npm_execpath: undefined,
        NODE_OPTIONS: undefined,
        NO_COLOR: "1",
        XDG_STATE_HOME: state,
        ...env
      }
    })
    alive.add(this.child)
    this.child.stdout!.setEncoding("utf8").on("data", (text: string) => this.stdout += text)
    this.child.stderr!.setEncoding("utf8").on("data", (text: string) => this.stderr += text)
    this.ended = new Promise((done, failed) => {
      this.child.once("error", failed)
      this.child.once("close", (code, signal) => {
        this.over = true
        alive.delete(this.child)
        done({ code, signal })
      })
    })
    runs.add(this)
    onTestFinished(async () => {
      runs.delete(this)
      await this.kill()
    })
  }

  /** Details for diagnosing a failure. */
  async said(): Promise<string> {
    const { exitCode, pid, signalCode, spawnargs } = this.child
    const state = this.over ? `ended with ${exitCode ?? signalCode}` : `runs as ${pid}`
    return [spawnargs.join(" "), state, this.stdout.slice(-saidMax), this.stderr.slice(-saidMax)].join("\n")
  }

  get running(): boolean {
    return !this.over
  }

  signal(name: NodeJS.Signals): void {
    this.child.kill(name)
  }

  /** Kills it, even if it is paused, and waits for it to exit. */
  async kill(): Promise<void> {
    if (!this.over) this.child.kill("SIGKILL")
    await this.ended
  }

  /** Its exit status. Fails if it has not exited after `timeoutMs`. */
  async end(timeoutMs = 20_000): Promise<Ended> {
    await eventually("its end", async () => this.over || null, { everyMs: 20, timeoutMs })
    return this.ended
  }

  /** Its first line of output. */
  firstLine(): Promise<string> {
    return eventually("the first line of output", async () => {
      const end = this.stdout.indexOf("\n")
      if (end !== -1) return this.stdout.slice(0, end)
      if (!this.running) throw new Error(`It ended before it said anything.\n${this.stderr}`)
      return null
    }, { everyMs: 10, timeoutMs: startTimeoutMs })
  }

  /**
   * The owner's link from the node's key file, because only a terminal gets it. Without such a file it is the printed one, as in
   * earlier releases and programs that use the layers.
   */
  async ownerLink(): Promise<string> {
    await this.firstLine()
    const printed = await eventually("a link", async () => /^http\S+(?=\n)/m.exec(this.stdout)?.[0] ?? null)
    const names = existsSync(this.keyFiles) ? readdirSync(this.keyFiles).filter((name) => /^\d+$/.test(name)) : []
    const own = `${this.child.pid}`
    // A launcher may start the node as another process. Only a runner prints no key.
    for (const name of names.includes(own) ? [own] : names.sort((a, b) => Number(b) - Number(a))) {
      const text = Either.getOrElse(Either.try(() => readFileSync(join(this.keyFiles, name), "utf8")), () => "")
      const [page = "", , playersPage] = text.split("\n")
      if (playersPage === printed || (playersPage === "" && page.startsWith(`${printed}#`))) return page
    }
    return printed
  }

  /** The address that `hostless inspect` has saved. */
  async inspector(): Promise<string> {
    return readFileSync(/ is in (.+)/.exec(await this.firstLine())![1]!, "utf8").trim()
  }

  /** The invitation of a node that was started with `--private`. Earlier releases print it, and this one saves it. */
  invitation(): Promise<string> {
    return eventually("the invitation", async () => {
      const [, isFile, text] = /^Invitation( file)?: (.+)\n/m.exec(this.stdout) ?? []
      return text === undefined ? null : isFile ? readFileSync(text, "utf8").trim() : text
    }, { timeoutMs: startTimeoutMs })
  }
}

/** The header that carries the key of a link. */
export const keyHeaderOf = (link: string | URL): Record<string, string> => (
  { "hostless-key": new URL(link).hash.replace("#key=", "") }
)

/** Runs the program to completion with these arguments. */
export const run = async (args: ReadonlyArray<string>, env: Readonly<Record<string, string>> = {}) => {
  const process = new Run(args, env)
  const { code, signal } = await process.end(60_000)
  return { code, signal, stdout: process.stdout, stderr: process.stderr }
}

const decodeStatus = Schema.decodeUnknownEither(Status)

/** A node that has printed its page's address. */
export class RealNode extends Run {
  /** The owner's link. */
  page = ""
  /** The page's address without path and key. */
  url = ""

  constructor(
    readonly name: string,
    readonly address: string,
    args: ReadonlyArray<string>,
    env: Record<string, string>,
    launcher?: Launcher
  ) {
    super(args, env, launcher)
  }

  async up(): Promise<this> {
    this.page = await this.ownerLink()
    this.url = new URL(this.page).origin
    return this
  }

  /** Sends a request as the node's owner. */
  request(path: string, init: RequestInit = {}): Promise<Response> {
    return fetch(`${this.url}${path}`, { headers: keyHeaderOf(this.page), ...init })
  }

  /** Its status, or null where it does not answer within a second. */
  async tryStatus(): Promise<Status | null> {
    try {
      const response = await this.request("/api/status", { signal: AbortSignal.timeout(1_000) })
      const status = decodeStatus(await response.json())
      if (Either.isLeft(status)) throw new Error(`${this.name}'s status is none: ${status.left.message}`)
      return status.right
    } catch (error) {
      if (error instanceof Error && error.message.includes("status is none")) throw error
      return null
    }
  }

  override async said(): Promise<string> {
    return `${this.name}: ${JSON.stringify(await this.tryStatus())}\n${await super.said()}`
  }

  status(): Promise<Status> {
    return eventually(`the status of ${this.name}`, () => this.tryStatus(), { timeoutMs: 10_000 })
  }

  /** The metrics that have no labels, by name. */
  async metrics(): Promise<ReadonlyMap<string, number>> {
    const text = await (await this.request("/metrics", { signal: AbortSignal.timeout(10_000) })).text()
    return new Map(
      text.split("\n").flatMap((line) => {
        const match = /^(\w+) (\S+)$/.exec(line)
        return match === null ? [] : [[match[1]!, Number(match[2])] as const]
      })
    )
  }
}

export interface StartOptions {
  readonly httpPort?: number
  /** Default: a node that plays Gather. */
  readonly command?: ReadonlyArray<string>
  readonly launcher?: Launcher
  readonly name?: string
  /** Default: one that no node has had yet. */
  readonly address?: string
  /** Defaults to 1 for commands that take this option. */
  readonly bots?: number
  readonly args?: ReadonlyArray<string>
  readonly env?: Record<string, string>
  readonly cluster?: string
  readonly discoveryPort?: number
}

/** The number of networks that this process has used. */
let networks = 0
/** The maximum number of networks that one process, identified by its pid, uses at once. */
const networksAtOnce = 16

/** Addresses, a discovery port and a cluster name that are unique on this machine. */
export class Lan {
  private readonly number = process.pid * networksAtOnce + networks++ % networksAtOnce
  readonly net = `127.${20 + Math.floor(this.number / 256) % 230}.${this.number % 256}`
  // Below the ephemeral port range.
  readonly discoveryPort = 10_000 + this.number % 20_000
  readonly cluster = `test-${this.discoveryPort}`
  readonly nodes: Array<RealNode> = []
  private lastAddress = 0

  /** An address that no node has had yet. */
  nextAddress(): string {
    return `${this.net}.${++this.lastAddress}`
  }

  /** The arguments for a Gather node that opens no browser. An `httpPort` of 0 picks any port. */
  headless(address = this.nextAddress(), httpPort = 0): ReadonlyArray<string> {
    const ports = ["--http-port", String(httpPort), "--discovery-port", String(this.discoveryPort)]
    return ["play", "gather", "--headless", "--ip", address, ...ports]
  }

  /** Starts a node's process. `up` waits until it is ready. */
  launch(options: StartOptions = {}): RealNode {
    const address = options.address ?? this.nextAddress()
    const name = options.name ?? `n${this.lastAddress}`
    const node = new RealNode(
      name,
      address,
      [
        ...(options.command ?? ["play", "gather", "--headless", "--bots", String(options.bots ?? 1)]),
        "--http-port",
        String(options.httpPort ?? 0),
        ...this.whereabouts(name, address, options),
        ...(options.args ?? [])
      ],
      options.env ?? {},
      options.launcher
    )
    this.nodes.push(node)
    return node
  }

  /** A thin client. */
  join(options: StartOptions = {}): Run {
    const address = this.nextAddress()
    const name = options.name ?? `p${this.lastAddress}`
    return new Run(["join", ...this.whereabouts(name, address, options), ...(options.args ?? [])], options.env ?? {})
  }

  /** The rooms as `hostless rooms` reports them. */
  rooms(...args: ReadonlyArray<string>): ReturnType<typeof run> {
    return run(["rooms", ...this.surroundings(this.nextAddress(), {}), ...args])
  }

  private whereabouts(name: string, address: string, options: StartOptions): ReadonlyArray<string> {
    return [...this.surroundings(address, options), "--name", name]
  }

  private surroundings(address: string, options: StartOptions): ReadonlyArray<string> {
    const { cluster = this.cluster, discoveryPort = this.discoveryPort } = options
    return ["--ip", address, "--cluster", cluster, "--discovery-port", String(discoveryPort)]
  }

  start(options: StartOptions = {}): Promise<RealNode> {
    return this.launch(options).up()
  }

  /** Several at once. */
  startAll(count: number, options: StartOptions = {}): Promise<ReadonlyArray<RealNode>> {
    return Promise.all(Array.from({ length: count }, () => this.start(options)))
  }
}

export const statusesOf = (nodes: ReadonlyArray<RealNode>): Promise<ReadonlyArray<Status | null>> =>
  Promise.all(nodes.map((node) => node.tryStatus()))

/** Waits until every node answers and satisfies `holds`, and returns the statuses. */
export const untilAll = (
  what: string,
  nodes: ReadonlyArray<RealNode>,
  holds: (status: Status, all: ReadonlyArray<Status>) => boolean,
  options: { readonly everyMs?: number; readonly timeoutMs?: number } = {}
): Promise<ReadonlyArray<Status>> =>
  eventually(what, async () => {
    const all = await statusesOf(nodes)
    const known = all.filter((status) => status !== null)
    return known.length === nodes.length && known.every((status) => holds(status, known)) ? known : null
  }, options)

export const highestOf = (all: ReadonlyArray<Status>) => all.map((status) => status.peerId).sort().at(-1)!

/** Waits until all agree on one host and see each other as up. */
export const agreed = (status: Status, all: ReadonlyArray<Status>): boolean =>
  status.host !== null && status.host === all[0]!.host && status.epoch === all[0]!.epoch
  && all.some((one) => one.peerId === status.host && one.role === "host")
  && status.peers.filter((peer) => peer.state === "up").length === all.length - 1

/** Like `agreed`, and with `--election raft` all are voters. */
export const allVote = (status: Status, all: ReadonlyArray<Status>): boolean =>
  agreed(status, all) && status.election.by === "raft" && status.election.voters.length === all.length

/** Like `agreed`, and the highest node hosts, or any node if the machine is overloaded. */
export const settled = (status: Status, all: ReadonlyArray<Status>): boolean =>
  agreed(status, all) && (status.host === highestOf(all) || all.some(({ tooSlow }) => tooSlow.length > 0))

/**
 * A node's standard error without the one warning that a simultaneous start may cause: nodes that do not hear each other in
 * time each begin a match, and all but one of those are rolled back.
 */
export const unexpectedOutput = ({ stderr }: Run): string => stderr.replace(/^.*acknowledged play was undone.*\n/gm, "")

/** The node that hosts, and the others. */
export const split = (nodes: ReadonlyArray<RealNode>, statuses: ReadonlyArray<Status>) => {
  const at = statuses.findIndex((status) => status.role === "host")
  return { host: nodes[at]!, hostStatus: statuses[at]!, others: nodes.filter((_, i) => i !== at) }
}

/** The total number of games won. */
const won = (status: Status): number => status.players.reduce((sum, player) => sum + player.gamesWon, 0)

const celebrates = (status: Status): boolean => status.players.some((player) => player.score >= gatherRules.pointsToWin)

/** Lists what went backwards between two statuses of one lineage. Scores may reset when a round ends. */
export const backwards = (before: Status, after: Status, roundOver: boolean): ReadonlyArray<string> => {
  const found: Array<string> = []
  if (after.clock < before.clock) found.push(`clock ${before.clock} → ${after.clock}`)
  if (after.seq < before.seq) found.push(`seq ${before.seq} → ${after.seq}`)
  for (const player of before.players) {
    const later = after.players.find((one) => one.seat === player.seat && one.room === player.room)
    if (later === undefined) continue
    const fell = (what: "score" | "gamesWon" | "lastInput") => {
      if (later[what] < player[what]) found.push(`${player.name}'s ${what} ${player[what]} → ${later[what]}`)
    }
    fell("gamesWon")
    fell("lastInput")
    if (!roundOver && won(after) <= won(before)) fell("score")
  }
  return found
}

/** Polls a node, recording its statuses and anything that went backwards. */
export const watch = (node: RealNode, everyMs = 60) => {
  const seen: Array<{ readonly at: number; readonly status: Status }> = []
  const regressions: Array<string> = []
  const stopped = new AbortController()
  let celebratedAt = -Infinity
  const done = (async () => {
    while (!stopped.signal.aborted) {
      const status = await node.tryStatus()
      if (status !== null) {
        const before = seen.at(-1)
        if (celebrates(status)) celebratedAt = status.clock
        const roundOver = status.clock - celebratedAt <= gatherRules.celebrationTicks + status.tickRate
        if (before !== undefined) regressions.push(...backwards(before.status, status, roundOver))
        seen.push({ at: now(), status })
      }
      await sleep(everyMs)
    }
  })()
  const stop = async () => {
    stopped.abort()
    await done
    return { seen, regressions }
  }
  onTestFinished(async () => {
    await stop()
  })
  return { stop, latest: () => seen.at(-1)?.status }
}

/** A directory that is removed after the test. */
export const temporaryDirectory = (): string => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-test-"))
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }))
  return directory
}

/** A --data-dir whose node has the lowest possible id. */
export const lowestNode = (): string => {
  const directory = temporaryDirectory()
  const identity = { hostless: 1, peerId: "00000000-0000-4000-8000-000000000000", incarnation: 0, reign: null }
  writeFileSync(join(directory, fileName), JSON.stringify(identity))
  return directory
}

/** Reports a measured figure. */
export const figure = (what: string, value: number, unit = "ms"): void => {
  console.log(`figure: ${what}: ${Math.round(value * 10) / 10} ${unit}`)
}
