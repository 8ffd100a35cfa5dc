/** The host's side of a backend's change: it wakes the room, orders the events, and answers once they are safe. */
import { Effect } from "effect"
import { rejected, type Vacancy } from "../../../core/host/backend/Plan.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { type Failed, failed } from "../../../protocol/PortMessage.ts"
import type { ChangeAnswer, RoomChange } from "../../../protocol/RoomChange.ts"
import { freshSeeds } from "../../hosting/Seeds.ts"
import { reopened } from "../sleeping/Reopening.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { DeletionExchange } from "./DeletionExchange.ts"
import { diskFailure, isReady, type Parts, unreadable, until, untilSafe } from "./Parts.ts"

/** A room that can be opened is normally awake by then. */
const wakeWithinMs = 1_000

interface Decided {
  readonly answer: ChangeAnswer
  /** The state that the answer relies on. */
  readonly state: RoomState | null
  readonly hasEvents: boolean
}

/** The stored room in the present rules: as it sleeps, or as it was before it expired. */
const storedCopy = Effect.fnUntraced(function*({ context, stored }: Parts, room: RoomId, wanted: "asleep" | "expired") {
  const file = stored && (yield* Effect.mapError(stored.read(room), diskFailure))
  if (file === null || context.store.get(room) !== undefined || (file.state === null) !== (wanted === "expired")) return
  const entry = file.sleeper.why === "expired" ? stored!.expired.find(file.sleeper) : undefined
  const copy = file.state !== null
    ? { state: file.state, version: file.sleeper.version }
    : entry && (yield* Effect.mapError(stored!.expired.read(entry.name), diskFailure))
  if (copy === undefined) return
  const found = copy === null
    ? { detail: `The copy of the expired room "${room}" is damaged.` }
    : context.mayContinue(copy.version)
    ? reopened(context, copy.version, copy.state)
    : { detail: `Room "${room}" was saved by version ${copy.version}, which is newer than the host's.` }
  return "detail" in found ? yield* Effect.fail(failed("unreadable", found.detail)) : (found.change ?? found).state
})

export const make = (parts: Parts, deletionExchange: DeletionExchange) => {
  const { alone, context, deletions, ordering, stored } = parts
  const { game, sequencer, store } = context
  const full = `The host has ${context.roomsMax} rooms in memory, which is the limit of --max-rooms.`

  /** Call it with the lock held. Returns false if the room is not ready yet. */
  const decide = Effect.fnUntraced(
    function*(
      hosting: Hosting,
      room: RoomId,
      change: RoomChange,
      copy?: RoomState
    ): Effect.fn.Return<Decided | false, Failed> {
      if (!(yield* isReady(parts, hosting))) return false
      const problem = unreadable(parts, room)
      if (problem !== null) return yield* Effect.fail(problem)
      if (
        context.sleep &&
        !(yield* context.sleep.prepare(hosting, { _tag: "open-room", reign: hosting.reign, room, options: {} }))
      ) {
        return false
      }
      const state = store.get(room)?.state
      const before = store.head(room)
      if (state?.ended === true) return false
      if (context.isOpaque(room) && state?.stranded === undefined) {
        return yield* Effect.fail(
          failed("unavailable", `Room "${room}" has other rules than its host, and waits for a deploy.`)
        )
      }
      const sleeper = state === undefined ? stored?.index.get(room) : undefined
      if (sleeper !== undefined && sleeper.ended !== true) return yield* Effect.fail(failed("unavailable", full))
      const expired = copy === undefined || copy.ended || deletions.set.has(copy) ? undefined : copy
      if (
        sleeper?.why === "expired" && change._tag === "resume" && copy === undefined && stored!.expired.find(sleeper)
      ) return false

      const target: RoomState | Vacancy = state ?? { room, seeds: yield* freshSeeds(game), before, expired }
      const plan = sequencer.change(target, change)
      if (state === undefined && plan.drafts.length > 0) {
        // Rooms that can sleep free their slots within seconds.
        if (!context.hasSlot()) {
          return { answer: rejected(stored === null ? "limit" : "busy", full), state: null, hasEvents: false }
        }
      }
      ordering.keepOpen(room)
      const verdict = yield* ordering.order(hosting, room, plan.drafts)
      const answer = plan.answer(verdict)
      return answer !== null &&
        { answer, state: verdict?.state ?? state ?? null, hasEvents: (verdict?.events.length ?? 0) > 0 }
    }
  )

  return Effect.fnUntraced(function*(hosting: Hosting, room: RoomId, change: RoomChange) {
    const attempt = Effect.gen(function*() {
      const expired = change._tag === "resume" ? yield* storedCopy(parts, room, "expired") : undefined
      // A caller that gives up must not interrupt the host between an event and its replication.
      return yield* Effect.flatten(alone(Effect.uninterruptible(Effect.either(decide(hosting, room, change, expired)))))
    })
    const late = failed("unavailable", `Room "${room}" has not woken in time.`)
    const { answer, hasEvents, state } = yield* Effect.tapError(
      until(parts, hosting, attempt, late, wakeWithinMs),
      (error) => error === late ? Effect.asVoid(storedCopy(parts, room, "asleep")) : Effect.void
    )
    if (state !== null && !context.isOpaque(room)) yield* untilSafe(parts, hosting, state)
    if (!hasEvents) yield* deletionExchange.confirm(hosting)
    return answer
  })
}
