/** The engine's `RunnerStorage` over the registry, and the moves that follow from it: a lock is released by handing its rooms over. */
import type { RunnerStorage } from "@effect/cluster/RunnerStorage"
import * as ShardId from "@effect/cluster/ShardId"
import { Effect } from "effect"
import { locksOf } from "../../core/standby/Registry.ts"
import { type LockChange, shardCount } from "../../protocol/Registry.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { runner } from "../../services/Organs.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import * as Ring from "../cluster/Ring.ts"
import { listing } from "../cluster/ShardingLinks.ts"
import type { Ground, Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

/** About so many rooms are copied or handed over at one look: each costs a snapshot, and no tick is to be late for that. */
const roomsAtOnce = 2
/** Between two looks, and after a change of the registry. */
const restMs = 60
/** A runner that has just come stands by for a while first, and compiles its code. Then it gets rooms, once gateways have found it. */
const warmAfterMs = 2_000
const foundWithinMs = 5_000

export type Placing = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(
  function*({ game, gateways, group, membership, post }: Ground, shards: Shards, storing: Storing) {
    const known = yield* KnownRegistry
    const { peerId } = yield* NodeIdentity
    const run = yield* runner("the moves of shards")
    const [ownersAmong, standbysAmong] = [Ring.assigner(), Ring.assigner()]
    const ids = Array.from({ length: shardCount }, (_, shard) => ShardId.make(group, shard + 1))
    /** The shards that the engine has given up here; each latch opens when that is settled. */
    const releasing = new Map<number, Effect.Latch>()
    let joined = { count: 0, atMs: 0 }
    let nextLookMs = 0
    let isCommitting = false
    /** Whether every shard was where it belongs at the last look, and nothing has happened since. */
    let isSettled = false

    const members = () => Ring.membersOf(known.now, group)
    const owners = () => ownersAmong(Ring.eligible(members()))

    const plan = (): ReadonlyArray<LockChange> => {
      const { me } = membership
      if (joined.count !== known.now.joined) joined = { count: known.now.joined, atMs: post.nowMs() }
      const others = members().filter((one) => post.health.get(one.peerId) === "up")
      const [heirs, standbys] = [owners(), standbysAmong(Ring.eligible(others))]
      const changes: Array<LockChange> = []
      let budget = roomsAtOnce * Math.max(1, 1_000 / game.tickRate / restMs)
      // Whoever drains has the registry to itself until its rooms are gone.
      const yields = me?.isDraining === false &&
        others.some(({ isDraining, number }) =>
          isDraining && locksOf(known.now, group).some((lock) => lock?.owner === number)
        )
      isSettled = true
      // Those without a standby first.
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
        const next = isDue ? owned.towards(wanted, isHeir) : null
        if (next !== null || !isDue || heir !== undefined || (wanted !== 0 && wanted !== lock.standby)) {
          isSettled = false
        }
        if (next === "copy" || next?.standby === null) budget -= rooms.size
        if (next !== "copy" && next !== null) changes.push(next)
        shards.touch(owned)
      }
      for (const [shard, settled] of releasing) {
        if (shards.owned.has(shard) && heirs[shard] !== me!.number) continue
        releasing.delete(shard)
        settled.unsafeOpen()
      }
      return changes
    }

    const held = () => Array.from(shards.owned.keys(), (shard) => ids[shard]!)

    const storage: RunnerStorage["Type"] = {
      ...listing(() => known.now, group, { peerId, group }),
      acquire: Effect.fnUntraced(function*(_, given) {
        const wanted = Array.from(given, ({ id }) => id - 1)
        const free = wanted.filter((shard) => locksOf(known.now, group)[shard] === null)
        if (free.length > 0 && membership.me) {
          yield* storing.commit({ _tag: "acquire", by: membership.me.number, shards: free })
        }
        return held().filter(({ id }) => wanted.includes(id - 1))
      }),
      // Also those that came by a takeover: the engine releases the ones that its ring has elsewhere.
      refresh: () => Effect.sync(held),
      // A shard that the ring has here stays, whatever alarm the engine has had.
      release: (_, { id }) =>
        Effect.suspend(() => {
          if (!releasing.has(id - 1)) releasing.set(id - 1, Effect.unsafeMakeLatch())
          isSettled = false
          return releasing.get(id - 1)!.await
        })
    }

    /** Whether nothing is here that another runner could take. */
    const isRelieved = (): boolean => {
      const staying = members().filter(({ isDraining }) => !isDraining).length
      const number = membership.me?.number
      return number === undefined || membership.me!.isDraining
          && locksOf(known.now, group).every((lock) =>
            (staying < 1 || lock?.owner !== number) && (staying < 2 || lock?.standby !== number)
          )
    }

    return {
      storage,
      isRelieved,
      isReady: () =>
        isSettled && membership.me?.isKnown === true && !membership.wantsToDrain
        && owners().every((number, shard) => number !== membership.me!.number || shards.owned.has(shard)),
      /** The registry, or who is there, has changed. */
      changed: (): void => {
        if (isSettled) nextLookMs = post.nowMs() + restMs
        isSettled = false
      },
      /**
       * After a tick, and after its confirmations. A handover that begins when screens have that tick has the most time until the
       * next; one that begins before may fence it. Where something always waits, it begins all the same, a little later.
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
