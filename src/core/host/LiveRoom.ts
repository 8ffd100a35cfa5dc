/** A room in a node's memory. What its host keeps between two ticks lives here, and leaves the memory with it. */
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import { type Phase, phaseOf } from "../room/Phase.ts"
import type { RoomState } from "../room/Room.ts"
import type { Memories } from "./Bot.ts"
import { InputBuffer } from "./InputBuffer.ts"

/** The bots that play for a room's absent players. */
export interface Bots {
  readonly memories: Memories
  /** Seeded from the room's seed and the clock at which the bots started: different each time, but reproducible. */
  readonly chance: () => number
}

export class LiveRoom {
  readonly id: RoomId
  /** The inputs that wait for a tick. Only the host has any. */
  readonly inputs = new InputBuffer()
  /** Only the host has any. */
  bots: Bots | null = null
  /** Since when the host has found it abandoned, in monotonic milliseconds. */
  emptySinceMs: number | null = null
  private attendedNode: PeerId | null = null
  private attendedSeats: RoomState["seats"] | null = null

  /** `state` is the one after the latest event. */
  constructor(public state: RoomState) {
    this.id = state.room
  }

  get phase(): Phase {
    return phaseOf(this.state)
  }

  /** The node at which all players are present, if there is one. Most rooms have one, and a tick then skips their seats. */
  get soleNode(): PeerId | null {
    const { seats } = this.state
    if (seats === this.attendedSeats) return this.attendedNode
    const node = seats[0]?.node ?? null
    this.attendedSeats = seats
    this.attendedNode = seats.every((record) => record.node === node && record.awaySince === null) ? node : null
    return this.attendedNode
  }
}
