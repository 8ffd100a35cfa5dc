/**
 * The rooms that this node's clients watch. Each room has one subscription however many clients watch it, and the views
 * of all rooms are sent in one pass per tick.
 */
import { Effect, FiberMap } from "effect"
import { RoomFeed } from "../../core/screen/RoomFeed.ts"
import { viewCodec } from "../../core/screen/ViewCodec.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { GameClient, type SeatError, type ShownView } from "../../services/GameClient.ts"
import { organ, repeatedly, runner, watched } from "../../services/Organs.ts"
import * as ServiceDefaults from "../clients/ServiceDefaults.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import type { Screen } from "./Screen.ts"

/** `bar` must make the room's clients stop watching it. */
export const make = Effect.fnUntraced(
  function*(metrics: GatewayMetrics, bar: (room: RoomId, error: SeatError) => void) {
    const game = yield* CurrentGame
    const codec = viewCodec(game)
    const client = ServiceDefaults.ofClient(yield* GameClient)
    const run = yield* runner("room feeds")
    const feedFibers = yield* FiberMap.make<RoomId>()
    const feeds = new Map<RoomId, RoomFeed>()
    /**
     * The highest view number of any closed feed. New feeds start from it, so that clients never mistake a new view for
     * an old one.
     */
    let lastNumber = 0

    /** Each room's latest unsent view. Sending is deferred so that peers receive a tick first. */
    let waiting = new Map<RoomFeed, ShownView>()
    const work = Effect.unsafeMakeLatch(false)
    const showAll = (): void => {
      const all = waiting
      waiting = new Map()
      work.unsafeClose()
      all.forEach((shown, feed) => feed.show(shown))
      metrics.flushViews()
    }
    yield* organ("view sender", repeatedly(Effect.map(work.await, showAll)))

    const follow = (room: RoomId, feed: RoomFeed) =>
      client.follow(room, (shown) => {
        waiting.set(feed, shown)
        work.unsafeOpen()
      }).pipe(
        Effect.zipRight(client.barred?.(room) ?? Effect.never),
        // If the room is barred already, the first client's `join` is still being handled.
        Effect.zipLeft(Effect.yieldNow()),
        Effect.map((error) => {
          showAll()
          bar(room, error)
        }),
        Effect.zipRight(Effect.never),
        Effect.scoped
      )

    const watch = (screen: Screen, room: RoomId): void => {
      if (screen.room === room) return screen.resync()
      unwatch(screen)
      let feed = feeds.get(room)
      if (feed === undefined) {
        feed = new RoomFeed(codec, game.tickRate, metrics.views, lastNumber)
        feeds.set(room, feed)
        run(FiberMap.run(feedFibers, room, watched("room feed", follow(room, feed))))
      }
      screen.watch(feed, room)
    }

    const unwatch = (screen: Screen): void => {
      const room = screen.room as RoomId | null
      const feed = screen.unwatch()
      if (room === null || feed === null || feed.watchers.size > 0) return
      feeds.delete(room)
      lastNumber = Math.max(lastNumber, feed.number)
      run(FiberMap.remove(feedFibers, room))
    }

    return { watch, unwatch, codec }
  }
)
