/** Finds out who a client or an HTTP request is: a guest, or the account that `onAuth` returns. */
import { Data, Effect } from "effect"
import { playStopped } from "../../../core/host/backend/PlayStop.ts"
import { type Verified, verified } from "../../../core/host/SignIn.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { isGuest } from "../../../core/room/SeatTokens.ts"
import { type AccountsService, AuthError, type AuthRequest } from "../../../services/clients/Accounts.ts"
import { Guests, Players } from "../../../services/clients/Players.ts"
import type { RoomsError } from "../../../services/clients/RoomsError.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import * as HookErrors from "./HookErrors.ts"

/** A failure whose `detail` the client may read. `problem` is for the log. */
export class Obstacle
  extends Data.TaggedError("Obstacle")<{ readonly detail: string; readonly problem?: string; readonly isLimit?: true }>
{}

export interface Credentials extends AuthRequest {
  /** The secret of the browser's guest. It comes with a token too, so that the guest's data can follow. */
  readonly guest?: string | undefined
}

const answerWithinMs = 10_000

const failed = (detail: string): AuthError => new AuthError({ reason: "failed", detail })

const obstacleOf = ({ detail, reason }: RoomsError): Obstacle =>
  reason === "limit"
    ? new Obstacle({ detail, isLimit: true })
    : reason === "unavailable"
    ? detail.includes(playStopped)
      ? new Obstacle({ detail: "Play is paused while the game moves to another server. Try again soon." })
      : new Obstacle({ detail: "The server cannot reach its players' data now. Try again.", problem: detail })
    : new Obstacle({
      detail: "This version of the game cannot read your saved data. It has been kept.",
      problem: `Check Saved and savedMigrations. ${detail}`
    })

/** A client without the field `guest` sends its secret as such a token. */
const secretIn = (token: string | null): string | undefined => /^guest:([0-9a-f]{32})$/.exec(token ?? "")?.[1]

/** Returns a function whose result is the player, or a sentence that says what is wrong with the result of `onAuth`. */
export const make = Effect.fnUntraced(function*({ authenticate }: AccountsService) {
  const { AccountData } = yield* CurrentGame
  const players = yield* Players
  const guests = players === null ? null : yield* Guests

  const identify = Effect.fnUntraced(function*({ guest, room, token }: Credentials, source: Source) {
    const secret = guests === null ? null : secretIn(token) ?? guest ?? null
    const isVisitor = secret !== null && (token === null || secretIn(token) !== undefined)
    const result = isVisitor
      ? { id: yield* players!.guestOf(secret, source), data: guests!.data }
      : yield* HookErrors.contained(failed)(Effect.suspend(() => authenticate({ token, room })))
    const found = yield* HookErrors.contained(failed)(Effect.sync(() => verified(result, token, AccountData)))
    if (typeof found === "string" || players === null) return found
    if (guests !== null && !isVisitor && isGuest(found.account)) {
      return "onAuth has returned an id that begins with guest:, which the server file's guests reserve."
    }
    const arrival = { secret: isVisitor ? null : secret, name: found.name, entersRoom: room !== null }
    const { aliases, record } = yield* players.signedIn(found.account.id, arrival)
    const hasGuests = guests !== null || aliases.length > 0
    return { ...found, account: { ...found.account, ...record && { record } }, ...hasGuests && { aliases } }
  })

  return (credentials: Credentials, source: Source): Effect.Effect<Verified | string, AuthError | Obstacle> =>
    identify(credentials, source).pipe(
      Effect.catchTag("RoomsError", (error) => Effect.fail(obstacleOf(error))),
      Effect.timeoutFail({ duration: answerWithinMs, onTimeout: () => failed("onAuth did not finish within 10 s") })
    )
})
