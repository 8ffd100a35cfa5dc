/** Collects the players whom a gateway keeps out, for its next greeting. See `core/cluster/Lockouts`. */
import { Iterable } from "effect"
import type { RoomId, SeatToken, TokenHash } from "../../../protocol/Ids.ts"
import { type ShardMessageOf, waitingSeatsMax } from "../../../protocol/Shards.ts"
import { hashToken } from "../../clients/Tokens.ts"

type Report = Pick<ShardMessageOf<"gateway">, "isFull" | "isLeaving" | "waiting">

export class LockoutReports {
  isFull = false
  isLeaving = false
  /** An account has the same token in every room. A seat that does not fit into one report goes with the next. */
  private readonly waiting = new Map<string, readonly [RoomId, SeatToken]>()

  add(room: RoomId, token: SeatToken): void {
    if (this.waiting.size < 8 * waitingSeatsMax) this.waiting.set(`${token} ${room}`, [room, token])
  }

  /** What has happened since the last report. */
  take(): Report {
    const { isFull, isLeaving } = this
    const taken = Array.from(Iterable.take(this.waiting, waitingSeatsMax))
    for (const [key] of taken) this.waiting.delete(key)
    this.isFull = false
    const waiting = taken.map(([, [room, token]]): readonly [RoomId, TokenHash] => [room, hashToken(token)])
    return { ...isFull && { isFull }, ...isLeaving && { isLeaving }, ...waiting.length > 0 && { waiting } }
  }
}
