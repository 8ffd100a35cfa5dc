/** The core of a runner: it hosts the rooms of its own shards and is the standby for those of other runners. */
import * as Entity from "@effect/cluster/Entity"
import { RunnerStorage } from "@effect/cluster/RunnerStorage"
import { Context, Effect, Layer, Schema } from "effect"
import { LostGateways } from "../../core/cluster/Lockouts.ts"
import { Membership } from "../../core/cluster/Membership.ts"
import { memberOf, placementOf } from "../../core/cluster/Registry.ts"
import { SoleMembership } from "../../core/cluster/SoleMembership.ts"
import { rulesOf } from "../../core/host/RulesId.ts"
import { suspendedMax } from "../../core/host/sequencer/Lifecycle.ts"
import { pendingIn } from "../../core/room/Outbox.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { type PeerId, RoomId } from "../../protocol/Ids.ts"
import { shardedRoomsMax } from "../../protocol/Limits.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { AdvertisedPlace } from "../../protocol/Registry.ts"
import type { ShardMessage, ShardMessageOf } from "../../protocol/Shards.ts"
import { Accounts } from "../../services/clients/Accounts.ts"
import { Capacity } from "../../services/clients/Capacity.ts"
import { RoomPort } from "../../services/clients/RoomPort.ts"
import { ClusterStorage } from "../../services/cluster/ClusterStorage.ts"
import { Drain } from "../../services/cluster/Drain.ts"
import type { Placement, PlacementError } from "../../services/cluster/RoomPlacement.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { EffectHandler, unhandled } from "../../services/host/EffectHandler.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { NodeStatus } from "../../services/node/NodeStatus.ts"
import { apart, supervised, Supervisor } from "../../services/node/Supervisor.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import * as Delivery from "../hosting/backend/Delivery.ts"
import * as Supervision from "../hosting/faults/Supervision.ts"
import * as ReplayWriter from "../hosting/replays/ReplayWriter.ts"
import { freshNonce, saltOf } from "../hosting/Seeds.ts"
import * as StateAudit from "../hosting/StateAudit.ts"
import { nonce } from "../network/links/LinkPlace.ts"
import { handleInline } from "../network/queues/Inline.ts"
import { OutboxIndex } from "./archive/OutboxIndex.ts"
import * as StoredRooms from "./archive/StoredRooms.ts"
import * as RoomPortCalls from "./backend/RoomPortCalls.ts"
import { KnownRegistry } from "./placement/KnownRegistry.ts"
import * as MembershipDriver from "./placement/MembershipDriver.ts"
import * as Placing from "./placement/Placing.ts"
import * as Post from "./placement/Post.ts"
import { groupOf, shardOf } from "./placement/Ring.ts"
import { away, Room as RoomEntity } from "./placement/RoomEntity.ts"
import * as ShardingLinks from "./placement/ShardingLinks.ts"
import { ActionWrites } from "./rooms/ActionWrites.ts"
import * as Lobby from "./rooms/Lobby.ts"
import * as PeriodicTasks from "./rooms/PeriodicTasks.ts"
import { Shards } from "./rooms/Shards.ts"
import * as Storing from "./rooms/Storing.ts"
import type { Wake } from "./rooms/Waking.ts"
import type { RunnerContext } from "./RunnerContext.ts"
import * as ClusterMetrics from "./status/ClusterMetrics.ts"
import * as ClusterStatus from "./status/ClusterStatus.ts"

const unguardedGateway =
  "Refusing a gateway that admits everybody: this runner has onAuth. Start it with the same --server."

const gatewayRefusal = {
  _tag: "lobby",
  number: 0,
  rooms: [],
  gateways: [],
  problem: "paused",
  needsAccounts: true
} as const

/**
 * A gateway without `onAuth` would admit everybody, so a runner that has the hook does not serve it. Returns a function
 * that checks a gateway's greeting, and answers it if the gateway is refused.
 */
const makeGatewayGuard = Effect.fnUntraced(function*(post: Post.Post) {
  const hasAccounts = (yield* Accounts) !== null
  const logged = new Set<PeerId>()
  return (gateway: PeerId, { accounts }: ShardMessageOf<"gateway">): boolean => {
    if (!hasAccounts || accounts === true) return true
    for (const peer of logged) if (!post.health.has(peer)) logged.delete(peer)
    if (!logged.has(gateway)) post.run(Effect.annotateLogs(Effect.logError(unguardedGateway), { gateway }))
    logged.add(gateway)
    post.send(gateway, gatewayRefusal)
    return false
  }
})

const isRoom = Schema.is(RoomId)

/** A runner's handlers for the `Room` entity. @effect/cluster runs one call per room at a time. */
const entityLayer = ({ group, ruleRunner }: RunnerContext, shards: Shards, wake: Wake) =>
  RoomEntity.toLayer(Effect.gen(function*() {
    const known = yield* KnownRegistry
    const capacity = yield* Capacity
    const room = (yield* Entity.CurrentAddress).entityId.slice(group.length + 1) as RoomId

    const status = Effect.suspend((): Effect.Effect<Placement, PlacementError> => {
      const shard = isRoom(room) ? shards.owned.get(shardOf(group, room)) : undefined
      shards.flush()
      return shard === undefined ? away : Effect.succeed({
        reign: shards.reignOf(shard),
        standby: memberOf(known.now, shard.lock.standby)?.peerId ?? null,
        isOpen: shards.rooms.get(room)?.state.ended === false,
        free: Math.max(
          0,
          Math.min(shardedRoomsMax, capacity.rooms + Math.min(shards.suspended, suspendedMax)) - shards.rooms.size
        )
      })
    })

    const load = (options?: RoomOptions | null, purpose: "player" | "close" = "player") =>
      isRoom(room) ? Effect.zipRight(wake(room, options, purpose), status) : away

    const close = Effect.suspend(() => {
      if (ruleRunner.stop.isOn) return away
      const hosted = shards.rooms.get(room)
      if (hosted?.state.ended === false) shards.order(hosted, [{ _tag: "ended", why: "closed" }])
      return status
    })

    return {
      Status: () => status,
      Attach: () => load(),
      Open: ({ payload }) => load(payload.options),
      Close: () => Effect.zipRight(load(undefined, "close"), close)
    }
  }))

/**
 * Delivers the effects of a runner's rooms. Returns the index that journal writes must keep, or null if the runner has
 * no effects to deliver.
 */
const startEffectDelivery = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing.Storing) {
    if ((yield* EffectHandler) === null) {
      if (context.game.Effect === undefined) return null
      yield* Effect.logWarning(unhandled)
    }
    const { peerId } = yield* NodeIdentity
    const index = new OutboxIndex(context, shards, storing)
    yield* Delivery.start({
      hosted: Effect.sync(() => shards.awake().flatMap(({ state }) => state.sealed === undefined ? state : [])),
      // The standby holds what has been shown, and the journal outlives them both.
      safeSeq: ({ room }) => {
        const hosted = shards.rooms.get(room)
        return Math.min(hosted?.audience.shown?.seq ?? 0, hosted?.journal.kept ?? 0)
      },
      settle: (room, settlement) =>
        Effect.sync(() => {
          const hosted = shards.rooms.get(room)
          const reign = shards.reignOver(room)
          if (reign === null) return false
          const message = { _tag: "settle", reign, room, ...settlement } as const
          if (hosted === undefined) {
            if (reign.host !== peerId) context.post.sendInput(reign.host, message)
            return false
          }
          // The next version delivers a sealed room's effects again, with the same keys.
          if (hosted.state.sealed !== undefined) return false
          if (hosted.state.ended || !pendingIn(hosted.state).some(({ key }) => key === settlement.key)) return false
          shards.handleRequest(peerId, message)
          shards.flush()
          return true
        }),
      isOnlyHolder: Effect.sync(() => [...shards.rooms.values()].some((room) => room.journal.kept < room.pendingAtSeq))
    })
    return index
  }
)

export interface Options {
  /**
   * What waits for the storage before clients see it.
   * - `actions`: everything but plain ticks, which are written every 100 ms.
   * - `ack`: everything. Committed games always use it.
   * - A number: nothing. It is the milliseconds between writes, and so the play that is lost if a room's owner and standby
   *   die together. Moves still wait for the embedded storage.
   * @default "actions"
   */
  readonly journalSync?: number | "actions" | "ack" | undefined
  /**
   * Takes back the rooms that have moved to this newer version of the game, as they were before the migration. It begins
   * once all runners of that version have stopped.
   */
  readonly undoVersion?: number | undefined
  /**
   * For simulator oracles: called with each state when it becomes visible to clients, and the milliseconds since it was
   * ordered.
   */
  readonly released?: ((state: RoomState, ageMs: number) => void) | undefined
  /** Where others reach this runner, if not where its links listen. */
  readonly advertised?: AdvertisedPlace | undefined
}

const usualWriteMs = 100
const checkEveryMs = 50
/** Time limit for handing over on shutdown. With a server's other steps, it fits into the 30 s that orchestrators usually allow. */
const drainWithinMs = 15_000
const lastWriteWithinMs = 2_000
const snapshotsWithinMs = 4_000

const removed = "The other runners considered this runner dead and took over its rooms. Rejoining."
const resigned =
  "This runner reaches no gateway and is cut off from other runners, so it gave up its rooms. Check its network."

const makeContext = Effect.fnUntraced(
  function*({ advertised, journalSync, released = () => {}, undoVersion }: Options) {
    const [game, { name, peerId }, links, post] = yield* Effect.all([CurrentGame, NodeIdentity, PeerLinks, Post.make])
    const group = groupOf(game)
    const handler = yield* EffectHandler
    const { address, port } = links.place
    const logRefusal = StateAudit.refusals(game)
    const config = yield* ClusterConfig
    const measure = yield* ClusterMetrics.make
    const { isExclusive, outageMs } = yield* ClusterStorage
    const isThere = (peer: PeerId): boolean => post.health.get(peer) === "up"
    const self = { peerId, name, group, address, port, ...advertised, process: nonce() }
    return {
      game,
      group,
      post,
      released,
      config,
      measure,
      rules: rulesOf(game),
      undoVersion: undoVersion ?? config.undoVersion,
      membership: isExclusive ? new SoleMembership(self) : new Membership(self, outageMs, post.health),
      gateways: new Set<PeerId>(),
      outage: { atMs: -Infinity },
      reigned: (state, reign, cause) => ({
        _tag: "reigned",
        reign,
        cause,
        nonce: freshNonce(),
        ...saltOf(game, handler, state)
      }),
      waitsForJournal: journalSync === "ack" || game.ordering === "committed",
      counters: { inputsApplied: 0, inputsDuplicate: 0, inputsInvalid: 0 },
      nowMs: post.nowMs,
      wallMs: post.wallMs,
      isThere,
      lostGateways: new LostGateways(isThere),
      reject: (peer, detail) => void post.run(links.reject(peer, detail)),
      refused: (state) => post.run(logRefusal(state)),
      unloaded: (state) => {
        const { room, why } = state
        if (why === "expired") post.run(Effect.annotateLogs(Effect.logInfo("room expired"), { room }))
        else if (phaseOf(state).takesEvents) measure("passivations", 1)
      },
      replays: (yield* ReplayWriter.make) ?? undefined,
      ruleRunner: (yield* Supervision.Supervision).ruleRunner
    } satisfies RunnerContext as RunnerContext
  }
)

const noteLockouts = (
  { lostGateways, nowMs }: RunnerContext,
  { rooms }: Shards,
  gateway: PeerId,
  { isFull, isLeaving, waiting = [] }: ShardMessageOf<"gateway">
): void => {
  if (isLeaving) lostGateways.lost(gateway, nowMs())
  if (isFull) lostGateways.wasFull(nowMs())
  for (const [room, token] of waiting) rooms.get(room)?.keepSeat(token)
}

/** Starts the handlers for registry changes, peer messages and timers. */
const listen = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, placing: Placing.Placing, storing: Storing.Storing) {
    const { gateways, group, membership, post } = context
    const { replication, standby } = shards
    const known = yield* KnownRegistry
    const membershipDriver = yield* MembershipDriver.make(context, storing)
    const lobby = yield* Lobby.make(context, shards, storing)
    const admitsGateway = yield* makeGatewayGuard(post)
    const supervision = yield* Supervision.Supervision
    const { peerId: self } = yield* NodeIdentity
    yield* supervision.reportHalts((say, { room }) =>
      Effect.sync(() => {
        const reign = shards.reignOver(room)
        if (reign?.host === self) shards.handleRequest(self, say(reign))
        else if (reign !== null) post.sendInput(reign.host, say(reign))
      })
    )
    const isRunner = (peer: PeerId) => known.now.members.some(({ peerId }) => peerId === peer)

    let before = known.now
    known.watch((registry) => {
      const wasMember = membership.me !== undefined
      post.spread()
      membership.learn(registry, post.nowMs())
      shards.learn(registry)
      shards.flush()
      // A successor's challenges change the registry every second, which must not make this runner unready.
      if (!membership.isAwaited(post.nowMs()) || placementOf(registry) !== placementOf(before)) placing.changed()
      before = registry
      if (wasMember && membership.me === undefined && !shards.isStopped) {
        membershipDriver.changed()
        post.run(Effect.logWarning(membership.hasResigned ? resigned : removed))
      }
    })
    yield* post.watch((peer, isFresh) => {
      post.spread()
      if (isFresh) replication.relinked(peer)
      if (gateways.has(peer) && ![...gateways].some(context.isThere)) context.outage!.atMs = post.nowMs()
      if (gateways.has(peer) && !context.isThere(peer)) context.lostGateways.lost(peer, post.nowMs())
      if (!post.health.has(peer)) {
        gateways.delete(peer)
        replication.unlinked(peer)
      }
      if (isRunner(peer)) membershipDriver.changed()
      placing.changed()
    })

    const handle = (from: PeerId, message: ShardMessage): unknown => {
      if (message._tag !== "steps" && message._tag !== "held") standby.batch.flush()
      switch (message._tag) {
        case "steps":
          return standby.steps(from, message)
        case "held":
          return replication.held(from, message)
        case "copy":
          return standby.copy(from, message)
        case "gateway":
          if (message.group !== group || !post.health.has(from)) return
          if (!gateways.has(from)) return admitsGateway(from, message) && gateways.add(from)
          noteLockouts(context, shards, from, message)
          return lobby.greeted(from, message.holdsRooms === true)
        case "watch":
          return gateways.has(from) && replication.watch(from, message)
        case "unwatch":
          return shards.rooms.get(message.room)?.unwatch(from)
        case "registry":
          if (!isRunner(from)) return
          post.versions.set(from, Math.max(post.versions.get(from) ?? 0, message.version))
          return known.hear(message)
        case "pulse":
          membership.heard(from, message)
          return membershipDriver.look()
      }
    }
    yield* handleInline("shard message handler", "shards", (all) => {
      for (const { from, message } of all) handle(from, message)
      standby.batch.flush()
      shards.flush()
      if (all.some(({ message }) => message._tag === "held")) placing.look()
    })
    yield* handleInline("input handler", "input", (all) => {
      shards.handleRequests(all)
      shards.flush()
    })
    yield* supervised(
      "membership check",
      paced(checkEveryMs, idleMs, Effect.sync(membershipDriver.look))
    )
    yield* supervised("lobby publisher", paced(1_000, 1_000, lobby.publish))
    yield* supervised("state audit", paced(1_000, idleMs, PeriodicTasks.auditing(context, shards)))
    yield* membershipDriver.start
  }
)

const until = (holds: () => boolean, withinMs: number) =>
  Effect.timeoutOption(Effect.repeat(Effect.sleep(checkEveryMs), { until: holds }), withinMs)

const drain = ({ membership, post }: RunnerContext): void => {
  membership.wantsToDrain = true
  post.activity.stir()
}

/** Hands over what other runners can take, writes the rest to the journal and leaves the cluster. */
const retire = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, isRelieved: () => boolean, storing: Storing.Storing) {
    const { membership } = context
    drain(context)
    yield* until(() => isRelieved() || storing.trouble() !== null, drainWithinMs)
    shards.isStopped = true
    yield* until(
      () => [...shards.rooms.values()].every(({ journal, state }) => journal.kept === state.seq),
      lastWriteWithinMs
    )
    // The next runner may have other rules, which would drop the ticks after the last snapshot.
    const isClosed = () => [...shards.rooms.values()].filter((room) => !room.closeJournal()).length === 0
    if (storing.trouble() === null && !isClosed()) yield* until(isClosed, snapshotsWithinMs)
    const rooms =
      [...shards.rooms.values()].filter(({ audience, journal }) => (audience.shown?.seq ?? 0) > journal.kept).length
    const reason = storing.trouble()
    if (rooms > 0 && reason !== null) {
      yield* Effect.annotateLogs(Effect.logError("stopping with unsaved rooms"), { rooms, reason })
    }
    if (membership.me !== undefined) {
      yield* storing.commit({ _tag: "say", by: membership.me.number, what: "leaving" })
    }
    // Give the other runners time to learn of this before the links close.
    yield* Effect.sleep(checkEveryMs)
  }
)

/** When its scope closes, the runner first drains for up to 15 s. */
export const layer = (options: Options = {}) =>
  Layer.scopedContext(Effect.gen(function*() {
    const { journalSync = "actions" } = options
    const storesActions = journalSync === "actions" || (yield* ClusterStorage).isExclusive
    const actionWrites = new ActionWrites(({ lock }): boolean =>
      storesActions || membership.needsJournal(lock, nowMs())
    )
    const context = { ...yield* makeContext(options), actionWrites }
    const { counters, game, group, measure, membership, nowMs, waitsForJournal } = context
    const shards = new Shards(context)
    const storing = yield* Storing.make(membership, nowMs, measure)
    shards.storesMoves = storesActions || waitsForJournal
    shards.isStorageDown = () => shards.storesMoves && storing.trouble() !== null
    const placing = yield* Placing.make(context, shards, storing)
    context.post.activity.busyWhile(() => shards.rooms.size > 0 || !placing.isReady() || storing.trouble() !== null)
    yield* listen(context, shards, placing, storing)
    yield* supervised("room ticker", PeriodicTasks.ticking(context, shards, placing.look))
    const index = yield* startEffectDelivery(context, shards, storing)
    const stored = yield* StoredRooms.start(context, shards, storing, index)
    const isRelieved = () => placing.isRelieved() && stored.isDone()
    const writeEveryMs = waitsForJournal
      ? Math.min(25, 250 / game.tickRate)
      : typeof journalSync === "number"
      ? journalSync
      : usualWriteMs
    const write = PeriodicTasks.journaling(context, shards, storing, index)
    yield* supervised("journal writer", paced(writeEveryMs, idleMs, actionWrites.includeAll))
    yield* supervised("action writer", actionWrites.run(shards, write))
    yield* Layer.build(
      Layer.effectDiscard(ShardingLinks.serve).pipe(
        Layer.provide(entityLayer(context, shards, stored.wake)),
        Layer.provide(ShardingLinks.layer(group, { group, peerId: (yield* NodeIdentity).peerId })),
        Layer.provide(Layer.succeed(RunnerStorage, placing.storage))
      )
    )
    // After an internal failure, skip draining: a takeover by the standbys is faster.
    const { failure } = yield* Supervisor
    yield* Effect.addFinalizer(() => apart(Effect.raceFirst(failure, retire(context, shards, isRelieved, storing))))

    const status = yield* ClusterStatus.make(
      Effect.sync(() => {
        const hasLease = membership.hasLease(nowMs())
        const rooms = (): ReadonlyArray<RoomState> => PeriodicTasks.shownOf(shards)
        const trouble = storing.trouble()
        const awaitsHandover = membership.awaitsHandover(nowMs())
        return {
          rooms,
          counters,
          role: hasLease ? "host" : "electing",
          waitsFor: trouble ?? (hasLease
            ? null
            : awaitsHandover
            ? ClusterStatus.handover
            : "links to all other runners, or the expiry of their leases"),
          ...(trouble !== null && { storage: "waiting" as const }),
          ...(stored.closedRooms() !== null && { closedRooms: stored.closedRooms()! }),
          // The cause can name the database's address or user, so it is only in the status and the log.
          notReady: trouble !== null
            ? `the storage is failing to ${storing.problems().read === null ? "write" : "read"}`
            : membership.wantsToDrain
            ? "this runner is draining"
            : awaitsHandover
            ? null
            : !hasLease
            ? "this runner has not joined the cluster, or is cut off from it"
            : stored.isUndoing()
            ? "this runner is undoing an update"
            : placing.isReady()
            ? null
            : "shards are still moving or being copied to their standbys",
          isDrained: membership.wantsToDrain && isRelieved() &&
            rooms().every((state) => state.seats.length + pendingIn(state).length === 0)
        }
      }),
      stored.answer
    )
    return Context.make(NodeStatus, status).pipe(
      Context.add(Drain, { begin: Effect.sync(() => drain(context)) }),
      Context.add(RoomPort, yield* RoomPortCalls.make(group, context.post, stored.answer)),
      Context.add(RunnerStorage, placing.storage)
    )
  })).pipe(Layer.provide(Supervision.layer))
