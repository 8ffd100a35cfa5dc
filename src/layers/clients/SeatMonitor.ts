/** Checks the seats that this node holds against their rooms. It visits only the rooms that have changed, or have an unsettled seat. */
import { Effect } from "effect"
import type { Tracker } from "../../core/replication/ChangedRooms.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { SeatRecord } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"

interface Seat {
  /** Checks the seat. Returns `Effect.void` unless it needs an action. */
  readonly look: () => Effect.Effect<void>
  /** Whether the player is in the seat, so that only a change of the room's seats can call for an action. */
  readonly isSettled: () => boolean
}

interface Watched {
  readonly seats: Set<Seat>
  /** The room as it was when all its seats were last found settled. */
  settledAt: Pick<RoomState, "lineage" | "seats"> | null
}

const isHeldAlike = (a: SeatRecord, b: SeatRecord): boolean =>
  a === b || (a.seat === b.seat && a.tokenHash === b.tokenHash && a.current === b.current && a.node === b.node
    && a.awaySince === b.awaySince && a.account === b.account && a.aliases === b.aliases)

const isUnchanged = ({ settledAt }: Watched, state: RoomState | null): boolean =>
  settledAt !== null && state !== null && !state.ended && state.lineage === settledAt.lineage
  && state.seats.length === settledAt.seats.length
  && state.seats.every((record, at) => isHeldAlike(record, settledAt.seats[at]!))

export class SeatMonitor {
  private readonly rooms = new Map<RoomId, Watched>()
  private readonly due = new Set<RoomId>()
  /** Open while there are seats. */
  readonly isNeeded: Effect.Latch = Effect.unsafeMakeLatch(false)

  constructor(
    private readonly stateOf: (room: RoomId) => RoomState | null,
    private readonly changed: Tracker = () => null
  ) {}

  /** Returns a function that removes the seat. */
  add(room: RoomId, seat: Seat): () => void {
    const watched = this.rooms.get(room) ?? { seats: new Set(), settledAt: null }
    this.rooms.set(room, watched)
    watched.seats.add(seat)
    this.unsettle(room)
    this.isNeeded.unsafeOpen()
    return () => {
      watched.seats.delete(seat)
      if (watched.seats.size === 0) this.rooms.delete(room)
      if (this.rooms.size === 0) this.isNeeded.unsafeClose()
    }
  }

  /** A seat has sent a request, which may be lost. */
  unsettle(room: RoomId): void {
    const watched = this.rooms.get(room)
    if (watched === undefined) return
    watched.settledAt = null
    this.due.add(room)
  }

  readonly look: Effect.Effect<void> = Effect.suspend(() => {
    for (const room of this.changed() ?? this.rooms.keys()) {
      const watched = this.rooms.get(room)
      if (watched !== undefined && !isUnchanged(watched, this.stateOf(room))) this.due.add(room)
    }
    return this.due.size === 0 ? Effect.void : this.lookAtDue
  })

  private readonly lookAtDue: Effect.Effect<void> = Effect.gen(this, function*() {
    const rooms = [...this.due]
    this.due.clear()
    for (const room of rooms) {
      const watched = this.rooms.get(room)
      if (watched === undefined) continue
      const state = this.stateOf(room)
      watched.settledAt = state && { lineage: state.lineage, seats: state.seats }
      for (const seat of watched.seats) {
        const wanted = seat.look()
        if (wanted !== Effect.void || !seat.isSettled()) this.unsettle(room)
        if (wanted !== Effect.void) yield* wanted
      }
    }
  })
}
