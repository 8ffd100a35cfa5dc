/** A cluster of real node processes with one bot each. By default it runs on loopback addresses of its own. */
import * as FileSystem from "@effect/platform/FileSystem"
import { Effect, ExecutionStrategy, Exit, Random, Redacted, Scope } from "effect"
import * as Invitation from "../../../protocol/Invitation.ts"
import type { Status } from "../../../protocol/Status.ts"
import * as NodeProcess from "./NodeProcess.ts"
import * as Spares from "./Spares.ts"

export interface BenchCluster {
  readonly cluster: string
  readonly discoveryPort: number
  readonly ground: NodeProcess.NodePlacement
  readonly nodes: () => ReadonlyArray<NodeProcess.NodeProcess>
  /** The status of each node, or null for a node that does not answer. */
  readonly look: Effect.Effect<ReadonlyArray<Status | null>>
  /** Waits until all nodes are linked and follow the highest node, and all bots are playing. */
  readonly settle: Effect.Effect<ReadonlyArray<Status>, NodeProcess.BenchError>
  /** Stops a node if it is still running, and replaces it with a spare or a fresh one. */
  readonly replace: (node: NodeProcess.NodeProcess) => Effect.Effect<void, NodeProcess.BenchError>
  /** Stops a node if it is still running, and continues without it. */
  readonly remove: (node: NodeProcess.NodeProcess) => Effect.Effect<void>
}

/** Starting a node takes a lot of CPU, so only two start at a time. */
const startsAtOnce = 2
const settleTimeoutMs = 60_000
const settleEveryMs = 150

/** Loopback addresses in a random subnet, so that concurrent benchmarks are unlikely to collide. */
export const loopback: Effect.Effect<NodeProcess.NodePlacement> = Effect.map(
  Random.nextIntBetween(1, 250),
  (subnet) => ({
    address: (index) => `127.${subnet}.0.${index + 1}`,
    runner: () => [],
    read: () => undefined
  })
)

/** `serve` runs a game file among peers only in a private cluster. */
export const invitation: Invitation.Invitation = Invitation.create()
export const invited: ReadonlyArray<string> = ["--private", "--join", Redacted.value(invitation)]

export interface ClusterOptions {
  /** The command that the nodes run. By default they play `game`, with one bot each. */
  readonly command?: ReadonlyArray<string>
  /** The name or file of a game. The default is Gather. */
  readonly game?: string
  /** An extra condition for a settled cluster. By default, all bots must be playing. */
  readonly isSettled?: (all: ReadonlyArray<Status>) => boolean
  /** Whether a settled cluster may have any host. By default the highest node must host. */
  readonly anyHost?: boolean
  /**
   * The minimum uptime of a settled node, which lets its start-up and failover rehearsal finish. The default is 5,000.
   */
  readonly startedMs?: number
  readonly ground?: NodeProcess.NodePlacement
  /** Extra environment variables for every node. */
  readonly env?: Readonly<Record<string, string>>
  /** Extra arguments for the node with this index, and for its replacements. */
  readonly more?: (index: number, directory: string) => ReadonlyArray<string>
  /** The script of the `hostless` command. The default is this program's. */
  readonly program?: string
  /** How many replacements to start in advance (see `Spares`). If set, the first nodes finish warming up too. */
  readonly spares?: number
}

/** Starts `count` nodes, which run until the scope closes. */
export const make = Effect.fnUntraced(function*(count: number, options: ClusterOptions = {}) {
  const files = yield* FileSystem.FileSystem
  const directory = yield* Effect.orDie(files.makeTempDirectoryScoped({ prefix: "hostless-bench-" }))
  const discoveryPort = yield* Random.nextIntBetween(20_000, 60_000)
  const cluster = `bench-${discoveryPort}`
  const ground = options.ground ?? (yield* loopback)
  const all = yield* Effect.scope
  const scopes = new WeakMap<NodeProcess.NodeProcess, Scope.CloseableScope>()
  let logs = 0

  const start = Effect.fnUntraced(function*(index: number, flags?: ReadonlyArray<string>) {
    const scope = yield* Scope.fork(all, ExecutionStrategy.sequential)
    const node = yield* Scope.extend(
      NodeProcess.start({
        index,
        ground,
        cluster,
        discoveryPort,
        command: options.command,
        game: options.game,
        env: options.env,
        program: options.program,
        flags,
        botLog: `${directory}/bot-${logs++}.jsonl`,
        more: options.more?.(index, directory) ?? []
      }),
      scope
    )
    scopes.set(node, scope)
    return node
  })
  const nextSpare = yield* Spares.make(options.spares ?? 0, (i, flags) => start(count + i, flags))
  let nodes: ReadonlyArray<NodeProcess.NodeProcess> = yield* Effect.forEach(
    Array.from({ length: count }, (_, i) => i),
    // On a busy machine, a warm-up can outlast `startedMs`.
    (index) => options.spares === undefined ? start(index) : Spares.warmedUp((flags) => start(index, flags)),
    { concurrency: startsAtOnce }
  )

  const look = Effect.suspend(() => NodeProcess.statuses(nodes))
  return {
    nodes: () => nodes,
    look,
    discoveryPort,
    cluster,
    ground,
    settle: NodeProcess.until(Effect.map(look, settledAs(options)), "the cluster to settle", {
      everyMs: settleEveryMs,
      timeoutMs: settleTimeoutMs
    }),
    replace: (node) =>
      Effect.gen(function*() {
        yield* Scope.close(scopes.get(node)!, Exit.void)
        const fresh = nextSpare() ?? (yield* start(node.index))
        nodes = nodes.map((one) => one === node ? fresh : one)
      }),
    remove: (node) =>
      Effect.suspend(() => {
        nodes = nodes.filter((one) => one !== node)
        return Scope.close(scopes.get(node)!, Exit.void)
      })
  } satisfies BenchCluster as BenchCluster
})

/** The statuses if the cluster has settled, or null: all nodes follow the expected host, and none has just started. */
const settledAs =
  ({ anyHost = false, isSettled = everyBotPlays, startedMs = 5_000 }: ClusterOptions) =>
  (
    all: ReadonlyArray<Status | null>
  ) => {
    const known = all.filter((status) => status !== null)
    if (known.length < all.length) return null
    const host = anyHost ? known[0]!.host : known.map((status) => status.peerId).sort().at(-1)
    const rests = known.some((status) => status.role === "host") &&
      known.every((status) =>
        status.host === host && status.epoch === known[0]!.epoch && status.uptimeMs >= startedMs
        && status.peers.filter((peer) => peer.state === "up").length === all.length - 1
      )
    return rests && isSettled(known) ? known : null
  }

export const everyBotPlays = (all: ReadonlyArray<Status>): boolean =>
  all.every((status) => status.players.filter((player) => !player.away).length === all.length)
