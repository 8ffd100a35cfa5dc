/** Who is charged for each seat at this node. A seat counts while the host reserves it, so reconnecting resets no quota. */
import type { RoomId, SeatToken } from "../../protocol/Ids.ts"
import type { Allowance, Holder } from "./Allowances.ts"

interface Charge {
  readonly holder: Holder
  /** When the seat stops counting; null while its player is connected. */
  freeAtMs: number | null
  /** Set for a return to a long match, which counts only while its player is connected. */
  isVisit: boolean
}

export class SeatCharges {
  /** The number of seats of all remote holders. */
  remote = 0
  private readonly rooms = new Map<RoomId, Map<SeatToken, Charge>>()

  constructor(private readonly allowance: Allowance) {}

  get(room: RoomId, token: SeatToken): Charge | undefined {
    return this.rooms.get(room)?.get(token)
  }

  holdersIn(room: RoomId): ReadonlyArray<Holder> {
    return Array.from(this.rooms.get(room)?.values() ?? [], ({ holder }) => holder)
  }

  add(room: RoomId, token: SeatToken, holder: Holder): Charge {
    const charge: Charge = { holder, freeAtMs: null, isVisit: false }
    this.rooms.set(room, (this.rooms.get(room) ?? new Map()).set(token, charge))
    this.count(holder, 1)
    return charge
  }

  release(room: RoomId, token: SeatToken): void {
    const [seats, charge] = [this.rooms.get(room), this.get(room, token)]
    if (seats === undefined || charge === undefined) return
    seats.delete(token)
    if (seats.size === 0) this.rooms.delete(room)
    this.count(charge.holder, -1)
  }

  expire(nowMs: number): void {
    for (const [room, seats] of this.rooms) {
      for (const [token, { freeAtMs }] of seats) if (freeAtMs !== null && freeAtMs <= nowMs) this.release(room, token)
    }
  }

  private count(holder: Holder, units: 1 | -1): void {
    this.allowance.add(holder, units)
    if (!holder.isHere) this.remote += units
  }
}
