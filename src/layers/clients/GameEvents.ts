/** The events that a game's rules `announce`, for Effect programs. */
import { Effect, Stream } from "effect"
import { hear, type Heard } from "../../core/client/session/Hearing.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { GameClient, type HeldSeat, type ShownView } from "../../services/clients/GameClient.ts"

/** A confirmed event, or a notice that some may have been missed. */
export type Item =
  | { readonly _tag: "event"; readonly event: unknown; readonly tick: number }
  | { readonly _tag: "gap" }

/**
 * Emits each event of a room that is announced after subscribing, once and in order. With `held`, that includes the
 * events for that seat, and the stream waits while the seat is missing from the room. A slow subscriber gets a gap.
 */
export const stream = (room: RoomId, held?: HeldSeat): Stream.Stream<Item, never, GameClient> => {
  const next = (before: Heard | null, shown: ShownView): readonly [Heard, ReadonlyArray<Item>] => {
    const own = held?.own?.(shown)
    const seat = held === undefined ? null : held.within(shown) ?? "awaited"
    const { events, heard, isGap } = hear(before, own ? { ...shown, own } : shown, { seat })
    const items = events.map(({ event, tick }): Item => ({ _tag: "event", event, tick }))
    return [heard, isGap ? [{ _tag: "gap" }, ...items] : items]
  }
  return Stream.unwrap(Effect.map(GameClient, ({ watch }) => watch(room))).pipe(
    Stream.mapAccum(null, next),
    Stream.flattenIterables
  )
}
