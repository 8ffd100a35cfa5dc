/**
 * Passes a room's bad news to the seats and clients that wait for it: the host's refusals, the room's end, and its being barred.
 * They listen with callbacks, because a fiber or a stream for each of them would be most of a waiting player's memory.
 */
import { Effect, type Fiber, FiberId, Stream } from "effect"
import type { RoomId, TokenHash } from "../../protocol/Ids.ts"
import { endOf, SeatError } from "../../services/clients/GameClient.ts"
import { runner, supervised } from "../../services/node/Supervisor.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"

type Listener = (error: SeatError) => void

/** Removes a listener. */
type Stop = () => void

/** An account has the same token in every room. */
export const keyOf = (room: RoomId, tokenHash: TokenHash): string => `${tokenHash} ${room}`

class Listeners {
  private readonly byKey = new Map<string, Set<Listener>>()

  add(key: string, listener: Listener): Stop {
    const all = this.byKey.get(key) ?? new Set()
    this.byKey.set(key, all.add(listener))
    return () => {
      all.delete(listener)
      if (all.size === 0 && this.byKey.get(key) === all) this.byKey.delete(key)
    }
  }

  notify(key: string, error: () => SeatError): void {
    for (const listener of Array.from(this.byKey.get(key) ?? [])) listener(error())
  }
}

/** One fiber waits for each room, for as long as it has listeners. */
class Bars {
  private readonly rooms = new Map<
    RoomId,
    { readonly listeners: Set<Listener>; fiber: Fiber.RuntimeFiber<void> | null }
  >()

  constructor(
    private readonly barred: (room: RoomId) => Effect.Effect<SeatError>,
    private readonly run: (effect: Effect.Effect<void>) => Fiber.RuntimeFiber<void>
  ) {}

  add(room: RoomId, listener: Listener): Stop {
    const waiting = this.rooms.get(room) ?? { listeners: new Set<Listener>(), fiber: null }
    this.rooms.set(room, waiting)
    waiting.listeners.add(listener)
    waiting.fiber ??= this.run(Effect.map(this.barred(room), (error) => {
      if (this.rooms.get(room) === waiting) this.rooms.delete(room)
      for (const one of Array.from(waiting.listeners)) one(error)
    }))
    return () => {
      waiting.listeners.delete(listener)
      if (waiting.listeners.size > 0 || this.rooms.get(room) !== waiting) return
      this.rooms.delete(room)
      waiting.fiber?.unsafeInterruptAsFork(FiberId.none)
    }
  }
}

export interface RoomNotices {
  /** Reports each refusal of a seat for this token, and each time that the room is ended while it has players. */
  readonly onRefused: (room: RoomId, tokenHash: TokenHash, listener: Listener) => Stop
  /** Reports once that this node cannot serve the room. */
  readonly onBarred: (room: RoomId, listener: Listener) => Stop
  /** The same as an effect. */
  readonly barred: Rooms["barred"]
}

export const make = Effect.fnUntraced(function*(replica: Rooms, server: RequestTarget) {
  const refusals = new Listeners()
  const ends = new Listeners()
  const bars = new Bars(replica.barred, yield* runner("barred room watcher"))
  yield* supervised(
    "seat refusal router",
    Stream.runForEach(
      server.refusals,
      ({ reason, room, tokenHash }) =>
        Effect.sync(() => refusals.notify(keyOf(room, tokenHash), () => new SeatError({ reason })))
    )
  )
  const routeEnds = Stream.runForEach(replica.ends ?? replica.notices, (notice) =>
    Effect.sync(() => {
      if (notice._tag === "ended") ends.notify(notice.room, () => endOf(notice.why))
    }))
  yield* supervised("room end router", routeEnds)
  return {
    onRefused: (room, tokenHash, listener) => {
      const stops = [refusals.add(keyOf(room, tokenHash), listener), ends.add(room, listener)]
      return () => stops.forEach((stop) => stop())
    },
    onBarred: (room, listener) => bars.add(room, listener),
    barred: (room) => Effect.async((resume) => Effect.sync(bars.add(room, (error) => resume(Effect.succeed(error)))))
  } satisfies RoomNotices as RoomNotices
})
