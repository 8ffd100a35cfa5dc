/** The host's side of `hostless restore`. It logs a room's backup as one entry, like a change of rules. */
import { Effect } from "effect"
import { isUnused } from "../../core/replication/updates/Namesakes.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { sleepersMax } from "../../core/storage/sleep/SleeperIndex.ts"
import { restoring, resultOf } from "../../games/Restore.ts"
import type { OutcomeOf, Restored } from "../../protocol/Operation.ts"
import { type Failed, failed } from "../../protocol/PortMessage.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import { isReady, type Parts, unreadable, until, untilSafe } from "./Parts.ts"

const waitMs = 6_000

export const spaceOf = ({ context: { game, roomsMax }, stored }: Parts): OutcomeOf<"space"> => (
  { _tag: "space", rooms: game.lifetime === undefined || stored === null ? roomsMax : sleepersMax, bytes: null }
)

/** Call it with the lock held. Returns false if it has to be called again. */
const attempt = Effect.fnUntraced(
  function*(parts: Parts, hosting: Hosting, saved: RoomState): Effect.fn.Return<Restored | false> {
    const { context, deletions, ordering, stored, syncing } = parts
    const { game, rules, store } = context
    const { room, seed } = saved
    if (!(yield* isReady(parts, hosting))) return false
    const state = store.get(room)?.state
    const sleeper = stored?.index.get(room)
    const head = store.head(room)
    if (state?.ended === true) return false
    const live = state ?? (sleeper?.ended === true ? undefined : sleeper)
    if (live?.seed === seed) return "present"
    if (deletions.set.has(saved) || sleeper?.seed === seed || (head?.ended && head.seed === seed)) return "ended"
    if (state !== undefined && isUnused(state)) {
      return yield* Effect.as(ordering.order(hosting, room, [{ _tag: "ended" }]), false as const)
    }
    if (live !== undefined || unreadable(parts, room) !== null) return "taken"
    // Rooms that can sleep free their slots within seconds.
    if (!context.hasSlot("due")) return false
    const lastSeq = Math.max(head?.seq ?? 0, sleeper?.seq ?? 0)
    const change = restoring(game, saved, lastSeq, { rules, atMs: Math.round(context.wallMs()) })
    if (change._tag === "aside") return resultOf(change)
    // Like after an update, players need time to find their seats.
    context.deploying.deploy.changedAtMs = context.nowMs()
    yield* syncing.enter(hosting, change)
    return store.get(room)?.state.seed === seed && resultOf(change)
  }
)

export const restore = Effect.fnUntraced(
  function*(parts: Parts, hosting: Hosting, saved: RoomState): Effect.fn.Return<OutcomeOf<"restore">, Failed> {
    const { alone, context } = parts
    const { room } = saved
    const late = failed("unavailable", `The host has no space in its memory for room "${room}", or cannot store it.`)
    const result = yield* until(
      parts,
      hosting,
      alone(Effect.uninterruptible(attempt(parts, hosting, saved))),
      late,
      waitMs
    )
    const state = context.store.get(room)?.state
    if (state?.seed === saved.seed) {
      const isStored = Effect.sync(() => context.journal.keptUpTo(room) >= state.seq)
      yield* context.isOpaque(room) ? until(parts, hosting, isStored, late) : untilSafe(parts, hosting, state)
    }
    return { _tag: "restore", result }
  }
)
