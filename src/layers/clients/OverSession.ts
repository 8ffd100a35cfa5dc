/** `GameClient` on top of a thin client's session. */
import { Clock, Deferred, Effect, Stream } from "effect"
import { playedOf } from "../../core/client/session/Positions.ts"
import * as Session from "../../core/client/session/State.ts"
import { stripped } from "../../core/data/ClientValues.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import type { SeatError } from "../../services/clients/GameClient.ts"
import { ActionError, type Client, ModerationError, type ShownView } from "../../services/clients/GameClient.ts"
import type { Holder, SessionDriver } from "./SessionDriver.ts"

/** How long to wait for a room to open before asking again, in milliseconds. */
const openAgainMs = 500

/** Implements `GameClient.take` on the session. */
const take = (driver: SessionDriver, { Input }: AnyGame): Client["take"] =>
  Effect.fnUntraced(function*(room, player) {
    if (driver.holder !== null) return yield* Effect.dieMessage("a remote client holds one seat at a time")
    if (driver.outdated !== null) return yield* driver.outdated
    const played = playedOf(player.positions?.read() ?? null, yield* Clock.currentTimeMillis)
    const holder: Holder = {
      tokens: player.tokens,
      positions: player.positions,
      got: yield* Deferred.make<SeatId, SeatError>(),
      gone: yield* Deferred.make<never, SeatError>()
    }
    yield* Effect.acquireRelease(
      Effect.sync(() => {
        driver.holder = holder
        driver.put({ _tag: "enter", room, player, played })
      }),
      () =>
        Effect.sync(() => {
          if (driver.holder !== holder) return
          driver.holder = null
          if (driver.session.room !== null) driver.put({ _tag: "enter", room: driver.session.room, player: null })
        })
    )
    const seat = yield* Effect.interruptible(Deferred.await(holder.got))
    const unlessGone = (run: () => void): Effect.Effect<void> =>
      Effect.sync(() => {
        if (driver.holder === holder) run()
      })
    return {
      seat,
      seats: Stream.merge(
        driver.seats.stream(() => {
          const held = driver.session.seat?.held.seat ?? null
          return held === null ? [] : [held]
        }),
        Stream.fromEffect(Deferred.await(holder.gone)),
        { haltStrategy: "either" }
      ),
      within: ({ view }) => driver.holder === holder ? Session.seatIn(driver.session, view) : null,
      privateView: ({ own, view }) =>
        driver.holder === holder && own?.seat === Session.seatIn(driver.session, view) ? own.privateView : null,
      input: (inputs, ticks) =>
        unlessGone(() => {
          // A node drops the unknown fields of its own programs' inputs, but refuses those of a remote client.
          const [first, ...rest] = inputs.map(([number, input]) => [number, stripped(Input, input)] as const)
          const { shown } = driver.session.views
          if (first !== undefined && shown !== null) {
            driver.send({
              _tag: "inputs",
              epoch: shown.epoch,
              inputs: [first, ...rest],
              ...(ticks !== undefined && { ticks })
            })
          }
        }),
      action: (action) =>
        Effect.suspend(() =>
          driver.holder === holder
            ? driver.act(action)
            : new ActionError({
              reason: "cancelled",
              detail: "The action was not sent, because the player has no seat."
            })
        ),
      act: (act, ballot) => unlessGone(() => driver.send({ _tag: "act", act, ballot })),
      present: (isPresent) => unlessGone(() => driver.server?.hush(!isPresent)),
      leave: unlessGone(() => {
        driver.holder = null
        driver.put({ _tag: "leave" })
      })
    }
  })

export const clientOf = (driver: SessionDriver, game: AnyGame): Client => {
  const disputes = { count: 0 }
  const clusters = driver.clusters.stream(() => [driver.cluster])
  /** Enters a room and returns its latest view, if there is one yet. */
  const enter = (room: RoomId): ReadonlyArray<ShownView> => {
    if (room !== driver.session.room) driver.put({ _tag: "enter", room, player: null })
    return driver.session.views.shown === null ? [] : [driver.session.views.shown]
  }
  return {
    cluster: clusters,
    notices: driver.notices.stream(() => []),
    watch: (room) => Stream.filter(driver.views.stream(() => enter(room)), ({ view }) => view.room === room),
    follow: (room, listener) =>
      driver.views.listen(() => enter(room), (shown) => shown.view.room === room && listener(shown)),
    take: take(driver, game),
    barred: (room) =>
      Effect.async((resume) => {
        if (driver.outdated !== null) return resume(Effect.succeed(driver.outdated))
        const watcher = (error: SeatError): void => {
          if (error.reason !== "outdated" && driver.session.room !== room) return
          driver.barWatchers.delete(watcher)
          resume(Effect.succeed(error))
        }
        driver.barWatchers.add(watcher)
        return Effect.sync(() => driver.barWatchers.delete(watcher))
      }),
    spectatorAction: (room, name, action) =>
      Effect.suspend(() => {
        enter(room)
        return driver.act(action, name)
      }),
    open: (room, options) =>
      Effect.gen(function*() {
        while (!driver.cluster.rooms.some((known) => known.room === room)) {
          driver.send({ _tag: "open", room, options })
          const opened = Stream.filter(clusters, ({ rooms }) => rooms.some((known) => known.room === room))
          yield* Effect.timeoutOption(Stream.runHead(opened), openAgainMs)
        }
      }),
    moderate: () => new ModerationError({ detail: "Moderation is only possible on a node, not from a thin client." }),
    dispute: (room, seat, detail) =>
      Effect.suspend(() => {
        disputes.count++
        return Effect.logWarning(`seat ${seat} of room ${room} disputes its inputs: ${detail}`)
      }),
    disputed: Effect.sync(() => disputes.count)
  }
}
