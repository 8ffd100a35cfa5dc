/** Measures absences in real time, for committed games, whose clock advances only on moves. */
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import type { RoomState } from "../../room/Room.ts"

export class AwayTimes {
  private readonly rooms = new Map<RoomId, { readonly atMs: number; readonly sinceMs: ReadonlyMap<SeatId, number> }>()

  update({ ended, room, seats }: RoomState, atMs: number): void {
    const before = this.rooms.get(room)?.sinceMs
    const away = seats.filter(({ awaySince }) => awaySince !== null)
    if (ended || away.length === 0) this.rooms.delete(room)
    else this.rooms.set(room, { atMs, sinceMs: new Map(away.map(({ seat }) => [seat, before?.get(seat) ?? atMs])) })
  }

  /** How long the player had been away at the room's last `update`. */
  awayMs(room: RoomId, seat: SeatId): number {
    const times = this.rooms.get(room)
    return times === undefined ? 0 : times.atMs - (times.sinceMs.get(seat) ?? times.atMs)
  }
}
