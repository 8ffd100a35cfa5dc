/** Who is charged for each seat at this node. A seat counts while the host reserves it, so reconnecting resets no quota. */
import type { RoomId, SeatToken } from "../../../protocol/Ids.ts"
import { Deadlines } from "../../data/Deadlines.ts"
import type { Allowance, Holder } from "./Allowances.ts"

interface Charge {
  readonly holder: Holder
  readonly room: RoomId
  readonly token: SeatToken
  /** Set for a return to a long match, which counts only while its player is connected. */
  isVisit: boolean
}

export class SeatCharges {
  /** The number of seats of all remote holders. */
  remote = 0
  private readonly rooms = new Map<RoomId, Map<SeatToken, Charge>>()
  /** When the seats of disconnected players stop counting. */
  private readonly ends = new Deadlines<Charge>()

  constructor(private readonly allowance: Allowance, private readonly onRelease: (room: RoomId) => void) {}

  get(room: RoomId, token: SeatToken): Charge | undefined {
    return this.rooms.get(room)?.get(token)
  }

  holdersIn(room: RoomId): ReadonlyArray<Holder> {
    return Array.from(this.rooms.get(room)?.values() ?? [], ({ holder }) => holder)
  }

  add(room: RoomId, token: SeatToken, holder: Holder): Charge {
    const charge: Charge = { holder, room, token, isVisit: false }
    this.rooms.set(room, (this.rooms.get(room) ?? new Map()).set(token, charge))
    this.count(holder, 1)
    return charge
  }

  release(room: RoomId, token: SeatToken): void {
    const seats = this.rooms.get(room)
    const charge = this.get(room, token)
    if (seats === undefined || charge === undefined) return
    seats.delete(token)
    if (seats.size === 0) this.rooms.delete(room)
    this.ends.delete(charge)
    this.count(charge.holder, -1)
    this.onRelease(room)
  }

  /** Infinity while the seat's player is connected. */
  keepUntil(charge: Charge, freeAtMs: number): void {
    if (freeAtMs === Infinity) this.ends.delete(charge)
    else this.ends.set(charge, freeAtMs)
  }

  expire(nowMs: number): void {
    for (const { room, token } of this.ends.takeDue(nowMs)) this.release(room, token)
  }

  private count(holder: Holder, units: 1 | -1): void {
    this.allowance.add(holder, units)
    if (!holder.isHere) this.remote += units
  }
}
