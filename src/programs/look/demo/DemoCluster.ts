/** The three nodes of the failover demo, each with a bot. A node that dies is restarted. */
import * as FileSystem from "@effect/platform/FileSystem"
import { Deferred, Effect, Random, Schedule, type Scope } from "effect"
import { join } from "node:path"
import { listen } from "../../../layers/network/links/LinkPlace.ts"
import * as Guarded from "../../../layers/network/sockets/Guarded.ts"
import type { Status } from "../../../protocol/Status.ts"
import * as NodePage from "../../node/NodePage.ts"
import * as DemoProcess from "./DemoProcess.ts"

const nodeCount = 3
/** Long enough to see that the node is gone, and short enough that its bot still has its seat. */
const restartAfterMs = 2_500

export interface Member {
  readonly name: string
  /** Null while the node is down or starting. */
  process: DemoProcess.DemoProcess | null
  isStarting: boolean
  /** The file in which the current or last process logs its bot's inputs. */
  botLog: string
}

/** A member and its status, which is null if it did not answer. */
export interface Observed {
  readonly member: Member
  readonly status: Status | null
}

export interface DemoCluster {
  readonly members: ReadonlyArray<Member>
  readonly observe: Effect.Effect<ReadonlyArray<Observed>>
  /** Fails when a node cannot be started. */
  readonly failure: Effect.Effect<never, DemoProcess.DemoError>
}

/** The ports are held together until all are known, so that they differ. */
const freePorts = (address: string): Effect.Effect<ReadonlyArray<number>, DemoProcess.DemoError> =>
  Effect.acquireRelease(
    Effect.sync(() => Guarded.server({})),
    (server) => Effect.async<void>((resume) => void server.close(() => resume(Effect.void)))
  ).pipe(
    Effect.flatMap((server) => listen(server, address, 0)),
    Effect.replicateEffect(nodeCount),
    Effect.scoped,
    Effect.mapError(({ message }) => new DemoProcess.DemoError({ detail: `Cannot listen on ${address}: ${message}.` }))
  )

/** Settings meant for the user's own nodes, such as a broker or peers, must not take the demo off this machine. */
const environment = (directory: string): NodeJS.ProcessEnv & { readonly XDG_STATE_HOME: string } => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(GAME|HOSTLESS)_/i.test(name))),
  XDG_STATE_HOME: directory
})

export const statusOf = ({ process }: Member): Effect.Effect<Status | null> =>
  process === null ? Effect.succeed(null) : Effect.orElseSucceed(NodePage.status(process.page), () => null)

/** Whether every node follows the same host and sees every bot playing. */
export const isSettled = (all: ReadonlyArray<Observed>): boolean =>
  all.some(({ status }) => status?.role === "host") &&
  all.every(({ status }) =>
    status !== null && status.host === all[0]!.status?.host && status.epoch === all[0]!.status.epoch &&
    all.every((other) => status.players.some(({ away, node }) => node === other.status?.peerId && !away))
  )

/**
 * Runs the nodes until the scope closes. They share one address and dial each other's ports, because macOS has only
 * 127.0.0.1 and no broadcast on loopback.
 */
export const make = Effect.fnUntraced(function*(
  address: string
): Effect.fn.Return<DemoCluster, DemoProcess.DemoError, Scope.Scope | FileSystem.FileSystem> {
  const directory = yield* Effect.mapError(
    (yield* FileSystem.FileSystem).makeTempDirectoryScoped({ prefix: "hostless-demo-" }),
    ({ message }) => new DemoProcess.DemoError({ detail: `Cannot create a temporary directory: ${message}` })
  )
  const launcher = DemoProcess.writeLauncher(directory)
  const ports = yield* freePorts(address)
  const cluster = `demo-${yield* Random.nextIntBetween(0, 2 ** 30)}`
  const failed = yield* Deferred.make<never, DemoProcess.DemoError>()

  const runOnce = Effect.fnUntraced(function*(member: Member, port: number, restarts: number) {
    member.isStarting = true
    member.botLog = join(directory, `bot-${port}-${restarts}.jsonl`)
    const args = [
      ["play", "gather", "--headless", "--quiet", "--bots", "1", "--bot-log", member.botLog],
      ["--name", member.name, "--cluster", cluster, "--data-dir", join(directory, `node-${port}`)],
      ["--ip", address, "--http-port", "0", "--link-port", `${port}`, "--discovery-port", `${ports[0]}`],
      ...ports.filter((other) => other !== port).map((other) => ["--peer", `${address}:${other}`]),
      // Otherwise a restarted host would take over again, and every click would cause two host changes.
      restarts === 0 ? [] : ["--no-preempt"]
    ].flat()
    const process = yield* DemoProcess.start(launcher, args, environment(directory))
    Object.assign(member, { process, isStarting: false })
    yield* process.exited
    member.process = null
  }, Effect.scoped)

  const members = yield* Effect.forEach(ports, (port, index) => {
    const member: Member = { name: `Node ${index + 1}`, process: null, isStarting: true, botLog: "" }
    let starts = 0
    return Effect.suspend(() => runOnce(member, port, starts++)).pipe(
      Effect.repeat(Schedule.spaced(restartAfterMs)),
      Effect.catchAllCause((cause) => Deferred.failCause(failed, cause)),
      Effect.forkScoped,
      Effect.as(member)
    )
  })
  return {
    members,
    observe: Effect.forEach(members, (member) => Effect.map(statusOf(member), (status) => ({ member, status })), {
      concurrency: "unbounded"
    }),
    failure: Deferred.await(failed)
  }
})
