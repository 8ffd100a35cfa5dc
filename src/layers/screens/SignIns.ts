/** Checks clients' tokens with `Accounts`, and takes their access away when a token expires. */
import { Clock, Effect } from "effect"
import { renewInMs, verified } from "../../core/SignIn.ts"
import type { ScreenMessage } from "../../protocol/Session.ts"
import { type AccountsService, AuthError } from "../../services/Accounts.ts"
import { paced } from "../../services/Activity.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { organ } from "../../services/Organs.ts"
import * as HookErrors from "../backend/HookErrors.ts"
import type { GateContext } from "./Gate.ts"
import { encode, type Screen } from "./Screen.ts"

type SignIn = Extract<ScreenMessage, { readonly _tag: "sign-in" }>

const answerWithinMs = 10_000
const lookEveryMs = 500
const reasonLengthMax = 256

const failed = (detail: string): AuthError => new AuthError({ reason: "failed", detail })
const refused = (detail: string): AuthError => new AuthError({ reason: "refused", detail })
const expired = "Your sign-in has expired."

export const make = Effect.fnUntraced(function*({ authenticate }: AccountsService, { admit, expel }: GateContext) {
  const { AccountData } = yield* CurrentGame
  const report = yield* HookErrors.reporter("failed", Effect.logError("onAuth failed"))
  const expiries = new Map<Screen, number>()

  const signOut = (screen: Screen): void => {
    expiries.delete(screen)
    screen.access = null
    expel(screen)
  }

  const check = ({ room, token }: SignIn) =>
    Effect.suspend(() => authenticate({ token, room })).pipe(
      Effect.map((result) => verified(result, token, AccountData)),
      HookErrors.contained(failed),
      Effect.timeoutFail({ duration: answerWithinMs, onTimeout: () => failed("onAuth did not finish within 10 s") }),
      Effect.filterOrFail((found) => typeof found !== "string", (problem) => failed(problem as string))
    )

  const grant = Effect.fnUntraced(function*(screen: Screen, message: SignIn) {
    const { account, expiresAtMs, name } = yield* check(message)
    const leftMs = (expiresAtMs ?? Infinity) - (yield* Clock.currentTimeMillis)
    if (leftMs <= 0) return yield* refused(expired)
    if (account.id !== (screen.access?.account ?? account).id) {
      return yield* refused("The new token is for another account. Connect again to change accounts.")
    }
    // The client's `join` follows. Until then, it must not watch a room that this token was not checked for.
    if (screen.room !== null && screen.room !== message.room) expel(screen)
    screen.access = { account, name, room: message.room }
    if (expiresAtMs === null) expiries.delete(screen)
    else expiries.set(screen, expiresAtMs)
    screen.send(encode({ _tag: "signed-in", renewInMs: expiresAtMs === null ? null : renewInMs(leftMs) }))
    admit(screen)
  })

  const deny = (screen: Screen, { room, token }: SignIn, { detail, reason }: AuthError): Effect.Effect<void> => {
    // A renewal that could not be checked leaves the earlier token in force.
    if (reason === "refused" || screen.access?.room !== room) signOut(screen)
    const told = reason === "refused"
      ? detail.slice(0, reasonLengthMax)
      : "The server could not check your sign-in. Try again."
    screen.send(encode({ _tag: "signed-out", reason, detail: told }))
    return reason === "refused" ? Effect.void : report("onAuth", detail, [token ?? ""])
  }

  const expire = (nowMs: number): void => {
    for (const [screen, atMs] of expiries) {
      if (atMs > nowMs) continue
      signOut(screen)
      screen.send(encode({ _tag: "signed-out", reason: "expired", detail: expired }))
    }
  }
  yield* organ("token expiry", paced(lookEveryMs, lookEveryMs, Effect.map(Clock.currentTimeMillis, expire)))

  return {
    signIn: (screen: Screen, message: SignIn): Effect.Effect<void> =>
      Effect.catchAll(grant(screen, message), (error) => deny(screen, message, error)),
    gone: (screen: Screen): void => void expiries.delete(screen)
  }
})
