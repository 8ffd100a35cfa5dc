/** The core of a gateway: a `GameClient` for the rooms of all runners. It holds no state that the runners lack. */
import { RunnerStorage } from "@effect/cluster/RunnerStorage"
import { Context, Effect, Layer, SubscriptionRef } from "effect"
import { isRetiring } from "../../core/cluster/Registry.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ShardMessage, ShardMessageOf } from "../../protocol/Shards.ts"
import { Accounts } from "../../services/clients/Accounts.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { OwnRooms } from "../../services/clients/OwnRooms.ts"
import { RoomFinder } from "../../services/clients/RoomFinder.ts"
import { RoomPort } from "../../services/clients/RoomPort.ts"
import { RoomPlacement } from "../../services/cluster/RoomPlacement.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { idleMs, paced } from "../../services/node/Activity.ts"
import * as Complete from "../../services/node/Complete.ts"
import { NodeStatus } from "../../services/node/NodeStatus.ts"
import { organ } from "../../services/node/Organs.ts"
import { summaryOf } from "../clients/ClusterPicture.ts"
import * as OverReplica from "../clients/OverReplica.ts"
import * as ClusterMetrics from "../cluster/ClusterMetrics.ts"
import * as ClusterStatus from "../cluster/ClusterStatus.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import * as Post from "../cluster/Post.ts"
import * as Ring from "../cluster/Ring.ts"
import * as RoomEntity from "../cluster/RoomEntity.ts"
import * as RoomPortCalls from "../cluster/RoomPortCalls.ts"
import * as ShardingLinks from "../cluster/ShardingLinks.ts"
import { hidePrivate } from "../engine/PrivateServices.ts"
import { handleInline } from "../queues/Inline.ts"
import { select } from "../queues/Select.ts"
import * as Attaching from "./Attaching.ts"
import * as GatewayFinder from "./GatewayFinder.ts"
import * as GatewayOwnRooms from "./GatewayOwnRooms.ts"
import * as GatewayView from "./GatewayView.ts"
import * as OwnRunner from "./OwnRunner.ts"
import { lacksOnAuth, RunnerReports } from "./RunnerReports.ts"

const lookEveryMs = 250
const clusterEveryMs = 1_000

/** Returns a function that adds the bytes which have arrived from runners since its last call to the metric. */
const byteCounter = (links: Complete.PeerLinks, { health }: Post.Post, measure: ClusterMetrics.Measure): () => void => {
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
  const [game, known, links] = yield* Effect.all([CurrentGame, KnownRegistry, Complete.PeerLinks])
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
  const { replica, rooms, states, use, wake, requests } = yield* Attaching.make(group, post, placement, measure)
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
    if (message._tag !== "events") rooms.batch.flush()
    switch (message._tag) {
      case "events":
        return rooms.events(from, message)
      case "room":
        return rooms.room(from, message)
      case "record":
        return rooms.record(from, message)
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
    rooms.batch.flush()
  })
  yield* organ("room subscriptions", paced(lookEveryMs, idleMs, Effect.sync(() => rooms.lookAtDue())))

  const cluster = yield* SubscriptionRef.make(yield* view.current)
  const countBytes = byteCounter(links, post, measure)
  yield* organ(
    "cluster view",
    paced(
      clusterEveryMs,
      clusterEveryMs,
      Effect.gen(function*() {
        countBytes()
        for (const peer of post.health.keys()) {
          post.send(peer, runners.holdsRoomsOf(peer) ? { ...greeting, holdsRooms: true } : greeting)
        }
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
      counters: { ...rooms.folding.counters, inputsDisputed },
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
    Context.add(RoomFinder, yield* GatewayFinder.make(replica, requests, placement)),
    Context.add(OwnRooms, yield* GatewayOwnRooms.make(group, post, view.awaitsHandover)),
    Context.add(GameClient, {
      ...client,
      runners,
      cluster: cluster.changes,
      take: (room, player) => Effect.zipRight(use(room), client.take(room, player))
    })
  )
})).pipe(hidePrivate)
