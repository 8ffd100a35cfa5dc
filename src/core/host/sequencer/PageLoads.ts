/** The absent players whose page is loading. Their time to return begins `pageLoadMs` later. */
import type { SeatRecord } from "../../../protocol/Event.ts"
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import type { RoomState } from "../../room/Room.ts"

/** The built-in page and a scene take about half of this at 200 kbit/s. */
export const pageLoadMs = 60_000

const loadsMax = 4_096

export class PageLoads {
  /** When the absence began, by room and seat. An entry says nothing about a later absence. */
  private readonly awaySince = new Map<string, SeatRecord["awaySince"]>()

  /** Repeating it does not extend the time. */
  note({ room, seats }: RoomState, seat: SeatId): void {
    const record = seats.find((one) => one.seat === seat)
    if (record?.awaySince != null) setBounded(this.awaySince, `${room} ${seat}`, record.awaySince, loadsMax)
  }

  /** Call it for each state of a committed game, in which two absences can begin at the same tick. */
  forgetReturned({ room, seats }: RoomState): void {
    if (this.awaySince.size === 0) return
    for (const { awaySince, seat } of seats) if (awaySince === null) this.awaySince.delete(`${room} ${seat}`)
  }

  /** How much of this absence does not count. */
  excusedMs(room: RoomId, { awaySince, seat }: SeatRecord): number {
    return this.awaySince.size > 0 && this.awaySince.get(`${room} ${seat}`) === awaySince ? pageLoadMs : 0
  }
}
