/** The names that a node keeps closed for the matches of an earlier version (see `core/Namesakes`). */
import { Effect } from "effect"
import { whyReserved } from "../../core/Namesakes.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Journal } from "../../services/Journal.ts"
import { Deployment } from "../../services/RuleErrors.ts"
import { BackendHooks } from "./BackendHooks.ts"

export const make = Effect.fnUntraced(function*(isOpen: (room: RoomId) => boolean) {
  const game = yield* CurrentGame
  const clock = yield* Effect.clock
  const backend = yield* BackendHooks
  const { hasOperator } = yield* Deployment
  // Players cannot deploy a migration, and need the main room to play at all.
  const reserved = ((yield* Journal).found.reserved ?? []).filter(({ room }) => hasOperator || room !== mainRoom)
  const all = new Map(reserved.map((one) => [one.room, one]))

  const whyClosed = (room: RoomId): string | null => {
    const one = all.get(room)
    if (one === undefined) return null
    if (isOpen(room) || one.untilMs <= clock.unsafeCurrentTimeMillis() || backend?.deleted.has(one)) all.delete(room)
    return all.has(room) ? whyReserved(game, one) : null
  }

  const [first, ...others] = [...all.keys()].flatMap((room) => whyClosed(room) ?? [])
  if (first !== undefined) yield* Effect.annotateLogs(Effect.logError(first), { rooms: others.length + 1 })

  return { rooms: [...all.keys()], whyClosed }
})
