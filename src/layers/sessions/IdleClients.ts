/** Serves the clients that depend on a steady flow of views, which an idle room does not have. */
import type { Effect } from "effect"
import type { RoomFeed } from "../../core/client/session/RoomFeed.ts"
import type { Client } from "../../services/clients/GameClient.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

/** A player in a match sends its keepalives in time, unless the browser throttles the timers of a hidden tab. */
const promptAfterMs = 150
/** A new host has to hear of a client before that reports a stall. */
const requestEveryMs = 200

/** Returns a function to call with each check of a client. That returns the time until the next call. */
export const make = (gameClient: Client, run: (effect: Effect.Effect<void>) => void, showsTimers: boolean) => {
  const prompt = encode({ _tag: "prompt" })
  const promptedAtMs = new WeakMap<ClientSession, number>()
  const requestedAtMs = new WeakMap<RoomFeed, number>()

  const caughtUp = new WeakMap<ClientSession, RoomFeed>()

  const keepTicking = (feed: RoomFeed, nowMs: number): number => {
    if (gameClient.keepTicking === undefined) return Infinity
    if (feed.newest === null) return 0
    const passedMs = Math.abs(nowMs - (requestedAtMs.get(feed) ?? -Infinity))
    if (passedMs < requestEveryMs) return requestEveryMs - passedMs
    requestedAtMs.set(feed, nowMs)
    run(gameClient.keepTicking(feed.newest.view.room))
    return requestEveryMs
  }

  return (session: ClientSession, nowMs: number): number => {
    const { feed, isPresent, knowsFaults, seating } = session
    if (feed === null) return Infinity
    // A client that does not know of faults does not know of idle rooms either.
    if (!knowsFaults) return keepTicking(feed, nowMs)
    if (showsTimers && caughtUp.get(session) !== feed) {
      if (feed.newest === null) return promptAfterMs
      caughtUp.set(session, feed)
      // The last view may be a minute old, and the client counts a timer down from it.
      if (feed.newest.view.context!.timers.length > 0) keepTicking(feed, nowMs)
    }
    if (feed.newest?.view.match == null || seating === null || !isPresent) return Infinity
    const leftMs = promptAfterMs - session.silentMs(nowMs)
    if (leftMs > 0) return leftMs
    // A brief outage makes thousands of resting clients late at once, so each is prompted only once.
    const { heardAtMs, restsUntilMs } = session
    if (restsUntilMs > heardAtMs && (promptedAtMs.get(session) ?? -Infinity) > heardAtMs) return promptAfterMs
    promptedAtMs.set(session, nowMs)
    session.answer(prompt)
    return leftMs
  }
}
