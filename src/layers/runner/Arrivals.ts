/**
 * Takes a room over from another version of the game. The storage's `transfer` is the single step at which the room
 * changes sides, and it succeeds for one group only. It needs the room to be sealed, or its shard to have no owner.
 */
import { Effect } from "effect"
import { setBounded } from "../../core/BoundedMap.ts"
import type { RoomState } from "../../core/Room.ts"
import type { OwnedShard } from "../../core/standby/OwnedShard.ts"
import { migrate } from "../../games/Migrate.ts"
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import type { JournalRow } from "../../protocol/Registry.ts"
import { PlacementError } from "../../services/RoomPlacement.ts"
import { versionOf } from "../cluster/Ring.ts"
import * as RoomCalling from "../cluster/RoomCalling.ts"
import { away } from "../cluster/RoomEntity.ts"
import type { OutboxIndex } from "./OutboxIndex.ts"
import { hasMoved, snapshotRow, wholeState } from "./RoomJournal.ts"
import type { RunnerContext } from "./Shards.ts"
import type { Storing } from "./Storing.ts"
import type { Versions } from "./Versions.ts"

type Rows = ReadonlyArray<JournalRow>

/** Gateways ask twice a second, and each attempt pauses the old room. */
const retryAfterMs = 5_000
const failuresMax = 1_024

export const outdated = new PlacementError({
  reason: "outdated",
  detail: "This room has moved to a newer version of the game."
})

export const answered = <A>(request: Effect.Effect<A | null>): Effect.Effect<A, PlacementError> =>
  Effect.filterOrFail(request, (found): found is A => found !== null, () => away)

/** The extra number makes gateways replace the sealed state that they hold. */
const unsealed = ({ sealed: _, ...state }: RoomState): RoomState => {
  const seq = state.seq + 1 as Seq
  return { ...state, seq, unsealedAt: seq }
}

export type Arrivals = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, storing: Storing, versions: Versions, index: OutboxIndex | null) {
    const { game, group, measure, nowMs, undoVersion } = context
    const call = yield* RoomCalling.make
    const failures = new Map<RoomId, { readonly error: PlacementError; readonly atMs: number }>()

    const fail = Effect.fnUntraced(function*(room: RoomId, detail: string) {
      const error = new PlacementError({ reason: "migration", detail })
      if (failures.get(room)?.error.detail !== detail) {
        measure("unmigrated", 1)
        yield* Effect.annotateLogs(Effect.logError("migration failed"), { room, reason: detail })
      }
      setBounded(failures, room, { error, atMs: nowMs() }, failuresMax)
      return yield* error
    })

    /** Returns whether the room now belongs to this group. */
    const transfer = Effect.fnUntraced(function*(shard: OwnedShard, from: string, rows: Rows, state: RoomState) {
      if (index !== null && !(yield* index.include(shard, state))) return yield* away
      const { epoch, seq, shard: old } = rows.at(-1)!
      const request = {
        from,
        last: { shard: old, epoch, seq },
        isSealed: wholeState(rows)?.sealed !== undefined,
        to: group,
        row: snapshotRow(game, shard.shard, shard.lock.epoch, state)
      }
      return yield* answered(storing.rooms("append", (all) => all.transfer(request)))
    })

    /** The room's rows in an older group, once no runner of that group can add to them. Null if it has no such room. */
    const released = Effect.fnUntraced(function*(from: string, room: RoomId) {
      const isGone = (rows: Rows): boolean => rows.length === 0 || hasMoved(rows) || wholeState(rows)?.ended === true
      const rows = yield* answered(storing.journal(from, room))
      const owner = versions.ownerOf(from, room)
      if (isGone(rows)) return null
      if (owner === undefined || wholeState(rows)?.sealed !== undefined) return rows
      const answer = yield* call(owner, { _tag: "give", room, version: game.version })
      if (answer._tag === "none") return null
      if (answer._tag === "refused") return yield* fail(room, answer.detail)
      const sealed = answer._tag === "done" ? yield* answered(storing.journal(from, room)) : []
      return wholeState(sealed)?.sealed === undefined ? yield* away : sealed
    })

    const fromOlder = Effect.fnUntraced(function*(shard: OwnedShard, from: string, room: RoomId) {
      const [version, askedAtMs] = [versionOf(from), nowMs()]
      const rows = yield* released(from, room)
      if (rows === null || hasMoved(rows)) return null
      const old = wholeState(rows)
      const state = old === null
        ? `Room "${room}" has events that only version ${version} of ${game.name} can apply. It was left untouched. ` +
          `Start a runner of version ${version}, and wait until it logs "interrupted rooms stored".`
        : migrate(game, version, old)
      if (typeof state === "string") return yield* fail(room, state)
      if (!(yield* transfer(shard, from, rows, state))) return yield* away
      const details = {
        room,
        from: version,
        to: game.version,
        seq: state.seq,
        took_ms: Math.round(nowMs() - askedAtMs)
      }
      yield* Effect.annotateLogs(Effect.logInfo("room migrated"), details)
      return state
    })

    /** Continues from the state that the room had before it moved. The newer version's rows stay in the storage. */
    const undo = Effect.fnUntraced(function*(shard: OwnedShard, from: string, own: RoomState) {
      const rows = yield* answered(storing.journal(from, own.room))
      if (rows.length === 0 || hasMoved(rows) || versions.isRunning(from)) return null
      if (!(yield* transfer(shard, from, rows, unsealed(own)))) return yield* away
      return unsealed(own)
    })

    return {
      /**
       * Looks for a room that this group does not have, and returns its state once the storage has it here. `rows` are
       * what this group has under that name.
       */
      fetch: Effect.fnUntraced(function*(shard: OwnedShard, room: RoomId, rows: Rows) {
        const own = hasMoved(rows) ? wholeState(rows) : null
        const failure = failures.get(room)
        if (failure !== undefined && nowMs() - failure.atMs < retryAfterMs) return yield* failure.error
        const sources = yield* answered(versions.sources)
        // A room can move up past the search, which starts with the newest group. A second search finds it.
        for (const from of sources.length > 1 ? [...sources, ...sources] : sources) {
          const state = versionOf(from) !== undoVersion
            ? yield* fromOlder(shard, from, room)
            : own && (yield* undo(shard, from, own))
          if (state !== null) return state
        }
        // So can a transfer to this group, if an earlier attempt that timed out takes effect only now.
        const now = sources.length === 0 ? rows : yield* answered(storing.journal(group, room))
        return now.at(-1)?.epoch === rows.at(-1)?.epoch && now.at(-1)?.seq === rows.at(-1)?.seq ? null : yield* away
      }),

      /** For a room that this group has sealed but nobody has taken: reminds the successor, or else takes it back. */
      reclaim: Effect.fnUntraced(function*(shard: OwnedShard, rows: Rows, state: RoomState) {
        const [{ room }, successor] = [state, versions.successor()]
        if (successor !== undefined) {
          const owner = versions.ownerOf(successor, room)
          const answer = owner && (yield* call(owner, { _tag: "take", room, version: game.version }))
          if (answer === undefined || answer._tag === "later") return yield* outdated
        }
        return (yield* transfer(shard, group, rows, unsealed(state))) ? unsealed(state) : yield* outdated
      })
    }
  }
)
