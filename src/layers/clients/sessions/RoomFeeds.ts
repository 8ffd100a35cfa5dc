/**
 * The rooms that this node's clients watch. Each room has one subscription however many clients watch it, and the views
 * of all rooms are sent in one pass per tick.
 */
import { Effect, FiberMap } from "effect"
import { oversizedError, OversizedViews } from "../../../core/client/session/OversizedViews.ts"
import { RoomFeed } from "../../../core/client/session/RoomFeed.ts"
import type { Fault } from "../../../core/client/session/State.ts"
import { viewCodec } from "../../../core/client/session/ViewCodec.ts"
import { admits } from "../../../core/room/BackendRecord.ts"
import { hashOfAccount } from "../../../core/room/Bans.ts"
import { tokenOfAccount } from "../../../core/room/SeatTokens.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { SeatError, type ShownView } from "../../../services/clients/GameClient.ts"
import { type Served, ServedClient } from "../../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { repeatedly, runner, supervised, watched } from "../../../services/node/Supervisor.ts"
import { DiskHealth } from "../../../services/storage/DiskHealth.ts"
import { type ClientSession, encode, idsOf } from "./ClientSession.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import { PageStore } from "./PageStore.ts"
import * as ReplayRequests from "./ReplayRequests.ts"

/** A room's first view may fail only because its player has not joined yet. */
const firstViewWithinMs = 2_000

const tooLarge: Fault = { kind: "view", canRestart: false }

const notAdmitted = new SeatError({ reason: "locked", explanation: "This room is reserved for other players." })

/** Why the client must not get this view, or null. */
const refusalOf = (gameClient: Served, { access, actions }: ClientSession, shown: ShownView): SeatError | null => {
  const banned = gameClient.banned(shown)
  const ids = idsOf(access)
  const hashes = banned && (access === null ? [actions?.senderHash] : ids.map(hashOfAccount))
  if (hashes?.some((hash) => hash != null && banned!.includes(hash))) return new SeatError({ reason: "removed" })
  if ([undefined, ...ids].some((id) => admits(gameClient.admitted(shown), id))) return null
  const isRemoved = ids.some((id) => gameClient.isRemoved(shown.view.room, tokenOfAccount({ id })))
  return isRemoved ? new SeatError({ reason: "removed" }) : notAdmitted
}

const sendPlacement = (gameClient: Served, session: ClientSession, shown: ShownView): void => {
  const isPaused = gameClient.placement(shown)?.paused !== undefined
  session.send(encode({ _tag: "room-placed", isPaused }))
}

const sendReigns = (gameClient: Served, session: ClientSession, shown: ShownView): void => {
  const reigns = gameClient.reigns(shown)
  if (reigns !== undefined) session.send(encode({ _tag: "reigns", subscription: session.subscription, reigns }))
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

const none: ReadonlyArray<ClientSession> = []

const sessionsOf = (feed: RoomFeed): ReadonlyArray<ClientSession> => [...feed.watchers] as Array<ClientSession>

/** Sends the messages that have to precede the view. */
const announce = (gameClient: Served, feed: RoomFeed, shown: ShownView, isStored: boolean): void => {
  const { newest } = feed
  if (gameClient.placement(shown)?.placed !== (newest ? gameClient.placement(newest)?.placed : undefined)) {
    for (const session of sessionsOf(feed)) sendPlacement(gameClient, session, shown)
  }
  if (isStored && shown.view.lineage !== newest?.view.lineage) {
    for (const one of sessionsOf(feed)) sendReigns(gameClient, one, shown)
  }
}

/** `bar` must make the client stop watching its room. `admitted` is called when a client no longer `awaitsAdmission`. */
export const make = Effect.fnUntraced(
  function*(
    metrics: GatewayMetrics,
    bar: (session: ClientSession, error: SeatError) => void,
    admitted: (session: ClientSession) => void
  ) {
    const game = yield* CurrentGame
    const codec = viewCodec(game)
    const gameClient = yield* ServedClient
    const isStored = (yield* PageStore) !== null || (yield* DiskHealth) !== null
    const sendTicket = yield* ReplayRequests.ticketSender
    const run = yield* runner("room feeds")
    const feedFibers = yield* FiberMap.make<RoomId>()
    const feeds = new Map<RoomId, RoomFeed>()
    /**
     * The highest view number of any closed feed. New feeds start from it, so that clients never mistake a new view for
     * an old one.
     */
    let lastNumber = 0

    /** It stops watching first, because a client that is barred gets its room's last view. */
    const turnsAway = (session: ClientSession, shown: ShownView): boolean => {
      const error = refusalOf(gameClient, session, shown)
      if (error === null) return false
      unwatch(session)
      bar(session, error)
      return true
    }

    const oversized = new WeakMap<RoomFeed, OversizedViews>()

    const show = (shown: ShownView, feed: RoomFeed): void => {
      const isNews = feed.newest === null || gameClient.admitted(shown) !== gameClient.admitted(feed.newest) ||
        gameClient.banned(shown) !== gameClient.banned(feed.newest)
      const newcomers = isNews
        ? sessionsOf(feed).filter((session) => !turnsAway(session, shown) && session.awaitsAdmission)
        : none
      const stage = feed.newest?.view.match?.stage
      announce(gameClient, feed, shown, isStored)
      if (sendTicket !== null && (feed.newest === null || shown.view.match?.stage !== stage)) {
        for (const session of sessionsOf(feed)) sendTicket(session, shown)
      }
      if (oversized.get(feed)!.look(shown)) onFault(feed, ruleFaults.get(feed) ?? null)
      feed.show(shown)
      if (shown.view.match?.stage !== stage) { for (const session of sessionsOf(feed)) session.moved() }
      for (const session of newcomers) admitted(session)
    }

    const unsent = new UnsentViews()
    const showAll = (): void => {
      unsent.drain(show)
      metrics.flushViews()
    }
    yield* supervised("view sender", repeatedly(Effect.map(unsent.work.await, showAll)))

    /** What the room's clients have been told, and what the rules alone would have given them. */
    const faults = new WeakMap<RoomFeed, Fault | null>()
    const ruleFaults = new WeakMap<RoomFeed, Fault | null>()

    const sendFault = (session: ClientSession, fault: Fault | null): void => {
      const own = fault !== null && !session.hasSeat() ? { ...fault, isSeatless: true as const } : fault
      session.send(encode({ _tag: "room-fault", subscription: session.subscription, fault: own }))
      const { feed, isReturning } = session
      if (fault === null || session.views.hasSent || isReturning) return
      run(Effect.map(Effect.sleep(firstViewWithinMs), () => {
        const isWaiting = feed !== null && session.feed === feed && !session.views.hasSent
        if (isWaiting && faults.get(feed)) bar(session, new SeatError({ reason: "refused" }))
      }))
    }

    const onFault = (feed: RoomFeed, fault: Fault | null): void => {
      faults.set(feed, fault)
      for (const session of sessionsOf(feed)) sendFault(session, fault)
    }

    const onRuleFault = (feed: RoomFeed, fault: Fault | null): void => {
      ruleFaults.set(feed, fault)
      onFault(feed, fault ?? (oversized.get(feed)!.isFailing ? tooLarge : null))
    }

    const openFeed = (room: RoomId): RoomFeed => {
      const feed = new RoomFeed(codec, game.tickRate, metrics.views, lastNumber)
      const views = new OversizedViews(feed, game)
      const showSoon = unsent.listenerFor(feed)
      let latest: ShownView
      oversized.set(feed, views)
      feed.onOversized = (rule, bytes) => {
        gameClient.viewFailed(feed.newest!, rule, oversizedError(rule, bytes))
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
      gameClient.follow(room, listener, (fault) => onRuleFault(feed, fault)).pipe(
        Effect.zipRight(gameClient.barred(room)),
        // If the room is barred already, the first client's `join` is still being handled.
        Effect.zipLeft(Effect.yieldNow()),
        Effect.map((error) => {
          showAll()
          for (const session of sessionsOf(feed)) bar(session, error)
        }),
        Effect.zipRight(Effect.never),
        Effect.scoped
      )

    /** Returns false if the client has been refused. */
    const watch = (session: ClientSession, room: RoomId): boolean => {
      if (session.room !== room) unwatch(session)
      let feed = feeds.get(room)
      if (feed?.newest != null && turnsAway(session, feed.newest)) return false
      feed ??= openFeed(room)
      if (feed.newest && gameClient.placement(feed.newest)?.placed) sendPlacement(gameClient, session, feed.newest)
      if (feed.newest && isStored) sendReigns(gameClient, session, feed.newest)
      const fault = faults.get(feed)
      if (fault) sendFault(session, fault)
      if (session.room === room) session.resync()
      else session.watch(feed, room)
      return true
    }

    /** A spectator may not give up the game of others. */
    const restart = ({ feed, room, token }: ClientSession): void => {
      if (feed !== null && token !== null && faults.get(feed)?.canRestart) {
        run(gameClient.restart(room as RoomId))
      }
    }

    const unwatch = (session: ClientSession): void => {
      const room = session.room as RoomId | null
      const feed = session.unwatch()
      if (room === null || feed === null || feed.watchers.size > 0) return
      feeds.delete(room)
      lastNumber = Math.max(lastNumber, feed.number)
      run(FiberMap.remove(feedFibers, room))
    }

    const sessionsIn = (room: string): ReadonlyArray<ClientSession> => {
      const feed = feeds.get(room as RoomId)
      return feed === undefined ? none : sessionsOf(feed)
    }

    return { watch, unwatch, restart, showAll, sessionsIn, codec }
  }
)
