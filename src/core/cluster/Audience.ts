/** The gateways that watch a room, and how much of its visible log each has been sent. */
import type { Event, Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { contains, type RoomState } from "../room/Room.ts"
import type { Step } from "./OwnedShard.ts"

/** A gateway that is more events behind than this gets a record. */
const recentMax = 24

/** The end of a gateway's log. It has the game's state once this runner has sent it something. */
export type Position = Pick<Head, "reign" | "seed" | "seq"> & { readonly game?: unknown }

export class Audience {
  readonly watchers = new Map<PeerId, Position | null>()
  shown: RoomState | null = null
  /** The plain ticks that have led to `shown`. */
  private readonly recent: Array<Event> = []

  /** Adds the plain ticks that led to the state from which the room was taken over. Call it before the first `show`. */
  recall(events: ReadonlyArray<Event>): void {
    this.recent.push(...events)
  }

  show({ events, isPlain, state }: Step): void {
    this.shown = state
    if (isPlain) this.recent.push(...events)
    else this.recent.length = 0
    while (this.recent.length > recentMax) this.recent.shift()
  }

  /** Calls `to` for each gateway that is behind, with the events it lacks, or null if it needs a record. */
  send(
    to: (gateway: PeerId, from: Position | null, state: RoomState, events: ReadonlyArray<Event> | null) => void
  ): void {
    const { recent, shown, watchers } = this
    if (shown === null) return
    for (const [gateway, head] of watchers) {
      const lacks = head !== null && head.seed === shown.seed && contains(shown, head) ? shown.seq - head.seq : Infinity
      if (lacks > 0) to(gateway, head, shown, lacks <= recent.length ? recent.slice(-lacks) : null)
      watchers.set(gateway, shown)
    }
  }
}
