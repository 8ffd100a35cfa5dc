import { Console, Effect } from "effect"
import type { HeldSeat } from "hostless/services"

export const takeTwo = (seat: HeldSeat) =>
  seat.action!({ _tag: "take", count: 2 }).pipe(
    Effect.catchTag("ActionError", ({ detail, reason }) => Console.log(`${reason}: ${detail}`))
  )
