/** Logs the parts of a committed log that this node cannot use. A leader reports the rooms that it strands. */
import { Effect } from "effect"
import { LogLimiter } from "../../core/admission/LogLimiter.ts"
import { loggable } from "../../core/text/Thrown.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { runner } from "../../services/Organs.ts"
import { Rooms } from "./Rooms.ts"

export const report = Effect.fnUntraced(function*(nowMs: () => number) {
  const [rooms, run, limiter] = [yield* Rooms, yield* runner("blocked rooms"), new LogLimiter()]
  const log = (line: string, details: object): void => {
    const admitted = limiter.admit(JSON.stringify(details), nowMs())
    if (admitted !== null) run(Effect.annotateLogs(Effect.logError(line), { ...details, ...admitted }))
  }
  const hidden = (room: RoomId): void => {
    const { all, blocked } = rooms.log()!
    const problem = blocked.get(room)
    if (problem == null || all.rooms.get(room)?.stranded !== undefined) return
    log("a stored room cannot be read, so it is kept and stays closed", { room, reason: loggable(problem) })
  }
  const restored = (): void => rooms.log()?.blocked.forEach((_, room) => hidden(room))
  const skipped = (): void =>
    log("an entry of the Raft log cannot be decoded, and is skipped as in earlier releases", {})
  rooms.watch({ hidden, restored, skipped })
  // The stored log may have been applied already.
  restored()
  if (rooms.log()?.hasSkipped === true) skipped()
})
