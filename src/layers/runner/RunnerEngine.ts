/** A runner, between its links and its storage: it hosts the rooms of its shards, and stands by for those of others. */
import { RunnerStorage } from "@effect/cluster/RunnerStorage"
import { Cause, Context, Effect, Layer } from "effect"
import { Membership } from "../../core/standby/Membership.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ShardMessage } from "../../protocol/Shards.ts"
import { guard } from "../../protocol/Validation.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { ClusterStorage } from "../../services/ClusterStorage.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Drain } from "../../services/Drain.ts"
import { MessageQueues } from "../../services/MessageQueues.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { NodeStatus } from "../../services/NodeStatus.ts"
import { apart, every, organ, Organs, repeatedly } from "../../services/Organs.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import * as ClusterMetrics from "../cluster/ClusterMetrics.ts"
import * as ClusterStatus from "../cluster/ClusterStatus.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import * as Post from "../cluster/Post.ts"
import { groupOf } from "../cluster/Ring.ts"
import * as ShardingLinks from "../cluster/ShardingLinks.ts"
import { nonce } from "../links/LinkPlace.ts"
import * as Chores from "./Chores.ts"
import * as Enrolment from "./Enrolment.ts"
import * as Opening from "./Opening.ts"
import * as Placing from "./Placing.ts"
import { type Ground, Shards } from "./Shards.ts"
import * as Storing from "./Storing.ts"

export interface Options {
  /**
   * Milliseconds between two writes to the journal: so much play is lost when a room's owner and standby die together. `ack`: screens
   * see nothing before the journal has it, as always in a committed game. Default: 100.
   */
  readonly journalSync?: number | "ack" | undefined
  /** For oracles: told of each state that screens may see from now on, and how many milliseconds ago it was ordered. */
  readonly released?: Ground["released"] | undefined
}

const lookEveryMs = 50
/** A runner that is to end hands over for so long at most: less than orchestrators wait before they kill. */
const drainWithinMs = 20_000
const lastWriteWithinMs = 2_000

const groundOf = Effect.fnUntraced(function*({ journalSync, released = () => {} }: Options) {
  const [game, { name, peerId }, links, post] = yield* Effect.all([CurrentGame, NodeIdentity, PeerLinks, Post.make])
  const group = groupOf(game)
  const { address, port } = links.place
  return {
    game,
    group,
    post,
    released,
    config: yield* ClusterConfig,
    measure: yield* ClusterMetrics.make,
    membership: new Membership(
      { peerId, name, group, address, port, process: nonce() },
      (yield* ClusterStorage).outageMs,
      post.health
    ),
    gateways: new Set<PeerId>(),
    waitsForJournal: journalSync === "ack" || game.ordering === "committed",
    counters: { inputsApplied: 0, inputsDuplicate: 0 },
    nowMs: post.nowMs,
    isInput: guard(game.Input),
    isState: guard(game.State),
    isThere: (peer) => post.health.get(peer) === "up",
    reject: (peer, detail) => post.run(links.reject(peer, detail)),
    threw: (room, thrown) =>
      post.run(Effect.logError(`room ${room} has ended: the rules of ${game.name} have failed`, Cause.die(thrown)))
  } satisfies Ground as Ground
})

/** Hears the registry, peers and time. */
const listen = Effect.fnUntraced(
  function*(ground: Ground, shards: Shards, placing: Placing.Placing, storing: Storing.Storing) {
    const { gateways, group, membership, post } = ground
    const [known, queues] = yield* Effect.all([KnownRegistry, MessageQueues])
    const enrolment = yield* Enrolment.make(ground, storing)
    const isRunner = (peer: PeerId) => known.now.members.some(({ peerId }) => peerId === peer)

    known.watch((registry) => {
      const wasMember = membership.me !== undefined
      post.spread()
      membership.learn(registry, post.nowMs())
      shards.learn(registry)
      shards.flush()
      placing.changed()
      if (wasMember && membership.me === undefined && !shards.isStopped) {
        enrolment.changed()
        post.run(Effect.logWarning("The other runners took this one for dead, and have its rooms. It joins them anew."))
      }
    })
    yield* post.watch((peer, isFresh) => {
      post.spread()
      if (isFresh) shards.relinked(peer)
      if (!post.health.has(peer) && gateways.delete(peer)) {
        for (const { audience } of shards.rooms.values()) audience.watchers.delete(peer)
      }
      if (isRunner(peer)) enrolment.changed()
      placing.changed()
    })

    const hear = (from: PeerId, message: ShardMessage): unknown => {
      switch (message._tag) {
        case "steps":
          return shards.steps(from, message)
        case "held":
          return shards.held(from, message)
        case "copy":
          return shards.copy(from, message)
        case "gateway":
          return message.group === group && post.health.has(from) && gateways.add(from)
        case "watch":
          return gateways.has(from) && shards.watch(from, message)
        case "unwatch":
          return shards.rooms.get(message.room)?.audience.watchers.delete(from)
        case "registry":
          if (!isRunner(from)) return
          post.versions.set(from, Math.max(post.versions.get(from) ?? 0, message.version))
          return known.hear(message)
        case "pulse":
          membership.heard(from, message)
          return enrolment.look()
      }
    }
    yield* organ(
      "what takes shards",
      repeatedly(Effect.map(queues.take("shards"), (all) => {
        for (const { from, message } of all) hear(from, message)
        shards.flush()
        if (all.some(({ message }) => message._tag === "held")) placing.look()
      }))
    )
    yield* organ(
      "what takes inputs",
      repeatedly(Effect.map(queues.take("input"), (all) => {
        for (const { from, message } of all) shards.wish(from, message)
        shards.flush()
      }))
    )
    yield* organ(
      "the look at members",
      every(lookEveryMs, Effect.sync(enrolment.look))
    )
    yield* organ("the lobby", every(1_000, Chores.telling(ground, shards)))
    yield* enrolment.start
  }
)

const until = (holds: () => boolean, withinMs: number) =>
  Effect.timeoutOption(Effect.repeat(Effect.sleep(lookEveryMs), { until: holds }), withinMs)

/** Hands over what others can take, has the journal keep the rest, and leaves. */
const retire = Effect.fnUntraced(
  function*({ membership }: Ground, shards: Shards, placing: Placing.Placing, storing: Storing.Storing) {
    membership.wantsToDrain = true
    yield* until(() => placing.isRelieved() || storing.trouble() !== null, drainWithinMs)
    shards.isStopped = true
    yield* until(
      () => [...shards.rooms.values()].every(({ journal, state }) => journal.kept === state.seq),
      lastWriteWithinMs
    )
    if (membership.me !== undefined) {
      yield* storing.commit({ _tag: "say", by: membership.me.number, what: "leaving" })
    }
    // The others are to hear of that before its links end.
    yield* Effect.sleep(lookEveryMs)
  }
)

/** When its scope closes it drains first, for 20 s at most. */
export const layer = (options: Options = {}) =>
  Layer.scopedContext(Effect.gen(function*() {
    const ground = yield* groundOf(options)
    const { counters, game, group, measure, membership, nowMs, waitsForJournal } = ground
    const shards = new Shards(ground)
    const storing = yield* Storing.make(membership, nowMs, measure)
    const placing = yield* Placing.make(ground, shards, storing)
    yield* listen(ground, shards, placing, storing)
    yield* organ("the ticks", Chores.ticking(ground, shards, placing.look))
    const writeEveryMs = waitsForJournal ? 250 / game.tickRate : Number(options.journalSync ?? 100)
    yield* organ("the journal", every(writeEveryMs, Chores.journaling(ground, shards, storing)))
    yield* Layer.build(
      Layer.effectDiscard(ShardingLinks.serve).pipe(
        Layer.provide(Opening.layer(ground, shards, storing)),
        Layer.provide(ShardingLinks.layer(group, { group, peerId: (yield* NodeIdentity).peerId })),
        Layer.provide(Layer.succeed(RunnerStorage, placing.storage))
      )
    )
    // A runner of which a part has ended just goes: its standbys are quicker than what is left of it.
    const { failure } = yield* Organs
    yield* Effect.addFinalizer(() => apart(Effect.raceFirst(failure, retire(ground, shards, placing, storing))))

    const status = yield* ClusterStatus.make(Effect.sync(() => {
      const [hasLease, rooms] = [membership.hasLease(nowMs()), Chores.shownOf(shards)]
      return {
        rooms,
        counters,
        role: hasLease ? "host" : "electing",
        waitsFor: storing.trouble() ?? (hasLease ? null : "links to all other runners, or for their leases to end"),
        isReady: hasLease && placing.isReady(),
        isDrained: membership.wantsToDrain && placing.isRelieved() && rooms.every(({ seats }) => seats.length === 0)
      }
    }))
    return Context.make(NodeStatus, status).pipe(
      Context.add(Drain, { begin: Effect.sync(() => void (membership.wantsToDrain = true)) }),
      Context.add(RunnerStorage, placing.storage)
    )
  }))
