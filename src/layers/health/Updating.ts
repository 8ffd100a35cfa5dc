/** Connects `core/sync/Update` to a node's game, journal and election. */
import { Effect, Option } from "effect"
import { ofThisUpdate } from "../../core/journal/Carrying.ts"
import { contains, type RoomState } from "../../core/Room.ts"
import { isEndOf } from "../../core/RoomStore.ts"
import type { RecentPeer } from "../../core/sync/RecentPeers.ts"
import type { AwaitedNodes, Need, Wait } from "../../core/sync/Update.ts"
import { migratesFrom } from "../../games/Migrate.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import type { ElectionService } from "../../services/Election.ts"
import { FailureDetector } from "../../services/FailureDetector.ts"
import { Journal } from "../../services/Journal.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { errand } from "../../services/Organs.ts"
import { TabPresence } from "../../services/TabPresence.ts"
import { inline } from "../queues/Subscribers.ts"
import { failures } from "../sockets/FailedMigrations.ts"
import * as OtherProtocols from "../sockets/OtherProtocols.ts"

const restartMs = 60_000
/** Dials repeat at least every two seconds on a LAN, and less often through a meeting server. */
const silentMs = { lan: 5_000, internet: 15_000 }
const lookEveryMs = 500

const never = (): null => null

/** A tab has its own record of its peers, and waits until its player decides otherwise (see `core/tab/LastSeenPeers`). */
const isTab: Effect.Effect<boolean> = Effect.map(TabPresence, (presence) => presence() !== null)

/** After a crash, the record of the peers is outdated, and only `members` and the seats tell who was there. */
const companyOf = (
  old: ReadonlyArray<RoomState>,
  members: ReadonlyArray<PeerId>,
  peers: ReadonlyArray<RecentPeer>
): Map<PeerId, string> => {
  const company = new Map(members.map((id) => [id, id.slice(0, 8)]))
  for (const { awaySince, node, profile } of old.flatMap(({ seats }) => seats)) {
    if (awaySince === null) company.set(node, profile.name)
  }
  for (const { hasLeft, name, peerId } of peers) if (!hasLeft || company.has(peerId)) company.set(peerId, name)
  return company
}

/** Returns a function that names the nodes whose update this one waits for (see `Update.awaited`). */
export const awaited: Effect.Effect<() => AwaitedNodes | null, never, NodeIdentity> = Effect.gen(function*() {
  const game = Option.getOrNull(yield* Effect.serviceOption(CurrentGame))
  const { before, ends, isUndo = false, peers = [], rooms, unmigrated = [] } = (yield* Journal).found
  const isUnplayed = rooms.every(({ migrated, seq }) => migrated?.seq === seq)
  const isUpdate = game?.migrations !== undefined && (before !== undefined || isUnplayed)
  if (game?.ordering !== "tick" || !(isUpdate || isUndo)) return never
  const { acceptedBefore, name, peerId } = yield* NodeIdentity
  const { nowMs, update } = yield* OtherProtocols.ofNode
  const config = Option.getOrNull(yield* Effect.serviceOption(ClusterConfig))
  const failed = (yield* failures).map(({ old }) => old)
  const unfinished = ofThisUpdate(unmigrated, [...before ?? [], ...rooms]).filter(({ problem }) =>
    problem === undefined
  )
  const old = [...before ?? rooms, ...failed, ...unfinished.map((one) => one.old)]
  const members = unfinished.length > 0 ? acceptedBefore?.members ?? [] : []
  // The order in which the nodes left the newer version says nothing about their old logs.
  const company = companyOf(old, members, isUndo ? peers.map((peer) => ({ ...peer, hasLeft: false })) : peers)
  company.delete(peerId)
  // The last member of a majority has acknowledged events that no other node has.
  const crashedLast = config?.quorum === true && members.length === 1 && members[0] === peerId
  const hadPeers = peers.length > 0 || (crashedLast && acceptedBefore?.removed !== undefined)
  const wait: Wait = {
    migratesFrom: (version) => migratesFrom(game, version),
    company: old.length === 0 ? null : company,
    failed: failed.length > 0 || crashedLast
      ? { name, hadPeers, needs: crashedLast ? "old version" : "correction" }
      : null,
    isUndo,
    holds: (head) =>
      rooms.some((own) => own.room === head.room && own.seed === head.seed && contains(own, head))
      || ends.some((end) => end.room === head.room && isEndOf(end, head)),
    silentMs: config?.isInternet === true ? silentMs.internet : silentMs.lan,
    restartMs: (yield* isTab) ? 0 : restartMs
  }
  if (!update.isOver && (isUndo || config?.quorum !== true)) update.unsynced = wait
  return () => update.awaited(wait, nowMs())
})

const wording: Record<Need, { readonly what: string; readonly why: string }> = {
  "version": {
    what: "this version",
    why:
      "the match may have continued there. Without a quorum, this node waits up to a minute for one that has stopped."
  },
  "correction": {
    what: "a corrected migration",
    why: "a log that cannot be migrated may be the newest one. The match is kept. To undo the update instead, "
      + "stop the updated nodes and then start the old version."
  },
  "old version": {
    what: "the old version",
    why: "it crashed with moves that no other node has. Stop that version cleanly, and then update again. "
      + "To give those moves up instead, stop the node and move its newest .aside file out of the journal."
  }
}

export const describe = ({ names, needs }: AwaitedNodes): string =>
  `${names.join(", ")} to restart with ${wording[needs].what}`

/** Logs the wait, ends it when the node has a host, and records the peers for the next update. */
export const watch = Effect.fnUntraced(function*({ watch }: Pick<ElectionService, "watch">) {
  const [now, { nowMs, update }, { found, keepPeers }] = [yield* awaited, yield* OtherProtocols.ofNode, yield* Journal]
  yield* watch(({ role }) => Effect.sync(() => update.isOver ||= role !== "electing"))
  yield* (yield* FailureDetector).watch(inline((change) => {
    if (change._tag === "down") update.peers.down(change.peerId, change.reason === "left", nowMs())
    else if (change._tag === "up" && change.peer.incarnation > 0) update.peers.up(change.peer.peerId, change.peer.name)
  }))
  const record = Effect.sync(() => keepPeers?.(update.peersToKeep(found.peers ?? [], nowMs())))
  if (!(yield* isTab)) yield* Effect.addFinalizer(() => record)
  if (now === never) return
  const report = Effect.gen(function*() {
    for (let told: AwaitedNodes | null = null; !update.isOver; yield* Effect.sleep(lookEveryMs)) {
      const next = now()
      const isNews = next?.names.some((name) => told?.needs !== next.needs || !told.names.includes(name))
      if (next && isNews) yield* Effect.logWarning(`Waiting for ${describe(next)}, because ${wording[next.needs].why}`)
      told = next
    }
  })
  yield* errand("update report", report)
})
