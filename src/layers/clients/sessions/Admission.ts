/**
 * Takes new clients through the `JoinQueue`, and tells them their place in it.
 *
 * A player who claims a seat goes first, and may enter a full node. The claim is checked against the room when its turn comes. A
 * false one is charged to its address, and its client goes to the end of the queue, or is turned away.
 */
import { Deferred, Effect, Exit, FiberId, type Scope } from "effect"
import { checkEveryMs, JoinQueue, type Place } from "../../../core/network/admission/JoinQueue.ts"
import type { RoomId, SeatToken } from "../../../protocol/Ids.ts"
import { queueNoticeEveryMs } from "../../../protocol/Limits.ts"
import type { ClientMessage } from "../../../protocol/Session.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import * as DeadlineTimer from "../../network/queues/DeadlineTimer.ts"
import { type Join, playerOf, seatTokenIn } from "./ClientSeats.ts"
import { type ClientSession, encode } from "./ClientSession.ts"
import type { GateContext } from "./Gate.ts"

/** A client above the limit must ask for its seat within this time. With accounts, it has to sign in first. */
const claimsWithinMs = { guest: 2_000, account: 15_000 }
const deadlineStepMs = 250

export type Request = Extract<ClientMessage, { readonly _tag: "find" | "join" | "open" }>
type Step = Effect.Effect<void> | void

/** A client that has not been let in yet. */
interface Applicant {
  /** Its first `join`, which may still be behind other requests. */
  join: Join | null
  /** Whether it has been put before the newcomers. */
  isAhead: boolean
  /** Set while it waits. */
  turn: Deferred.Deferred<void> | null
}

const claimsSeat = (join: Join | null): boolean => (join?.retry ?? join?.returns) !== undefined

export const make = Effect.fnUntraced(function*({ pause, quotas }: GateContext, hasAccounts: boolean) {
  const gameClient = yield* ServedClient
  const clock = yield* Effect.clock
  const now = (): number => Monotonic.nowMs(clock)
  let hasBacklog = (): boolean => false
  const queue = new JoinQueue<ClientSession>((session) => session.isJoinAnswered, () => hasBacklog())
  const applicants = new Map<ClientSession, Applicant>()
  /** The clients that have had their turn. Those above the limit stay applicants until they have proved a seat. */
  const served = new WeakSet<ClientSession>()
  const isWaiting = Effect.unsafeMakeLatch(false)
  let noticedAtMs = 0

  const needsSeat = (session: ClientSession): boolean => session.isAboveLimit || quotas.isShortOfMemory()

  const tokenOf = (session: ClientSession, room: RoomId, seat: NonNullable<Join["seat"]>): SeatToken =>
    seatTokenIn(gameClient, room, playerOf(session, seat))

  /** The seat must not expire while this node keeps its player out. */
  const keepSeat = (session: ClientSession): void => {
    const join = applicants.get(session)?.join
    if (join?.seat && claimsSeat(join)) gameClient.runners?.keepSeat(join.room, tokenOf(session, join.room, join.seat))
  }

  const turnAway = (session: ClientSession): void => {
    deadlines.delete(session)
    keepSeat(session)
    session.send(encode({ _tag: "busy", cause: session.isAboveLimit ? "clients" : "memory" }))
    session.end("busy")
  }

  const deadlines: DeadlineTimer.DeadlineTimer<ClientSession> = yield* DeadlineTimer.make<ClientSession>(
    "clients above the limit",
    deadlineStepMs,
    (session) => session.hasUnread ? deadlines.set(session, deadlineStepMs) : turnAway(session)
  )
  const expectClaim = (session: ClientSession): void =>
    deadlines.set(session, hasAccounts ? claimsWithinMs.account : claimsWithinMs.guest)

  const notify = (session: ClientSession, place: Place): void => {
    keepSeat(session)
    session.send(encode({ _tag: "queued", ...place }))
  }

  const enqueue = (session: ClientSession, applicant: Applicant, isAhead: boolean): void => {
    applicant.isAhead = isAhead
    if (queue.size === 0) noticedAtMs = now()
    notify(session, queue.add(session, isAhead, now()))
    isWaiting.unsafeOpen()
  }

  const advance = (): void => {
    for (const session of queue.check(now())) Deferred.unsafeDone(applicants.get(session)!.turn!, Exit.void)
    if (queue.size === 0) return isWaiting.unsafeClose()
    if (now() - noticedAtMs < queueNoticeEveryMs) return
    noticedAtMs = now()
    for (const [session, place] of queue.places()) notify(session, place)
  }
  yield* supervised(
    "join queue",
    repeatedly(isWaiting.whenOpen(Effect.map(Effect.sleep(checkEveryMs), advance)))
  )

  const mayGoAhead = (session: ClientSession, { join }: Applicant): boolean =>
    claimsSeat(join) && quotas.mayClaim(session.source)

  /** A waiting client gets no news of the cluster, which would cost the node more than the joins. */
  const awaitTurn = Effect.fnUntraced(function*(session: ClientSession, applicant: Applicant, isAhead: boolean) {
    if (queue.tryEnter(session, now())) return
    applicant.turn = Deferred.unsafeMake(FiberId.none)
    const resume = pause(session)
    enqueue(session, applicant, isAhead)
    yield* Deferred.await(applicant.turn)
    session.send(encode({ _tag: "queued", place: 0, waitMs: 0 }))
    resume()
  })

  /** An account may have a seat that this device does not know of. Other clients say so if they have one. */
  const mayHaveSeat = (session: ClientSession, applicant: Applicant): boolean => {
    const { join } = applicant
    if (join?.seat == null) return false
    return gameClient.hasSeat(join.room, tokenOf(session, join.room, join.seat)) || mayGoAhead(session, applicant) ||
      (session.access !== null && !claimsSeat(join))
  }

  const prove = (session: ClientSession, { join }: Applicant): Effect.Effect<boolean, never, Scope.Scope> =>
    join?.seat == null ? Effect.succeed(false) : Effect.tap(
      // The first attempt loads the room, which then shows whether an alias has the seat.
      Effect.map(
        quotas.provesSeat(join.room, tokenOf(session, join.room, join.seat)),
        (isTrue) => isTrue || gameClient.hasSeat(join.room, tokenOf(session, join.room, join.seat!))
      ),
      (isTrue) => isTrue || !claimsSeat(join) || quotas.chargeFalseClaim(session.source)
    )

  const letIn = (session: ClientSession, proceed: () => Step): Step => {
    applicants.delete(session)
    return proceed()
  }

  const queueUp = Effect.fnUntraced(function*(session: ClientSession, applicant: Applicant, proceed: () => Step) {
    deadlines.delete(session)
    if (!served.has(session)) yield* awaitTurn(session, applicant, mayGoAhead(session, applicant))
    if ((applicant.isAhead || needsSeat(session)) && !(yield* prove(session, applicant))) {
      if (needsSeat(session)) return turnAway(session)
      queue.delete(session)
      applicant.join = null
      yield* awaitTurn(session, applicant, false)
    }
    yield* letIn(session, proceed) ?? Effect.void
  }, Effect.scoped)

  /** A page that has been reloaded may look its room up before it asks for the seat. */
  const findFirst = Effect.fnUntraced(function*(session: ClientSession, applicant: Applicant, proceed: () => Step) {
    deadlines.delete(session)
    yield* awaitTurn(session, applicant, false)
    served.add(session)
    expectClaim(session)
    yield* proceed() ?? Effect.void
  })

  return {
    arrived: (session: ClientSession): void => {
      hasBacklog = session.hasBacklog ?? hasBacklog
      queue.arrived(now())
      applicants.set(session, { join: null, isAhead: false, turn: null })
      if (needsSeat(session)) expectClaim(session)
    },
    /** Call it as soon as a `join` arrives, because an earlier request may be waiting in its place. */
    asked: (session: ClientSession, join: Join): void => {
      const applicant = applicants.get(session)
      if (applicant === undefined || applicant.join !== null) return
      applicant.join = join
      if (queue.has(session) && mayGoAhead(session, applicant)) enqueue(session, applicant, true)
    },
    /** Calls `proceed` for a request to find, open or join a room, or returns the step that does. It may never be called. */
    pass: (session: ClientSession, request: Request, proceed: () => Step): Step => {
      const applicant = applicants.get(session)
      if (applicant === undefined) return proceed()
      if (!needsSeat(session)) {
        deadlines.delete(session)
        return queue.tryEnter(session, now()) ? letIn(session, proceed) : queueUp(session, applicant, proceed)
      }
      // A room in which the client has a seat is open already.
      if (request._tag === "open") return
      const isLookUp = request._tag === "find" && request.wanted._tag === "existing" && !served.has(session)
      if (isLookUp) return findFirst(session, applicant, proceed)
      return mayHaveSeat(session, applicant) ? queueUp(session, applicant, proceed) : turnAway(session)
    },
    gone: (session: ClientSession): void => {
      applicants.delete(session)
      queue.delete(session)
      deadlines.delete(session)
    }
  }
})
