/** Reports what this node cannot apply: to the operator at once, and to a room's clients if no other node helps. */
import { Effect } from "effect"
import { LogLimiter } from "../../core/admission/LogLimiter.ts"
import { setBounded } from "../../core/BoundedMap.ts"
import { Failed } from "../../core/faults/TimeLimit.ts"
import { describe, loggable } from "../../core/text/Thrown.ts"
import { roomsMax } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { SeatError } from "../../services/GameClient.ts"
import { runner } from "../../services/Organs.ts"
import { Rooms } from "./Rooms.ts"

const [refuseAfterMs, checkEveryMs] = [5_000, 500]

/** Returns the `barred` of this node's replica. */
export const make = Effect.fnUntraced(function*(nowMs: () => number) {
  const [rooms, run, limiter] = [yield* Rooms, yield* runner("blocked rooms"), new LogLimiter()]
  const log = (line: string, details: object): void => {
    const admitted = limiter.admit(JSON.stringify(details), nowMs())
    if (admitted !== null) run(Effect.annotateLogs(Effect.logError(line), { ...details, ...admitted }))
  }
  const anyBlocked = Effect.unsafeMakeLatch(false)
  /** The position at which each room is blocked, and when it last made progress. */
  const waits = new Map<RoomId, { readonly since: number; readonly atMs: number }>()
  const blocked = (room: RoomId): void => {
    const { cause, since } = rooms.log()!.blocked.get(room)!
    anyBlocked.unsafeOpen()
    if (waits.get(room)?.since === since) return
    setBounded(waits, room, { since, atMs: nowMs() }, roomsMax)
    const [line, reason] = cause instanceof Failed
      ? ["a rule failed at a committed event, so this node asks another node for the room", describe(cause.thrown)]
      : ["a stored room cannot be read, so it is kept and stays closed", cause.reason]
    log(line, { room, reason: loggable(reason) })
  }
  const skipped = (): void =>
    log("an entry of the Raft log cannot be decoded, and is skipped as in earlier releases", {})
  rooms.watch({
    blocked,
    skipped,
    begun: () => waits.clear(),
    receiving: (room) => waits.set(room, { ...waits.get(room)!, atMs: nowMs() })
  })
  // The stored log may have been applied already.
  for (const room of rooms.log()?.blocked.keys() ?? []) blocked(room)
  if (rooms.hasSkipped()) skipped()

  return Effect.fnUntraced(function*(room: RoomId): Effect.fn.Return<SeatError> {
    while (rooms.log()?.blocked.has(room) !== true || nowMs() - (waits.get(room)?.atMs ?? 0) < refuseAfterMs) {
      if (!rooms.log()?.blocked.size) anyBlocked.unsafeClose()
      yield* anyBlocked.whenOpen(Effect.sleep(checkEveryMs))
    }
    return new SeatError({
      reason: "migration",
      explanation: `Room "${room}" cannot be continued with this game's rules.`
    })
  })
})
