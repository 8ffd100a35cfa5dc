/** The gateways that watch a room, and how much of its visible log each has been sent. */
import type { Event, Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { contains, type RoomState } from "../room/Room.ts"
import type { Step } from "./OwnedShard.ts"

/** A gateway that is more events behind than this gets a snapshot. */
const recentMax = 24

export class Audience {
  /** The end of each gateway's log. */
  readonly watchers = new Map<PeerId, Pick<Head, "reign" | "seed" | "seq"> | null>()
  shown: RoomState | null = null
  private readonly recent: Array<Event> = []

  /** Adds the events that led to the state from which the room was taken over. Call it before the first `show`. */
  recall(events: ReadonlyArray<Event>): void {
    this.recent.push(...events)
  }

  show({ events, state }: Step): void {
    this.shown = state
    this.recent.push(...events)
    while (this.recent.length > recentMax) this.recent.shift()
  }

  /** Calls `to` for each gateway that is behind, with the events it lacks, or null if it needs a snapshot. */
  send(to: (gateway: PeerId, state: RoomState, events: ReadonlyArray<Event> | null) => void): void {
    const { recent, shown, watchers } = this
    if (shown === null) return
    for (const [gateway, head] of watchers) {
      const lacks = head !== null && head.seed === shown.seed && contains(shown, head) ? shown.seq - head.seq : Infinity
      if (lacks > 0) to(gateway, shown, lacks <= recent.length ? recent.slice(-lacks) : null)
      watchers.set(gateway, shown)
    }
  }
}
