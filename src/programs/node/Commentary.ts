/** What `play` and `serve` print on standard error for the person at the terminal. */
import { Options } from "@effect/cli"
import { Clock, Config, Console, Effect, FiberRef, LogLevel, Schedule, Stream } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ReignCause } from "../../protocol/Reign.ts"
import type { HostChanged } from "../../protocol/Session.ts"
import type { Status } from "../../protocol/Status.ts"
import { Accounts } from "../../services/clients/Accounts.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { WebGateway } from "../../services/http/WebGateway.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { NodeStatus } from "../../services/node/NodeStatus.ts"
import * as Logging from "../cli/Logging.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as Introduction from "./Introduction.ts"
import * as NodeProgram from "./NodeProgram.ts"
import * as RunningNodes from "./RunningNodes.ts"

/** The part of a node's status that is reported. */
interface Snapshot {
  readonly self: PeerId
  /** The names of the nodes that are present, this one included. */
  readonly nodes: ReadonlyMap<PeerId, string>
  /** The nodes that are linked but have stopped sending heartbeats. */
  readonly silent: ReadonlySet<PeerId>
  readonly host: PeerId | null
}

/** On a storage, the nodes are the runners and each room has its own host. */
const snapshotOf = ({ host, name, peerId, peers, sharding }: Status): Snapshot => ({
  self: peerId,
  nodes: new Map(
    (sharding?.runners ?? [{ peerId, name }, ...peers.filter(({ state }) => state !== "down")])
      .map((node) => [node.peerId, sharding === undefined ? node.name : `Runner ${node.name}`])
  ),
  silent: new Set(peers.filter(({ state }) => state === "suspect").map((peer) => peer.peerId)),
  host: sharding === undefined ? host : null
})

const total = ({ nodes: { size } }: Snapshot): string => `(${size} ${size === 1 ? "node" : "nodes"})`

/** `before` is null for the first snapshot. */
const membershipLines = (before: Snapshot | null, now: Snapshot): ReadonlyArray<string> => [
  ...[...before?.nodes ?? []].flatMap(([id, name]) => now.nodes.has(id) ? [] : `${name} left ${total(now)}.`),
  ...[...now.nodes].flatMap(([id, name]) => {
    if (id === now.self) return []
    if (before?.nodes.has(id) !== true) return `${name} joined ${total(now)}.`
    if (before.silent.has(id) === now.silent.has(id)) return []
    return now.silent.has(id) ? `${name} is not responding.` : `${name} is responding again.`
  })
]

const nameOf = (name: string, isSelf: boolean): string => isSelf ? `${name} (this node)` : name

/** For a host that no failover has announced, such as the first one. */
const hostLine = ({ host, nodes, self }: Snapshot): string =>
  `${nameOf(nodes.get(host!) ?? "Another node", host === self)} is the host.`

const causes: Readonly<Record<ReignCause, (previous: string, isWitness: boolean) => string>> = {
  start: () => "after a restart",
  crash: (previous) => `after ${previous} crashed`,
  // A host that was cut off from the majority has kept running, so only another node can have found it silent.
  silence: (previous, isWitness) =>
    `after ${previous} ${isWitness ? "stopped responding" : "lost contact with the other nodes"}`,
  handover: (previous) => `after ${previous} handed over`,
  heal: () => "after the network reconnected"
}

export const failoverLine = ({ cause, from, failoverMs, nothingLost, room, to }: HostChanged, self?: PeerId): string =>
  [
    `${nameOf(to.name, to.self)} is ${from?.peerId === to.peerId ? "still" : "now"} the host${
      room === undefined ? "" : ` of room ${room}`
    }`,
    ` ${
      from?.peerId === to.peerId
        ? causes[cause]("it", false)
        : causes[cause](from?.name ?? "the previous host", from === null || from.peerId !== self)
    }.`,
    failoverMs === null ? "" : ` Failover time: ${Math.round(failoverMs)} ms.`,
    // After a split, the other side may have lost play.
    nothingLost ? ` Nothing was lost${cause === "heal" ? " on this node" : ""}.` : ""
  ].join("")

export interface Setup extends Introduction.Setup {
  readonly quiet: boolean
}

export const quiet = Options.boolean("quiet").pipe(
  Options.withDescription(
    "does not print the introduction, or lines about nodes that join, leave or become the host (or GAME_QUIET=1)"
  ),
  Options.mapEffect((isGiven) =>
    Effect.gen(function*() {
      const level = yield* FiberRef.get(FiberRef.currentMinimumLogLevel)
      if (isGiven || LogLevel.greaterThan(level, LogLevel.Warning)) return true
      return yield* OptionChecks.variable(
        Config.withDefault(Config.boolean("GAME_QUIET"), false),
        "GAME_QUIET takes 1 or 0."
      )
    })
  )
)

/** Polling, unlike an observer, adds no work to a failover. */
const pollEveryMs = 500

const print = (line: string): Effect.Effect<void> =>
  Effect.flatMap(
    Clock.currentTimeMillis,
    (nowMs) => Console.error(`${new Date(nowMs).toTimeString().slice(0, 8)} ${line}`)
  )

const follow = Effect.gen(function*() {
  const { status } = yield* NodeStatus
  const { notices } = yield* GameClient
  let before: Snapshot | null = null
  let announced: PeerId | null = null

  const poll = Effect.gen(function*() {
    const now = snapshotOf(yield* status)
    const lines = [...membershipLines(before, now)]
    // Wait for a second poll, by which time a failover has been announced with its duration.
    if (now.host !== null && now.host !== announced && now.host === before?.host) {
      announced = now.host
      lines.push(hostLine(now))
    }
    before = now
    yield* Effect.forEach(lines, print, { discard: true })
  })

  const failovers = Stream.runForEach(notices, (notice) => {
    if (!("_tag" in notice)) return Effect.void
    // A change of members begins a new epoch under the same host.
    if (notice.cause === "handover" && notice.from?.peerId === notice.to.peerId) return Effect.void
    announced = notice.to.peerId
    // Let the new host's first ticks go out, then report who left before who took over.
    return Effect.delay(Effect.zipRight(poll, print(failoverLine(notice, before?.self))), 50)
  })

  yield* Effect.all([failovers, Effect.repeat(poll, Schedule.spaced(pollEveryMs))], { concurrency: 2 })
})

/** Whether the output is brief, and starts with labelled links. Scripts read the address from the first line instead. */
export const showsLinks = ({ command, quiet }: Setup): boolean => command === "serve" && !quiet && Logging.isTerminal()

export const showPage = (setup: Setup) => showsLinks(setup) ? NodeProgram.showLinks : NodeProgram.showPage

/** Prints the introduction, then reports changes in the cluster until the scope closes. */
export const start = Effect.fnUntraced(function*(setup: Setup) {
  if (setup.quiet) return
  const { page } = yield* WebGateway
  const { name } = yield* NodeIdentity
  const { name: game } = yield* CurrentGame
  const running: Introduction.Running = {
    game,
    name,
    page,
    isShared: (yield* NodeProgram.pagesForOthers).length > 0,
    hasAccounts: (yield* Accounts) !== null,
    keyFile: Logging.mayPrintSecrets() ? undefined : yield* RunningNodes.ownFile
  }
  yield* Console.error((showsLinks(setup) ? Introduction.brief : Introduction.lines)(setup, running).join("\n"))
  // No other node can join a server with the embedded storage.
  if (setup.storage !== "embedded") yield* Effect.forkScoped(follow)
})
