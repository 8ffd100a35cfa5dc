/**
 * Runs each client's timeouts from one queue of deadlines: it probes the connection, and marks a player as absent while the
 * client is silent. A client whose pings arrive in time is not visited in between.
 */
import { Effect } from "effect"
import { mayRest } from "../../../core/client/session/Pings.ts"
import { restingOf } from "../../../core/client/session/RestOffer.ts"
import type { RoomFeed } from "../../../core/client/session/RoomFeed.ts"
import * as Timeouts from "../../../core/election/health/Timeouts.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Served } from "../../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Activity, type ActivityService, paced, tabIdleMs } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import * as DeadlineTimer from "../../network/queues/DeadlineTimer.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

/** A client still pings every second, unless the browser throttles its timers. */
const promptAtRestAfterMs = 1_200
/** After this long the node wakes, and the usual timeout begins. */
const wakeAfterMs = 2_200

/** Notifies clients while their tab's node is idle, so that they expect no views and send no keepalives. */
class RestingClients {
  /** No player is marked as absent for silence before this time. */
  excusedUntilMs = -Infinity
  isResting = false
  private readonly notified = new WeakSet<ClientSession>()

  constructor(private readonly activity: ActivityService, private readonly sessions: ReadonlySet<ClientSession>) {}

  update(nowMs: number): void {
    const { activity, notified, sessions } = this
    const silentMs = ({ feed, heardAtMs, isPresent, seating }: ClientSession): number =>
      feed?.newest?.view.match != null && seating !== null && isPresent ? nowMs - heardAtMs : 0
    for (const session of sessions) if (silentMs(session) >= wakeAfterMs) activity.stir()
    const rests = activity.isPatient()
    if (rests || this.isResting) this.excusedUntilMs = nowMs
    this.isResting = rests
    for (const session of sessions) {
      const isDue = rests
        ? !notified.has(session) || silentMs(session) >= promptAtRestAfterMs
        : notified.delete(session)
      if (rests) notified.add(session)
      if (isDue) session.send(encode({ _tag: "prompt", ...rests && { rests } }))
    }
  }
}

/** A player in a match sends its keepalives in time, unless the browser throttles the timers of a hidden tab. */
const promptInMatchAfterMs = 150
/** The clients of a room share one request for its ticks within this time. */
const requestEveryMs = 200

/**
 * An idle room sends no views. This prompts the keepalives that its views would, and gets a newcomer the current timers. Returns
 * a function to call with each check of a client, which returns the time until the next call.
 */
export const makeIdleRoomCheck = (
  gameClient: Served,
  run: (effect: Effect.Effect<void>) => void,
  showsTimers: boolean
) => {
  const prompt = encode({ _tag: "prompt" })
  const promptedAtMs = new WeakMap<ClientSession, number>()
  const requestedAtMs = new WeakMap<RoomFeed, number>()

  const caughtUp = new WeakMap<ClientSession, RoomFeed>()

  const keepTicking = (feed: RoomFeed, room: RoomId, nowMs: number): void => {
    if (Math.abs(nowMs - (requestedAtMs.get(feed) ?? -Infinity)) < requestEveryMs) return
    requestedAtMs.set(feed, nowMs)
    run(gameClient.keepTicking?.(room) ?? Effect.void)
  }

  return (session: ClientSession, nowMs: number): number => {
    const { feed, isPresent, seating } = session
    if (feed === null) return Infinity
    if (showsTimers && caughtUp.get(session) !== feed) {
      if (feed.newest === null) return promptInMatchAfterMs
      caughtUp.set(session, feed)
      // The last view may be a minute old, and the client counts a timer down from it.
      if (feed.newest.view.context!.timers.length > 0) keepTicking(feed, feed.newest.view.room, nowMs)
    }
    if (feed.newest?.view.match == null || seating === null || !isPresent) return Infinity
    const leftMs = promptInMatchAfterMs - session.silentMs(nowMs)
    if (leftMs > 0) return leftMs
    // A brief outage makes thousands of resting clients late at once, so each is prompted only once.
    const { heardAtMs, restsUntilMs } = session
    if (restsUntilMs > heardAtMs && (promptedAtMs.get(session) ?? -Infinity) > heardAtMs) return promptInMatchAfterMs
    promptedAtMs.set(session, nowMs)
    session.answer(prompt)
    return leftMs
  }
}

/** The precision of all timeouts. */
const stepMs = 50

/**
 * The limit on absences that pause no match. If more players fall silent at once, the outage is probably at this node's end.
 * They are back within seconds, and logging all their absences and returns would overload it.
 */
const absencesPerSecond = 25
const absencesAtOnce = 100
const postponedMs = 1_000

type Run = (effect: Effect.Effect<void>) => void

/** The other work that a check of a client includes. */
export interface Checks {
  /** Called if the client `hasMoved`. */
  readonly moved: (session: ClientSession) => void
  /** Called with each probe. */
  readonly probed: (session: ClientSession) => void
  /** Called unless a tab's node is idle. Returns the time until the next call. */
  readonly attend: (session: ClientSession, nowMs: number) => number
}

/** `keptMs` is how long the host reserves the seat of an absent player. */
export const make = Effect.fnUntraced(
  function*(sessions: ReadonlySet<ClientSession>, keptMs: number, now: () => number, run: Run, checks: Checks) {
    const game = yield* CurrentGame
    const { freezeAfterMs } = yield* ClusterConfig
    const activity = yield* Activity
    const tab = activity?.isTab ? new RestingClients(activity, sessions) : null
    const resting = tab === null ? restingOf(game, freezeAfterMs, keptMs) : null

    const mayRestNow = ({ feed }: ClientSession): boolean =>
      resting !== null && mayRest(resting, feed?.newest?.view.match)
    const absences = new TokenBucket(absencesPerSecond, absencesAtOnce, now())

    /** Marks a player as absent after `freezeAfterMs` of silence, which may pause the match. */
    const checkPresence = (session: ClientSession, nowMs: number): number => {
      if (session.feed?.newest?.view.match == null || session.seating === null || !session.isPresent) return Infinity
      // A light client whose link has failed needs time to notice that, and to reach its spare.
      const moveMs = session.isTunnelled ? freezeAfterMs : 0
      const silentMs = Math.min(session.silentMs(nowMs), nowMs - (tab?.excusedUntilMs ?? -Infinity))
      const leftMs = Timeouts.of({ freezeAfterMs }, "freezeAfterMs", session.allowanceMs) + moveMs - silentMs
      if (leftMs > 0) return leftMs
      if (mayRestNow(session) && !absences.take(1, now())) return postponedMs
      session.isPresent = false
      run(session.seating.held.present(false))
      return Infinity
    }

    /** Returns the time until the client's next check. Messages of the last `lagMs` may still be unread. */
    const check = (session: ClientSession, lagMs: number): number => {
      const nowMs = now()
      if (session.hasUnread) session.heardAtMs = nowMs
      if (session.hasMoved) {
        session.hasMoved = false
        if (!mayRestNow(session)) session.restsUntilMs = Math.min(session.restsUntilMs, nowMs)
        checks.moved(session)
      }
      if (session.probeInMs(nowMs) <= 0) {
        session.probe()
        checks.probed(session)
      }
      // A rest that ends may make a probe due.
      const restEndsInMs = session.restsUntilMs > nowMs ? session.restsUntilMs - nowMs + freezeAfterMs : Infinity
      return Math.min(
        restEndsInMs,
        session.probeInMs(nowMs),
        session.pongIfLate(nowMs),
        checkPresence(session, nowMs - lagMs),
        tab?.isResting ? Infinity : checks.attend(session, nowMs - lagMs)
      )
    }

    const checkAndPlan = (session: ClientSession, lagMs = 0): void => {
      const delayMs = check(session, lagMs)
      if (sessions.has(session)) timer?.set(session, session.hasMoved ? 0 : delayMs)
    }
    // A tab has few clients, and they all depend on whether its node is idle.
    const checkAll = Effect.sync(() => {
      tab?.update(now())
      for (const session of sessions) check(session, 0)
    })
    const timer = tab === null ? yield* DeadlineTimer.make("client timeouts", stepMs, checkAndPlan) : null
    if (tab !== null) yield* supervised("client timeouts", paced(stepMs, tabIdleMs, checkAll))

    const remind = (session: ClientSession, delayMs: number): void => {
      if (sessions.has(session)) timer?.advance(session, delayMs)
    }

    return {
      /** What the node's welcome offers. */
      resting,
      remind,
      forget: (session: ClientSession): void => timer?.delete(session),
      /** Records a sign of life. */
      hear: (session: ClientSession, nowMs: number): void => {
        session.heardAtMs = nowMs
        if (session.seating === null || session.isPresent) return
        session.isPresent = true
        run(session.seating.held.present(true))
        remind(session, 0)
      },
      /** The client has announced that its next ping comes after a rest. */
      rest: (session: ClientSession): void => {
        if (resting === null || !mayRestNow(session)) return
        session.restsUntilMs = now() + resting.restMs
        checkAndPlan(session)
      }
    }
  }
)

export type ClientTimeouts = Effect.Effect.Success<ReturnType<typeof make>>
