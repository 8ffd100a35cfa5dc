/**
 * The rooms that this node's clients watch. Each room has one subscription however many clients watch it, and the views
 * of all rooms are sent in one pass per tick.
 */
import { Effect, FiberMap } from "effect"
import { oversizedError, OversizedViews } from "../../core/client/session/OversizedViews.ts"
import { RoomFeed } from "../../core/client/session/RoomFeed.ts"
import type { Fault } from "../../core/client/session/State.ts"
import { viewCodec } from "../../core/client/session/ViewCodec.ts"
import { admits } from "../../core/room/BackendRecord.ts"
import { tokenOfAccount } from "../../core/room/SeatTokens.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { SeatError, type ShownView } from "../../services/clients/GameClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import * as Complete from "../../services/node/Complete.ts"
import { organ, repeatedly, runner, watched } from "../../services/node/Organs.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import { encode, type Screen } from "./ClientSession.ts"

/** A room's first view may fail only because its player has not joined yet. */
const firstViewWithinMs = 2_000

const suspended = new SeatError({
  reason: "ended",
  explanation: "The game is paused because of an error. Please try again later."
})

const tooLarge: Fault = { kind: "view", canRestart: false }

const notAdmitted = new SeatError({ reason: "locked", explanation: "This room is reserved for other players." })

/** Why the client must not get this view, or null. */
const refusalOf = (client: Complete.GameClient, { access }: Screen, shown: ShownView): SeatError | null => {
  if (admits(client.admitted(shown), access?.account.id)) return null
  const isRemoved = access !== null && client.isRemoved(shown.view.room, tokenOfAccount(access.account))
  return isRemoved ? new SeatError({ reason: "removed" }) : notAdmitted
}

/** A client that does not know of faults is too old for this message too. */
const sendPlacement = (client: Complete.GameClient, screen: Screen, shown: ShownView): void => {
  const isPaused = client.placement(shown)?.paused !== undefined
  if (screen.knowsFaults) screen.send(encode({ _tag: "room-placed", isPaused }))
}

const sendReigns = (client: Complete.GameClient, screen: Screen, shown: ShownView): void => {
  const reigns = screen.wantsReigns ? client.reigns(shown) : undefined
  if (reigns !== undefined) screen.send(encode({ _tag: "reigns", subscription: screen.subscription, reigns }))
}

/** Each room's latest unsent view. Sending is deferred so that peers receive a tick first. */
class UnsentViews {
  /** Open while there are any. */
  readonly work = Effect.unsafeMakeLatch(false)
  private waiting: Array<{ readonly feed: RoomFeed; shown: ShownView | null }> = []

  /** Returns the listener for a room's views. */
  listenerFor(feed: RoomFeed): (shown: ShownView) => void {
    const unsent: UnsentViews["waiting"][number] = { feed, shown: null }
    return (shown) => {
      if (unsent.shown === null && this.waiting.push(unsent) === 1) this.work.unsafeOpen()
      unsent.shown = shown
    }
  }

  drain(show: (shown: ShownView, feed: RoomFeed) => void): void {
    const all = this.waiting
    this.waiting = []
    this.work.unsafeClose()
    for (const unsent of all) {
      const shown = unsent.shown!
      unsent.shown = null
      show(shown, unsent.feed)
    }
  }
}

const none: ReadonlyArray<Screen> = []

const screensOf = (feed: RoomFeed): ReadonlyArray<Screen> => [...feed.watchers] as Array<Screen>

/** Sends the messages that have to precede the view. */
const announce = (client: Complete.GameClient, feed: RoomFeed, shown: ShownView): void => {
  const { newest } = feed
  if (client.placement(shown)?.placed !== (newest ? client.placement(newest)?.placed : undefined)) {
    for (const screen of screensOf(feed)) sendPlacement(client, screen, shown)
  }
  if (shown.view.lineage !== newest?.view.lineage) { for (const one of screensOf(feed)) sendReigns(client, one, shown) }
}

/** `bar` must make the client stop watching its room. `admitted` is called when a client no longer `awaitsAdmission`. */
export const make = Effect.fnUntraced(
  function*(
    metrics: GatewayMetrics,
    bar: (screen: Screen, error: SeatError) => void,
    admitted: (screen: Screen) => void
  ) {
    const game = yield* CurrentGame
    const codec = viewCodec(game)
    const client = yield* Complete.GameClient
    const run = yield* runner("room feeds")
    const feedFibers = yield* FiberMap.make<RoomId>()
    const feeds = new Map<RoomId, RoomFeed>()
    /**
     * The highest view number of any closed feed. New feeds start from it, so that clients never mistake a new view for
     * an old one.
     */
    let lastNumber = 0

    /** It stops watching first, because a client that is barred gets its room's last view. */
    const turnsAway = (screen: Screen, shown: ShownView): boolean => {
      const error = refusalOf(client, screen, shown)
      if (error === null) return false
      unwatch(screen)
      bar(screen, error)
      return true
    }

    const oversized = new WeakMap<RoomFeed, OversizedViews>()

    const show = (shown: ShownView, feed: RoomFeed): void => {
      const isNews = feed.newest === null || client.admitted(shown) !== client.admitted(feed.newest)
      const newcomers = isNews
        ? screensOf(feed).filter((screen) => !turnsAway(screen, shown) && screen.awaitsAdmission)
        : none
      const stage = feed.newest?.view.match?.stage
      announce(client, feed, shown)
      if (oversized.get(feed)!.look(shown)) onFault(feed, ruleFaults.get(feed) ?? null)
      feed.show(shown)
      if (shown.view.match?.stage !== stage) { for (const screen of screensOf(feed)) screen.moved() }
      for (const screen of newcomers) admitted(screen)
    }

    const unsent = new UnsentViews()
    const showAll = (): void => {
      unsent.drain(show)
      metrics.flushViews()
    }
    yield* organ("view sender", repeatedly(Effect.map(unsent.work.await, showAll)))

    /** What the room's clients have been told, and what the rules alone would have given them. */
    const faults = new WeakMap<RoomFeed, Fault | null>()
    const ruleFaults = new WeakMap<RoomFeed, Fault | null>()

    const sendFault = (screen: Screen, fault: Fault | null): void => {
      const own = fault !== null && !screen.hasSeat() ? { ...fault, isSeatless: true as const } : fault
      if (screen.knowsFaults) screen.send(encode({ _tag: "room-fault", subscription: screen.subscription, fault: own }))
      else if (fault?.kind === "suspended") bar(screen, suspended)
      const { feed, isReturning } = screen
      if (fault === null || screen.views.hasSent || isReturning) return
      run(Effect.map(Effect.sleep(firstViewWithinMs), () => {
        const isWaiting = feed !== null && screen.feed === feed && !screen.views.hasSent
        if (isWaiting && faults.get(feed)) bar(screen, new SeatError({ reason: "refused" }))
      }))
    }

    const onFault = (feed: RoomFeed, fault: Fault | null): void => {
      faults.set(feed, fault)
      for (const screen of screensOf(feed)) sendFault(screen, fault)
    }

    const onRuleFault = (feed: RoomFeed, fault: Fault | null): void => {
      ruleFaults.set(feed, fault)
      onFault(feed, fault ?? (oversized.get(feed)!.isFailing ? tooLarge : null))
    }

    const openFeed = (room: RoomId): RoomFeed => {
      const feed = new RoomFeed(codec, game.tickRate, metrics.views, lastNumber)
      const views = new OversizedViews(feed, game.tickRate)
      const showSoon = unsent.listenerFor(feed)
      let latest: ShownView
      oversized.set(feed, views)
      feed.onOversized = (rule, bytes) => {
        client.viewFailed(feed.newest!, rule, oversizedError(rule, bytes))
        if (rule !== "view" || !views.begin()) return
        onRuleFault(feed, ruleFaults.get(feed) ?? null)
        showSoon(latest)
      }
      const listener = (shown: ShownView): void => {
        latest = shown
        showSoon(shown)
      }
      feeds.set(room, feed)
      run(FiberMap.run(feedFibers, room, watched("room feed", follow(room, feed, listener))))
      return feed
    }

    const follow = (room: RoomId, feed: RoomFeed, listener: (shown: ShownView) => void) =>
      client.follow(room, listener, (fault) => onRuleFault(feed, fault)).pipe(
        Effect.zipRight(client.barred(room)),
        // If the room is barred already, the first client's `join` is still being handled.
        Effect.zipLeft(Effect.yieldNow()),
        Effect.map((error) => {
          showAll()
          for (const screen of screensOf(feed)) bar(screen, error)
        }),
        Effect.zipRight(Effect.never),
        Effect.scoped
      )

    /** Returns false if the client has been refused. */
    const watch = (screen: Screen, room: RoomId): boolean => {
      if (screen.room !== room) unwatch(screen)
      let feed = feeds.get(room)
      if (feed?.newest != null && turnsAway(screen, feed.newest)) return false
      feed ??= openFeed(room)
      if (feed.newest && client.placement(feed.newest)?.placed) sendPlacement(client, screen, feed.newest)
      if (feed.newest) sendReigns(client, screen, feed.newest)
      const fault = faults.get(feed)
      if (fault && screen.knowsFaults) sendFault(screen, fault)
      if (screen.room === room) screen.resync()
      else screen.watch(feed, room)
      if (fault && !screen.knowsFaults) sendFault(screen, fault)
      return screen.room === room
    }

    /** A spectator may not give up the game of others. */
    const restart = ({ feed, room, token }: Screen): void => {
      if (feed !== null && token !== null && faults.get(feed)?.canRestart) {
        run(client.restart(room as RoomId))
      }
    }

    const unwatch = (screen: Screen): void => {
      const room = screen.room as RoomId | null
      const feed = screen.unwatch()
      if (room === null || feed === null || feed.watchers.size > 0) return
      feeds.delete(room)
      lastNumber = Math.max(lastNumber, feed.number)
      run(FiberMap.remove(feedFibers, room))
    }

    const screensIn = (room: string): ReadonlyArray<Screen> => {
      const feed = feeds.get(room as RoomId)
      return feed === undefined ? none : screensOf(feed)
    }

    return { watch, unwatch, restart, showAll, screensIn, codec }
  }
)
