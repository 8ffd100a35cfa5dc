/** Real node processes for benchmarks: starts them, polls their status and signals them. */
import { Duration, Effect, Schedule, Schema, type Scope } from "effect"
import type { ChildProcess } from "node:child_process"
import { randomBytes } from "node:crypto"
import { recordsIn } from "../../../core/diagnosis/trace/Merge.ts"
import { Status } from "../../../protocol/Status.ts"
import type { NodeRecord } from "../../../protocol/Trace.ts"
import { DetailedError } from "../../../services/node/DetailedError.ts"
import * as ChildNode from "../../cli/ChildNode.ts"

export class BenchError extends DetailedError<BenchError>()("BenchError", {}) {}

export interface NodeProcess {
  readonly index: number
  readonly child: ChildProcess
  readonly botLog: string
  /** The players' link. `url` is its origin. */
  readonly page: string
  readonly url: string
  readonly exited: () => boolean
  /** The headers that carry the node's operator token. */
  readonly headers: Headers
  /** Fetches one of the node's URLs as its operator. */
  readonly read: (url: string, timeoutMs: number) => Effect.Effect<string | null>
}

type Headers = Readonly<Record<string, string>>

/** Fetches a URL of a node as text, or returns null after `timeoutMs`. */
export type Read = (url: string, timeoutMs: number, headers: Headers) => Effect.Effect<string | null>

/** Fetches from this process's own network namespace. */
const readHere: Read = (url, timeoutMs, headers) =>
  Effect.tryPromise((signal) => fetch(url, { headers, signal }).then((response) => response.text())).pipe(
    Effect.timeout(Duration.millis(timeoutMs)),
    Effect.orElseSucceed(() => null)
  )

/** Where the nodes run, by index. */
export interface NodePlacement {
  readonly address: (index: number) => string
  /** A command prefix that execs the node in its namespace, keeping the process id. Empty to run it directly. */
  readonly runner: (index: number) => ReadonlyArray<string>
  /** How to fetch the node's pages from outside its namespace, or undefined for a plain fetch. */
  readonly read: (index: number) => Read | undefined
}

export interface StartOptions {
  /** The node's command. By default it plays `game` with one bot, which logs to `botLog`. */
  readonly command?: ReadonlyArray<string> | undefined
  /** The name or file of a game. The default is Gather. */
  readonly game?: string | undefined
  readonly index: number
  readonly ground: NodePlacement
  readonly cluster: string
  /** Null for runners and gateways. */
  readonly discoveryPort: number | null
  readonly botLog: string
  readonly more: ReadonlyArray<string>
  /** Environment variables to add to this process's. */
  readonly env?: Readonly<Record<string, string>> | undefined
  /** The script of the `hostless` command. The default is this program's. */
  readonly program?: string | undefined
  /** Options for Node itself. */
  readonly flags?: ReadonlyArray<string> | undefined
}

/** The user's secrets belong to another cluster. With an invitation, no node would found a game. */
const withoutSecrets = { GAME_OPERATOR_TOKEN_FILE: "", GAME_JOIN: "", GAME_JOIN_FILE: "" }

const startTimeout = Duration.seconds(20)

const commandOf = (
  { botLog, cluster, command, discoveryPort, flags = [], game, ground, index, more, program }: StartOptions
) => {
  const options = {
    "--http-port": "0",
    "--ip": ground.address(index),
    "--cluster": cluster,
    ...(discoveryPort !== null && { "--discovery-port": String(discoveryPort) }),
    ...(!more.includes("--name") && { "--name": `node ${index + 1}` })
  }
  return [
    ...ground.runner(index),
    ...ChildNode.lineOf(...flags, program ?? ChildNode.ownFile("hostless.js")),
    ...(command ?? ["play", game ?? "gather", "--headless", "--bots", "1", "--bot-log", botLog]),
    ...Object.entries(options).flat(),
    ...more
  ]
}

/** Starts a node and waits for it to print its URL. Kills it when the scope closes. */
export const start = Effect.fnUntraced(
  function*(options: StartOptions): Effect.fn.Return<NodeProcess, BenchError, Scope.Scope> {
    const { botLog, env, ground, index } = options
    const token = randomBytes(16).toString("hex")
    const child = yield* ChildNode.start(commandOf(options), {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...process.env, GAME_QUIET: "1", ...withoutSecrets, ...env, GAME_OPERATOR_TOKEN: token }
    })
    const page = yield* Effect.async<string, BenchError>((resume) => {
      let text = ""
      const fail = (detail: string) => resume(new BenchError({ detail }))
      child.stdout!.on("data", (chunk: Buffer) => {
        text += chunk.toString()
        const line = /^(http\S+)\s/.exec(text)
        if (line !== null) resume(Effect.succeed(line[1]!))
      })
      child.once("exit", (code) => fail(`A node exited during start-up with code ${code}.`))
      child.once("error", (error) => fail(`A node could not be started: ${error.message}`))
    }).pipe(Effect.timeoutFail({
      duration: startTimeout,
      onTimeout: () => new BenchError({ detail: "A node did not start within 20 s." })
    }))
    const exited = () => child.exitCode !== null || child.signalCode !== null
    const headers = { authorization: `Bearer ${token}` }
    const read: NodeProcess["read"] = (url, timeoutMs) => (ground.read(index) ?? readHere)(url, timeoutMs, headers)
    return { index, child, botLog, page, url: new URL(page).origin, exited, headers, read }
  }
)

const decode = Schema.decodeUnknown(Schema.parseJson(Status))

/** The node's status, or null when it does not answer within `timeoutMs`. */
export const status = (node: NodeProcess, timeoutMs = 1_000): Effect.Effect<Status | null> =>
  Effect.flatMap(
    node.read(`${node.url}/api/status`, timeoutMs),
    (text) => text === null ? Effect.succeed(null) : Effect.orElseSucceed(decode(text), () => null)
  )

/** The status of each node, in order. */
export const statuses = (nodes: ReadonlyArray<NodeProcess>): Effect.Effect<ReadonlyArray<Status | null>> =>
  Effect.forEach(nodes, (node) => status(node), { concurrency: "unbounded" })

/** The trace of a node on this machine and those of its peers: all of it, or its newest 2 s. Empty if it does not answer. */
export const trace = (node: NodeProcess, span: "all" | "newest"): Effect.Effect<ReadonlyArray<NodeRecord>> =>
  Effect.tryPromise(async (signal) => {
    const response = await fetch(`${node.url}/api/trace${span === "all" ? "" : "/newest"}`, {
      headers: node.headers,
      signal
    })
    return recordsIn(new Uint8Array(await response.arrayBuffer()))
  }).pipe(Effect.timeout(Duration.seconds(2)), Effect.orElseSucceed(() => []))

/** Polls `look` every `everyMs` until it returns a value. */
export const until = <A>(
  look: Effect.Effect<A | null>,
  what: string,
  options: { readonly everyMs?: number; readonly timeoutMs?: number } = {}
): Effect.Effect<A, BenchError> =>
  look.pipe(
    Effect.flatMap((found) => found === null ? Effect.fail("not yet") : Effect.succeed(found)),
    Effect.retry(Schedule.spaced(Duration.millis(options.everyMs ?? 100))),
    Effect.timeoutFail({
      duration: Duration.millis(options.timeoutMs ?? 30_000),
      onTimeout: () => new BenchError({ detail: `Timed out waiting for ${what}.` })
    }),
    Effect.mapError((error) => error instanceof BenchError ? error : new BenchError({ detail: what }))
  )

/** Waits for the node to exit. */
export const ended = (node: NodeProcess, what: string): Effect.Effect<void, BenchError> =>
  until(Effect.sync(() => node.exited() ? true : null), what, { everyMs: 10 })
