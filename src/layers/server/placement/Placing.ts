/**
 * Implements `RunnerStorage` on the registry and moves shards accordingly. Releasing a shard's lock means handing over
 * its rooms.
 */
import type { RunnerStorage } from "@effect/cluster/RunnerStorage"
import * as ShardId from "@effect/cluster/ShardId"
import { Effect } from "effect"
import { locksOf } from "../../../core/cluster/Registry.ts"
import { type LockChange, type Member, type Registry, shardCount } from "../../../protocol/Registry.ts"
import { ClusterStorage } from "../../../services/cluster/ClusterStorage.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { KnownRegistry } from "./KnownRegistry.ts"
import * as Ring from "./Ring.ts"
import { listing } from "./ShardingLinks.ts"

/**
 * Approximate number of rooms copied or handed over per pass. Each needs a snapshot, and too many would delay a tick.
 */
const roomsAtOnce = 2
/** Pause between passes, and after a registry change. */
const restMs = 60
/**
 * A new runner first serves as a standby, which warms up its JIT. It receives rooms once the gateways have found it.
 */
const warmAfterMs = 2_000
const foundWithinMs = 5_000

/** Whether the runner holds nothing that another runner could take. */
const isDrained = (registry: Registry, group: string, me: Member | undefined): boolean => {
  const staying = Ring.membersOf(registry, group).filter(({ isDraining }) => !isDraining).length
  return me === undefined || me.isDraining
      && locksOf(registry, group).every((lock) =>
        (staying < 1 || lock?.owner !== me.number) && (staying < 2 || lock?.standby !== me.number)
      )
}

/** `RunnerStorage` on top of the registry's locks, without `release`. */
const locksFor = Effect.fnUntraced(function*({ group, membership }: RunnerContext, shards: Shards, storing: Storing) {
  const known = yield* KnownRegistry
  const { peerId } = yield* NodeIdentity
  const ids = Array.from({ length: shardCount }, (_, shard) => ShardId.make(group, shard + 1))
  const held = () => Array.from(shards.owned.keys(), (shard) => ids[shard]!)
  // `Sharding` asks for the shards before the runner has joined, and then waits a second before it asks again. A runner that has
  // its storage to itself gets them all anyway, so that first request waits for its membership.
  const { isExclusive } = yield* ClusterStorage
  const mustWait = (): boolean => isExclusive && membership.me === undefined
  const changed = Effect.unsafeMakeLatch()
  known.watch(() => changed.unsafeOpen())

  const storage: Omit<RunnerStorage["Type"], "release"> = {
    ...listing(() => known.now, group, { peerId, group }),
    acquire: Effect.fnUntraced(function*(_, given) {
      while (mustWait()) yield* Effect.zipRight(changed.close, changed.await)
      const wanted = Array.from(given, ({ id }) => id - 1)
      const free = wanted.filter((shard) => locksOf(known.now, group)[shard] === null)
      if (free.length > 0 && membership.me) {
        yield* storing.commit({ _tag: "acquire", by: membership.me.number, shards: free })
      }
      return held().filter(({ id }) => wanted.includes(id - 1))
    }),
    // Includes shards gained by takeover, so that `Sharding` releases those that the ring assigns elsewhere.
    refresh: () => Effect.sync(held)
  }
  return storage
})

export type Placing = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing) {
    const { game, gateways, group, membership, post } = context
    const known = yield* KnownRegistry
    const run = yield* runner("shard moves")
    const ownersAmong = Ring.assigner()
    const standbysAmong = Ring.assigner()
    /** Shards that `Sharding` has asked to release. Each latch opens when the request is resolved. */
    const releasing = new Map<number, Effect.Latch>()
    let joined = { count: 0, atMs: 0 }
    let nextLookMs = 0
    let isCommitting = false
    /** Whether every shard was in place after the last pass, with no change since. */
    let isSettled = false

    const members = () => Ring.membersOf(known.now, group)
    const owners = () => ownersAmong(Ring.ownersIn(known.now, group))

    const plan = (): ReadonlyArray<LockChange> => {
      const { me } = membership
      if (joined.count !== known.now.joined) joined = { count: known.now.joined, atMs: post.nowMs() }
      const others = members().filter((one) => post.health.get(one.peerId) === "up")
      const heirs = owners()
      const standbys = standbysAmong(Ring.eligible(others))
      const changes: Array<LockChange> = []
      let budget = roomsAtOnce * Math.max(1, 1_000 / game.tickRate / restMs)
      // A draining runner has priority on the registry until its rooms have moved.
      const yields = me?.isDraining === false &&
        others.some(({ isDraining, number }) =>
          isDraining && locksOf(known.now, group).some((lock) => lock?.owner === number)
        )
      let isPrompt: boolean | undefined
      const mayMove = (): boolean => {
        isPrompt ??= shards.replication.moveTiming.mayMove(post.nowMs(), restMs)
        return isPrompt
      }
      isSettled = true
      // Shards without a standby come first.
      for (
        const owned of [...shards.owned.values()].sort((a, b) => Math.sign(a.lock.standby) - Math.sign(b.lock.standby))
      ) {
        const { lock, rooms, shard } = owned
        const heir = others.find(({ number }) => number === heirs[shard])?.number
        const wanted = heir ?? standbys[shard] ?? 0
        const isDue = (budget > 0 || rooms.size === 0) && !(yields && lock.standby !== 0)
        const waitMs = membership.gatewaysOf(wanted) >= gateways.size ? warmAfterMs : foundWithinMs
        const isFound = rooms.size === 0 || post.nowMs() - joined.atMs > waitMs
        const isHeir = heir !== undefined && isFound && (releasing.has(shard) || me!.isDraining)
          && (rooms.size === 0 || heir !== lock.standby || mayMove())
        const next = isDue ? owned.towards(wanted, isHeir) : null
        if (next !== null || !isDue || heir !== undefined || (wanted !== 0 && wanted !== lock.standby)) {
          isSettled = false
        }
        if (next === "copy" || next?.standby === null) budget -= rooms.size
        if (next !== "copy" && next !== null) changes.push(next)
        shards.touch(owned)
      }
      if (isSettled) shards.replication.moveTiming.settled()
      for (const [shard, settled] of releasing) {
        if (shards.owned.has(shard) && heirs[shard] !== me!.number) continue
        releasing.delete(shard)
        settled.unsafeOpen()
      }
      return changes
    }

    const storage: RunnerStorage["Type"] = {
      ...yield* locksFor(context, shards, storing),
      // A shard that the ring assigns to this runner stays here, even if `Sharding` asks to release it.
      release: (_, { id }) =>
        Effect.suspend(() => {
          releasing.getOrInsertComputed(id - 1, () => Effect.unsafeMakeLatch())
          isSettled = false
          return releasing.get(id - 1)!.await
        })
    }

    return {
      storage,
      isRelieved: () => isDrained(known.now, group, membership.me),
      isReady: () =>
        isSettled && membership.me?.isKnown === true && !membership.wantsToDrain
        && owners().every((number, shard) => number !== membership.me!.number || shards.owned.has(shard)),
      /** Call when the registry or a peer's health has changed. */
      changed: (): void => {
        if (isSettled) nextLookMs = post.nowMs() + restMs
        isSettled = false
      },
      /**
       * Call after a tick and its acknowledgements. A handover is best started just after clients have received a tick,
       * which it then cannot fence. If events are always pending, it starts slightly later anyway.
       */
      look: (): void => {
        if (isSettled || isCommitting || post.nowMs() < nextLookMs) return
        const isReleased = [...shards.owned.values()].every((owned) => owned.isReleased)
        if (!isReleased && post.nowMs() < nextLookMs + restMs) return
        nextLookMs = post.nowMs() + restMs
        const changes = plan()
        shards.flush()
        if (changes.length === 0) return
        isCommitting = true
        run(storing.commit({ _tag: "change", by: membership.me!.number, changes })).addObserver(() =>
          isCommitting = false
        )
      }
    }
  }
)
