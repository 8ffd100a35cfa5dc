/** Turns a `SeatError` into a message that clients of every release understand. */
import { withoutCause } from "../../core/data/text/Disclosure.ts"
import { faultRefusal } from "../../core/host/sequencer/Requests.ts"
import type { Result } from "../../protocol/Action.ts"
import type { SeatError } from "../../services/clients/GameClient.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

/** Older clients keep their seat's token after `version`. See `Refused.last` for `last`. */
export const refuse = (
  session: ClientSession,
  subscription: number,
  { detail, reason }: SeatError,
  last?: Result | null
): void => {
  const why = reason === "outdated" || reason === "migration"
    ? { reason: "version" as const, cause: reason }
    : reason === "expired"
    ? { reason: "ended" as const, cause: reason }
    : reason === "refused"
    ? faultRefusal
    : { reason }
  const told = reason === "migration" ? withoutCause(detail) : detail
  session.send(encode({ _tag: "refused", subscription, ...why, detail: told, ...(last !== undefined && { last }) }))
}
