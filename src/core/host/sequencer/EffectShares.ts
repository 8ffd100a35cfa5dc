/**
 * A full outbox pauses its room, so one player whose effects keep failing could stop everybody else. Each player therefore
 * has a share of the outbox, and only their own moves wait once it is used up. Who has caused an effect is known to the node
 * that has ordered the move. It is not part of the room's state, so no log depends on it.
 */
import type { Request } from "../../../protocol/Action.ts"
import type { Event, RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import { weightOf } from "../../data/codec/Weight.ts"
import { fullAt, pendingIn } from "../../room/Outbox.ts"

const sharesPerOutbox = 4
const roomsMax = 4_096

/** An account keeps its share when it takes another seat. */
const senderOf = ({ seats }: RoomState, { account, by }: Pick<Request, "account" | "by">): string => {
  const id = (account ?? seats.find(({ seat }) => seat === by)?.account)?.id
  return id === undefined ? `sender ${by}` : `account ${id}`
}

export class EffectShares {
  /** For each room with waiting effects of moves, their senders by the effects' keys. */
  private readonly senders = new Map<RoomId, ReadonlyMap<string, string>>()

  /** `state` is the room after these events. */
  logged(events: ReadonlyArray<Event>, state: RoomState): void {
    const pending = pendingIn(state)
    if (pending.length === 0) return void this.senders.delete(state.room)
    const moves = events.filter((event) => event._tag === "actions")
    if (moves.length === 0) return
    const known = this.senders.get(state.room)
    const senders = pending.flatMap(({ _tag, key, seq }) => {
      const move = _tag === "effect" ? moves.find((event) => event.seq === seq) : undefined
      const sender = move === undefined ? known?.get(key) : senderOf(state, move)
      return sender === undefined ? [] : [[key, sender] as const]
    })
    setBounded(this.senders, state.room, new Map(senders), roomsMax)
  }

  /** Whether these moves have to wait until some of their sender's effects have been handled. */
  isUsedUp(state: RoomState, moves: Pick<Request, "account" | "by">): boolean {
    const senders = this.senders.get(state.room)
    if (senders === undefined) return false
    const sender = senderOf(state, moves)
    const own = pendingIn(state).filter(({ key }) => senders.get(key) === sender)
    return own.length * sharesPerOutbox >= fullAt.count || weightOf(own) * sharesPerOutbox >= fullAt.weight
  }
}
