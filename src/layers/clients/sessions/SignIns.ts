/** Checks clients' tokens with `Accounts`, and takes their access away when a token expires. */
import { Effect } from "effect"
import { loggable } from "../../../core/data/text/Thrown.ts"
import { lacksData, renewInMs } from "../../../core/host/SignIn.ts"
import type { Holder } from "../../../core/network/admission/Allowances.ts"
import { LogLimiter } from "../../../core/network/admission/LogLimiter.ts"
import { isGuest } from "../../../core/room/SeatTokens.ts"
import type { ClientMessage } from "../../../protocol/Session.ts"
import { groundsIn, withGrounds } from "../../../services/backend/Grounds.ts"
import { type AccountsService, AuthError } from "../../../services/clients/Accounts.ts"
import { Guests, Players, type PlayersService } from "../../../services/clients/Players.ts"
import { paced } from "../../../services/node/Activity.ts"
import { every, supervised } from "../../../services/node/Supervisor.ts"
import * as HookErrors from "../../hosting/backend/HookErrors.ts"
import * as Identification from "../../hosting/backend/Identification.ts"
import { Obstacle } from "../../hosting/backend/Identification.ts"
import { type ClientSession, encode, idsOf } from "./ClientSession.ts"
import type { GateContext } from "./Gate.ts"

type SignIn = Extract<ClientMessage, { readonly _tag: "sign-in" }>

const signsInWithinMs = 30_000
/** Closing at once could discard the refusal on its way to the client. */
const closeAfterMs = 500
const expiryCheckEveryMs = 500
const aliasCheckEveryMs = 3_000
const reasonLengthMax = 256

const refused = (detail: string): AuthError => new AuthError({ reason: "refused", detail })
const expired = "Your sign-in has expired."

const otherAccount = "The new token is for another account. Connect again to change accounts."
const guestIsGone = "This guest has signed in to an account. Connect again with that account's token."

const tooManyConnections = "Your account has reached its limit of connections. Close another tab, and try again."
const wrongResult = "The server's onAuth has returned an invalid result. Its log has the details."

export const make = Effect.fnUntraced(
  function*(accounts: AccountsService, { admit, expel, quotas }: GateContext) {
    const identify = yield* Identification.make(accounts)
    const clock = yield* Effect.clock
    const now = (): number => clock.unsafeCurrentTimeMillis()
    const report = yield* HookErrors.reporter("failed", Effect.logError("onAuth failed"))
    const reportPlayers = yield* HookErrors.reporter("failed", Effect.logError("sign-in failed"))
    const limiter = new LogLimiter()
    /** When a client's access expires or, if it has none, when its connection is closed. */
    const deadlines = new Map<ClientSession, number>()
    const turnedAway = new WeakSet<ClientSession>()

    const logRefusal = (why: string, { token }: SignIn): Effect.Effect<void> => {
      const admitted = limiter.admit(why, now())
      return admitted === null
        ? Effect.void
        : Effect.annotateLogs(Effect.logWarning("sign-in refused"), {
          reason: loggable(why, [token ?? ""]),
          ...admitted
        })
    }

    const signOut = (session: ClientSession): void => {
      if (session.access !== null) deadlines.set(session, now() + signsInWithinMs)
      session.access = null
      expel(session)
    }

    const grant = Effect.fnUntraced(function*(session: ClientSession, message: SignIn) {
      const found = yield* identify(message, session.source)
      if (typeof found === "string") {
        yield* report("onAuth", found, [message.token ?? ""])
        return yield* new Obstacle({ detail: found === lacksData ? found : wrongResult })
      }
      const { account, aliases, expiresAtMs, name } = found
      const holder: Holder = session.source
      if (!deadlines.has(session)) return
      const leftMs = (expiresAtMs ?? Infinity) - now()
      if (leftMs <= 0) {
        const why = `by this server's clock, expiresAt was ${Math.round(-leftMs / 1_000)} s ago`
        return yield* withGrounds(refused(expired), { why, isTemporary: true })
      }
      if (!idsOf(found).includes(holder.account ?? account.id)) {
        return yield* refused(isGuest(account) && isGuest({ id: holder.account! }) ? guestIsGone : otherAccount)
      }
      if (!quotas.identify(holder, account.id)) return yield* new Obstacle({ detail: tooManyConnections })
      // The client's `join` follows. Until then, it must not watch a room that this token was not checked for.
      if (session.room !== null && session.room !== message.room) expel(session)
      session.access = { account, aliases, name, room: message.room }
      deadlines.set(session, expiresAtMs ?? Infinity)
      session.send(encode({ _tag: "signed-in", renewInMs: expiresAtMs === null ? null : renewInMs(leftMs) }))
      admit(session)
    })

    /** The client may try again, and its earlier token for this room stays in force. */
    const defer = (session: ClientSession, { room }: SignIn, detail: string): void => {
      if (session.access?.room !== room) signOut(session)
      session.send(encode({ _tag: "signed-out", reason: "failed", detail }))
    }

    const deny = (session: ClientSession, message: SignIn, error: AuthError | Obstacle): Effect.Effect<void> => {
      if (!deadlines.has(session)) return Effect.void
      if (error._tag === "Obstacle") {
        defer(session, message, error.detail)
        return error.problem === undefined ? Effect.void : reportPlayers("load", error.problem)
      }
      const { isTemporary, why } = groundsIn(error) ?? {}
      const { reason } = error
      const detail = error.detail.slice(0, reasonLengthMax)
      if (reason === "failed") {
        defer(session, message, "The server could not check your sign-in. Try again.")
        return report("onAuth", error.detail, [message.token ?? ""])
      }
      if (isTemporary && session.access !== null) defer(session, message, detail)
      else {
        signOut(session)
        turnedAway.add(session)
        deadlines.set(session, now() + closeAfterMs)
        session.send(encode({ _tag: "signed-out", reason, detail, ...(isTemporary && { isTemporary }) }))
      }
      return why === undefined ? Effect.void : logRefusal(why, message)
    }

    const expire = (): void => {
      const nowMs = now()
      for (const [session, atMs] of deadlines) {
        if (atMs > nowMs) continue
        if (session.access === null) {
          deadlines.delete(session)
          session.end("invalid")
        } else {
          signOut(session)
          session.send(encode({ _tag: "signed-out", reason: "expired", detail: expired }))
        }
      }
    }
    yield* supervised("token expiry", paced(expiryCheckEveryMs, expiryCheckEveryMs, Effect.sync(expire)))

    /** A guest may sign in on any server. Its open connections must then show that they may act for the account. */
    const expireAliases = Effect.fnUntraced(function*({ aliasesAmong }: PlayersService) {
      const guests = [...deadlines.keys()].flatMap(({ access }) =>
        access !== null && isGuest(access.account) ? access.account.id : []
      )
      const aliases = yield* aliasesAmong(guests)
      for (const session of aliases.size === 0 ? [] : deadlines.keys()) {
        if (session.access !== null && aliases.has(session.access.account.id)) deadlines.set(session, now())
      }
    })
    const players = yield* Players
    if (players !== null && (yield* Guests) !== null) {
      // While the players are out of reach, no guest can reach an account's data either.
      const check = Effect.catchAll(expireAliases(players), ({ detail }) => reportPlayers("load", detail))
      yield* supervised("alias expiry", every(aliasCheckEveryMs, check))
    }

    return {
      arrived: (session: ClientSession): void => void deadlines.set(session, now() + signsInWithinMs),
      signIn: (session: ClientSession, message: SignIn): Effect.Effect<void> =>
        turnedAway.has(session)
          ? Effect.void
          : Effect.catchAll(grant(session, message), (error) => deny(session, message, error)),
      gone: (session: ClientSession): void => void deadlines.delete(session)
    }
  }
)
