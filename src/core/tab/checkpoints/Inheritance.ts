/**
 * Combines a tab's journal, from its last time as a replica, with the checkpoint that it has received since. The
 * checkpoint is what the party went on with, so it counts unless the journal has the same history and more of it.
 */
import type { Head } from "../../../protocol/Event.ts"
import { mainRoom } from "../../../protocol/Ids.ts"
import { undoes } from "../../replication/replica/Losses.ts"
import { headOf, isEndOf } from "../../replication/RoomStore.ts"
import type { RoomState } from "../../room/Room.ts"
import type { Contents } from "./Contents.ts"

export interface Inheritance extends Contents {
  /** The journal's rooms that have play which the checkpoint's lack. */
  readonly undone: ReadonlyArray<RoomState>
}

const named = <A extends Pick<Head, "room">>(all: ReadonlyArray<A>, { room }: Pick<Head, "room">): A | undefined =>
  all.find((one) => one.room === room)

export const inherit = (journal: Contents, checkpoint: Contents): Inheritance => {
  const isBehind = (state: RoomState): boolean => {
    const own = named(journal.rooms, state)
    return own === undefined ? isEndOf(named(journal.ends, state), headOf(state)) : !undoes(own, state)
  }
  const taken = checkpoint.rooms.filter((state) => !isBehind(state))
  const isLater = taken.some(({ room }) => room === mainRoom)
  // A replica does not know of the rooms that ended before it began, so a later checkpoint may just leave one out.
  const isOver = (own: RoomState): boolean =>
    isEndOf(named(checkpoint.ends, own), headOf(own)) ||
    (isLater && (named(checkpoint.rooms, own) ?? named(checkpoint.blocked, own)) === undefined)
  const rooms = [...taken, ...journal.rooms.filter((own) => named(taken, own) === undefined && !isOver(own))]
  const ends = [...checkpoint.ends, ...journal.ends.filter((end) => named(checkpoint.ends, end) === undefined)]
  const stillBlocked = journal.blocked.filter((head) => !named(taken, head) && !named(checkpoint.blocked, head))
  return {
    rooms,
    ends: ends.filter((end) => named(rooms, end) === undefined),
    blocked: [...checkpoint.blocked, ...stillBlocked],
    undone: journal.rooms.filter((own) => undoes(named(taken, own) ?? own, own))
  }
}
