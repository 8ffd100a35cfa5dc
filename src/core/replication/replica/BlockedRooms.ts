/**
 * The rooms that exist, but that this node cannot open. It knows only how far each log goes. That is enough to keep a new
 * room or an outdated copy from taking the match's place, so for a majority such a head does the work of the log.
 */
import { type Head, roomsMax } from "../../../protocol/Event.ts"
import { mainRoom, type RoomId } from "../../../protocol/Ids.ts"
import { backoffMs } from "../../data/Backoff.ts"
import { compareHeads } from "../../room/Room.ts"

export type Position = Pick<Head, "reign" | "room" | "seq">

/** Everybody enters through the main room, so a new one stands in for it, unless a majority has promised to keep its play. */
export const staysClosed = (room: RoomId, hasQuorum: boolean): boolean => hasQuorum || room !== mainRoom

const retry = { firstMs: 1_000, maxMs: 600_000 }

export class BlockedRooms {
  private readonly rooms = new Map<RoomId, { head: Head; retryAtMs: number; attempts: number }>()

  constructor(private readonly hasQuorum: boolean) {}

  /** The heads of the rooms that stay closed. */
  get heads(): ReadonlyArray<Head> {
    return [...this.rooms.values()].map(({ head }) => head).filter(({ room }) => this.isClosed(room))
  }

  get(room: RoomId): Head | undefined {
    return this.rooms.get(room)?.head
  }

  /** Whether no new room may get this name. */
  isClosed(room: RoomId): boolean {
    return this.rooms.has(room) && staysClosed(room, this.hasQuorum)
  }

  /** Whether continuing this copy would drop play. */
  outranks(copy: Position): boolean {
    return this.isClosed(copy.room) && compareHeads(this.get(copy.room)!, copy) > 0
  }

  /** Returns whether the head is news. */
  add(head: Head): boolean {
    const known = this.rooms.get(head.room)
    if (known === undefined ? this.rooms.size >= roomsMax : compareHeads(head, known.head) <= 0) return false
    this.rooms.set(head.room, { retryAtMs: -Infinity, attempts: 0, ...known, head })
    return true
  }

  delete(room: RoomId): boolean {
    return this.rooms.size > 0 && this.rooms.delete(room)
  }

  /** Whether to request the room now. A blocked room that the host still plays may become valid, so it is retried with backoff. */
  takeTurn(room: RoomId, nowMs: number): boolean {
    const entry = this.rooms.get(room)
    if (entry === undefined) return true
    if (nowMs < entry.retryAtMs) return false
    entry.retryAtMs = nowMs + backoffMs(retry, entry.attempts++)
    return true
  }
}
