/**
 * The gate for clients that sign in, look for rooms or enter unlisted ones. Those steps take time, so each client's
 * requests wait in its own queue and keep their order. Other clients wait for them only in the node's queue of joins
 * (see `Admission`), which a client enters after it has signed in.
 */
import { Effect, type Fiber, FiberId, Option } from "effect"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ClientMessage } from "../../../protocol/Session.ts"
import { codeOfRoom, isUnlisted } from "../../../protocol/Unlisted.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { Guests, Players } from "../../../services/clients/Players.ts"
import { RoomFinder } from "../../../services/clients/RoomFinder.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import * as Admission from "./Admission.ts"
import { type Join, playerOf } from "./ClientSeats.ts"
import { type ClientSession, encode, refuse } from "./ClientSession.ts"
import type { Gate, GateMaker } from "./Gate.ts"
import * as RoomSearch from "./RoomSearch.ts"
import * as SignIns from "./SignIns.ts"

type Handle = Parameters<Gate["pass"]>[2]
type Task = "step" | "find" | "keep"

/** A correct client has at most a few requests waiting. */
const waitingMax = 32

/** Other messages have no effect without a room or a seat. */
const requests: ReadonlySet<ClientMessage["_tag"]> = new Set(["sign-in", "find", "open", "join", "leave"])

const lacksOnAuth = new SeatError({
  reason: "auth",
  explanation: "This game needs you to sign in, but this server was started without onAuth."
})

interface Visitor {
  readonly waiting: Array<ClientMessage>
  /** `step` holds up the waiting requests. `find` and `keep` run beside them. */
  readonly tasks: Map<Task, Fiber.RuntimeFiber<void>>
  hasSignedIn: boolean
}

export const make: GateMaker = Effect.fnUntraced(function*(context) {
  const accounts = yield* Accounts
  const guests = yield* Guests
  const players = yield* Players
  const { runners } = yield* ServedClient
  const finder = Option.getOrNull(yield* Effect.serviceOption(RoomFinder))
  const signIns = accounts && (yield* SignIns.make(accounts, context))
  const finding = finder && (yield* RoomSearch.make(finder, context.quotas))
  const admission = yield* Admission.make(context, accounts !== null)
  const run = yield* runner("client requests")
  const visitors = new WeakMap<ClientSession, Visitor>()

  const visitorOf = (session: ClientSession): Visitor =>
    visitors.get(session) ?? visitors.set(session, { waiting: [], tasks: new Map(), hasSignedIn: false }).get(session)!

  /** Replaces the client's task of this kind. */
  const begin = (session: ClientSession, task: Task, effect: Effect.Effect<void> | null): void => {
    const { tasks } = visitorOf(session)
    tasks.get(task)?.unsafeInterruptAsFork(FiberId.none)
    if (effect === null) tasks.delete(task)
    else tasks.set(task, run(effect, { immediate: false }))
  }

  const isShut = (): boolean => runners?.needAccounts() === true

  /** A client that was refused has been told so already. */
  const isAdmitted = (session: ClientSession, message: ClientMessage): boolean => {
    const { access } = session
    const hasAccess = access !== null && (!("room" in message) || message.room === access.room)
    if (signIns === null ? !isShut() : hasAccess) return true
    if (access === null && visitorOf(session).hasSignedIn) return false
    const error = signIns === null ? lacksOnAuth : new SeatError({ reason: "auth" })
    if (message._tag === "join") refuse(session, message.subscription, error)
    if (message._tag === "find") {
      const detail = error.explanation ?? "Sign in first."
      session.send(encode({ _tag: "found", id: message.id, result: { reason: "auth", detail } }))
    }
    return false
  }

  const join = (session: ClientSession, message: Join, handle: Handle): Effect.Effect<void> | void => {
    const enter = (): void => {
      if (!isAdmitted(session, message)) return
      handle(session, message)
      const { account, profile } = message.seat === null ? {} : playerOf(session, message.seat)
      // If this fails, the player's next seat or result makes up for it.
      if (players && account && profile) run(Effect.ignore(players.seated(account.id, profile.name)))
    }
    const lookUp = message.seat &&
      context.quotas.lookUp(message.room, playerOf(session, message.seat).token, session.source)
    return lookUp === null ? enter() : Effect.scoped(Effect.map(lookUp, enter))
  }

  /** Handles a request, or returns the step that does. */
  const stepOf = (session: ClientSession, message: ClientMessage, handle: Handle): Effect.Effect<void> | void => {
    if (message._tag === "sign-in") {
      visitorOf(session).hasSignedIn = true
      return signIns?.signIn(session, message)
    }
    if (!isAdmitted(session, message)) return
    if (message._tag !== "find" && message._tag !== "join" && message._tag !== "open") return handle(session, message)
    return admission.pass(session, message, () => enterRoom(session, message, handle))
  }

  /** The client may have lost its access while it was waiting. */
  const enterRoom = (
    session: ClientSession,
    message: Admission.Request,
    handle: Handle
  ): Effect.Effect<void> | void => {
    if (!isAdmitted(session, message)) return
    if (message._tag === "find") return begin(session, "find", finding?.find(session, message) ?? null)
    const isHidden = isUnlisted(message.room) && finding !== null
    // Only `find` opens an unlisted room.
    if (message._tag !== "join") return isHidden ? undefined : handle(session, message)
    if (!isHidden || message.room === session.room) return join(session, message, handle)
    return Effect.flatMap(
      finding.refusalOf(session, message.room),
      (error) =>
        (error === null ? join(session, message, handle) : refuse(session, message.subscription, error)) ?? Effect.void
    )
  }

  const advance = (session: ClientSession, handle: Handle): void => {
    const { tasks, waiting } = visitorOf(session)
    while (!tasks.has("step") && waiting.length > 0) {
      const step = stepOf(session, waiting.shift()!, handle)
      if (step === undefined) continue
      const next = (): void => {
        tasks.delete("step")
        advance(session, handle)
      }
      begin(session, "step", Effect.map(step, next))
    }
  }

  return {
    offers: { ...(signIns && { accounts: true }), ...(guests && { guests: true }), ...(finding && { finds: true }) },
    pass: (session, message, handle) => {
      if (!requests.has(message._tag)) return handle(session, message)
      // The connection may close right after a `leave`, while a token is still being checked.
      if (message._tag === "leave" && visitorOf(session).tasks.has("step")) handle(session, message)
      if (message._tag === "join") admission.asked(session, message)
      if (visitorOf(session).waiting.push(message) > waitingMax) session.end("invalid")
      else advance(session, handle)
    },
    arrived: (session) => {
      signIns?.arrived(session)
      admission.arrived(session)
    },
    review: (sessions) => {
      if (!isShut()) return
      for (const session of sessions) {
        if (session.room !== null) refuse(session, session.subscription, lacksOnAuth)
        context.expel(session)
      }
    },
    entered: (session) => {
      const room = session.room as RoomId
      const kept = finder === null || codeOfRoom(room) === null ? null : finder.keepOpen(room)
      begin(session, "keep", kept && Effect.scoped(Effect.zipRight(kept, Effect.never)))
    },
    gone: (session) => {
      signIns?.gone(session)
      admission.gone(session)
      visitorOf(session).waiting.length = 0
      for (const task of visitorOf(session).tasks.keys()) begin(session, task, null)
    }
  }
})
