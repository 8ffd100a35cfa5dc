/** The core of a gateway: a `GameClient` for the rooms of all runners. It holds no state that the runners lack. */
import { RunnerStorage } from "@effect/cluster/RunnerStorage"
import { Context, Effect, Layer, Random, Schedule, SubscriptionRef } from "effect"
import { isRetiring } from "../../../core/cluster/Registry.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import { pageOfOwnRooms } from "../../../protocol/OwnRoomOrder.ts"
import { isShowing, showingPrefix } from "../../../protocol/RoomName.ts"
import type { ShardMessage, ShardMessageOf } from "../../../protocol/Shards.ts"
import { awaitsRepair } from "../../../protocol/Subscription.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { OwnRooms, type OwnRoomsService } from "../../../services/clients/OwnRooms.ts"
import { RoomFinder } from "../../../services/clients/RoomFinder.ts"
import { RoomPort } from "../../../services/clients/RoomPort.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import { PlacementError, RoomPlacement, type RoomPlacementService } from "../../../services/cluster/RoomPlacement.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { NodeStatus } from "../../../services/node/NodeStatus.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { type Links, PeerLinks } from "../../../services/PeerLinks.ts"
import { summaryOf } from "../../clients/ClusterPicture.ts"
import * as OverReplica from "../../clients/OverReplica.ts"
import type { RequestTarget, Rooms } from "../../clients/RoomAccess.ts"
import * as RoomFinders from "../../clients/RoomFinders.ts"
import * as Supervision from "../../hosting/faults/Supervision.ts"
import { handleInline } from "../../network/queues/Inline.ts"
import { retry } from "../../network/queues/Retry.ts"
import { select } from "../../network/queues/Select.ts"
import * as RoomPortCalls from "../backend/RoomPortCalls.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import * as Post from "../placement/Post.ts"
import * as Ring from "../placement/Ring.ts"
import { membersOf } from "../placement/Ring.ts"
import * as RoomEntity from "../placement/RoomEntity.ts"
import * as ShardingLinks from "../placement/ShardingLinks.ts"
import * as RoomCalling from "../rooms/RoomCalling.ts"
import * as ClusterMetrics from "../status/ClusterMetrics.ts"
import * as ClusterStatus from "../status/ClusterStatus.ts"
import * as GatewayRooms from "./GatewayRooms.ts"
import * as GatewayView from "./GatewayView.ts"
import { LockoutReports } from "./LockoutReports.ts"
import * as OwnRunner from "./OwnRunner.ts"
import { lacksOnAuth, RunnerReports } from "./RunnerReports.ts"

const retryWhileAway = <A>(call: Effect.Effect<A, PlacementError>): Effect.Effect<A, PlacementError> =>
  retry(call, { schedule: Schedule.spaced(100), while: ({ reason }) => reason === "away" })

/** `RoomFinder` on a gateway, which asks a room's runner because it holds only the rooms of its own clients. */
const makeRoomFinder = (replica: Rooms, requests: RequestTarget, placement: RoomPlacementService) => {
  const exists = (room: RoomId): Effect.Effect<boolean, PlacementError> =>
    Effect.suspend(() =>
      replica.now(room)?.ended === false ? Effect.succeed(true) : retryWhileAway(placement.attach(room)).pipe(
        Effect.as(true),
        Effect.catchIf(RoomEntity.isAbsent, () => Effect.succeed(false))
      )
    )
  return RoomFinders.make(replica, requests, {
    exists,
    isTaken: (room) =>
      Effect.catchIf(
        exists(room),
        ({ reason }) => reason === "outdated" || awaitsRepair(reason),
        () => Effect.succeed(true)
      ),
    open: (room, options) => Effect.asVoid(retryWhileAway(placement.open(room, options))),
    // A runner keeps every room that is being watched.
    keepOpen: () => Effect.void
  })
}

const unanswered = (detail = "The servers cannot list rooms right now. Try again.") =>
  new PlacementError({ reason: "away", detail })

const retryEveryMs = 250
/** Runners may be starting or failing over. This ends before a client's usual timeout, so that it learns the reason. */
const retries = Schedule.upTo(Schedule.spaced(retryEveryMs), 10_000)

/** `OwnRooms` on a gateway. Any runner can read the storage's listings, but only its owner knows a room without one. */
const makeOwnRooms = Effect.fnUntraced(function*(group: string, post: Post.Post, awaitsHandover: () => boolean) {
  const [game, known, call] = yield* Effect.all([CurrentGame, KnownRegistry, RoomCalling.make])
  const handover = Effect.repeat(Effect.void, { while: awaitsHandover, schedule: Schedule.spaced(retryEveryMs) })
  return {
    of: Effect.fnUntraced(function*(accountId, after) {
      const all = membersOf(known.now, group).map(({ peerId }) => peerId)
      const asked = game.lifetime === undefined
        ? all
        : [...yield* Random.shuffle(all.filter((runner) => post.health.get(runner) === "up"))].slice(0, 1)
      if (asked.length === 0) return yield* unanswered()
      const answers = yield* Effect.forEach(
        asked,
        (runner) =>
          Effect.flatMap(
            call(runner, { _tag: "own", accountId, ...after && { after } }),
            (answer) =>
              answer._tag === "own"
                ? Effect.succeed(answer.rooms)
                : unanswered(answer._tag === "refused" ? answer.detail : undefined)
          ),
        { concurrency: "unbounded" }
      )
      const byName = new Map(answers.flat().map((one) => [one.room, one]))
      return pageOfOwnRooms(byName.values(), after)
    }, (asking) => Effect.zipRight(handover, retry(asking, retries)))
  } satisfies OwnRoomsService
})

const checkEveryMs = 250
const clusterEveryMs = 1_000

/** Returns a function that adds the bytes which have arrived from runners since its last call to the metric. */
const byteCounter = (links: Links, { health }: Post.Post, measure: ClusterMetrics.Measure): () => void => {
  let received = new Map<PeerId, number>()
  return () => {
    const before = received
    received = new Map(Array.from(health.keys(), (peer) => [peer, links.received(peer)]))
    measure(
      "received",
      [...received].reduce((sum, [peer, bytes]) => sum + Math.max(0, bytes - (before.get(peer) ?? 0)), 0)
    )
  }
}

export const layer = Layer.scopedContext(Effect.gen(function*() {
  const [game, known, links] = yield* Effect.all([CurrentGame, KnownRegistry, PeerLinks])
  const [post, measure] = yield* Effect.all([Post.make, ClusterMetrics.make])
  const group = Ring.groupOf(game)
  const greeting: ShardMessageOf<"gateway"> = {
    _tag: "gateway",
    group,
    ...((yield* Accounts) !== null && { accounts: true })
  }
  const listing = Layer.succeed(RunnerStorage, ShardingLinks.listing(() => known.now, group, null))
  const sharding = yield* Layer.build(Layer.provide(ShardingLinks.layer(group, null), listing))
  const placement = yield* Effect.provide(RoomEntity.placement(group), sharding)
  const { replica, rooms, states, use, wake, requests } = yield* GatewayRooms.make(group, post, placement, measure)
  const runners = new RunnerReports()
  const view = yield* GatewayView.make(group, post, runners, {
    attached: select(replica, (state) => summaryOf(game, state)),
    isIdle: (room) => rooms.isIdle(room),
    stalled: () => rooms.stalled(clusterEveryMs)
  })
  const { client, giveUpOrphans } = yield* OverReplica.make(replica, requests, view.nameOf)

  const hasRunners = (): boolean => {
    const members = Ring.membersOf(known.now, group)
    return members.length > 0 && members.every(({ peerId }) => view.problemOf(peerId) === null)
  }
  post.activity.busyWhile(() => rooms.all.size > 0 || !hasRunners())
  known.watch(() => rooms.look())
  yield* post.watch((peer, isFresh) => {
    if (!post.health.has(peer)) rooms.expectTakeover(peer)
    if (!isFresh) return
    post.send(peer, greeting)
    rooms.look(peer)
  })
  const handle = (from: PeerId, message: ShardMessage): unknown => {
    if (message._tag !== "events" && message._tag !== "room" && message._tag !== "difference") rooms.flush()
    switch (message._tag) {
      case "events":
        return rooms.events(from, message)
      case "room":
        return rooms.room(from, message)
      case "difference":
        return rooms.difference(from, message)
      case "absent":
        // A standby also answers this if the expected takeover did not happen.
        return rooms.all.get(message.room)?.reign?.host === from && wake(message.room)
      case "lobby":
        return runners.receive(from, message)
      case "registry":
        return known.hear(message)
    }
  }
  yield* handleInline("shard message handler", "shards", (all) => {
    for (const { from, message } of all) handle(from, message)
    rooms.flush()
  })
  yield* supervised("room subscriptions", paced(checkEveryMs, idleMs, Effect.sync(() => rooms.lookAtDue())))

  const lockouts = new LockoutReports()
  const greetAll = (): void => {
    const message = { ...greeting, ...lockouts.take() }
    for (const peer of post.health.keys()) {
      post.send(peer, runners.holdsRoomsOf(peer) ? { ...message, holdsRooms: true } : message)
    }
  }

  const cluster = yield* SubscriptionRef.make(yield* view.current)
  const countBytes = byteCounter(links, post, measure)
  yield* supervised(
    "cluster view",
    paced(
      clusterEveryMs,
      clusterEveryMs,
      Effect.gen(function*() {
        countBytes()
        greetAll()
        yield* SubscriptionRef.set(cluster, yield* view.current)
        yield* giveUpOrphans
      })
    )
  )

  const status = yield* ClusterStatus.make(Effect.map(client.disputed, (inputsDisputed) => {
    const problems = Ring.membersOf(known.now, group).map(({ peerId }) => view.problemOf(peerId))
    const isLinked = problems.some((problem) => problem !== "unreachable")
    // If all runners are reachable but paused, no other gateway can do better, and this one can tell players why.
    const isCutOff = problems.includes("unreachable") &&
      problems.every((one) => one === "unreachable" || one === "paused")
    return {
      rooms: states,
      counters: { ...rooms.logApplier.counters, inputsDisputed },
      role: isLinked ? "peer" : "electing",
      waitsFor: isLinked
        ? null
        : view.awaitsHandover()
        ? ClusterStatus.handover
        : `a runner of ${game.name}, version ${game.version}`,
      notReady: runners.needAccounts()
        ? lacksOnAuth
        : view.awaitsHandover()
        ? null
        : !isLinked
        ? `no runner of ${game.name}, version ${game.version} is reachable`
        : isRetiring(known.now, group)
        ? `all runners of ${game.name}, version ${game.version} are draining`
        : problems.includes(null)
        ? null
        : "no reachable runner can use the cluster storage",
      isServing: !runners.needAccounts() &&
        (view.awaitsHandover() || (isLinked && !isRetiring(known.now, group) && !isCutOff)),
      isDrained: false
    }
  }))
  return Context.make(NodeStatus, yield* OwnRunner.including(status)).pipe(
    Context.add(RoomPlacement, placement),
    Context.add(RoomPort, yield* RoomPortCalls.make(group, post)),
    Context.add(RoomFinder, yield* makeRoomFinder(replica, requests, placement)),
    Context.add(OwnRooms, yield* makeOwnRooms(group, post, view.awaitsHandover)),
    Context.merge(ServedClient.contextOf({
      ...client,
      runners: {
        rooms: runners.rooms,
        needAccounts: runners.needAccounts,
        count: () => Ring.membersOf(known.now, group).length,
        hasLostAny: () => {
          const running = known.now.members.filter(({ peerId }) => post.health.get(peerId) === "up").length
          return running === 0 || running < known.now.joined
        },
        keepSeat: (room, token) => lockouts.add(room, token),
        refusedUnknown: () => lockouts.isFull = true,
        leave: () => {
          lockouts.isLeaving = true
          greetAll()
        }
      },
      cluster: cluster.changes,
      // These servers show no replays, and must not open an ordinary room under such a name.
      open: (room, options) => isShowing(room) ? Effect.void : client.open(room, options),
      take: (room, player) =>
        isShowing(room)
          ? new SeatError({
            reason: "refused",
            explanation: `Room names that start with ${showingPrefix} are reserved.`
          })
          : Effect.zipRight(use(room), client.take(room, player))
    }))
  )
})).pipe(Layer.provide(Supervision.layerGateway))
