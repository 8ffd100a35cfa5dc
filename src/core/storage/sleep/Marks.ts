/** Decides which of two copies of a room continues, and what is lost with the other. */
import { mainRoom } from "../../../protocol/Ids.ts"
import type { Mark } from "../../../protocol/Sleeper.ts"
import { originOf } from "../../host/RulesId.ts"
import { isClearlyLonger, justBegunSeq, lengthOf } from "../../replication/ColdStart.ts"
import { headOf } from "../../replication/RoomStore.ts"
import { compareHeads, contains, type RoomState } from "../../room/Room.ts"

export const showsMoves = ({ backend, outbox, receipts, seats }: RoomState): boolean =>
  backend !== undefined || seats.some(({ lastInput }) => lastInput > 0) ||
  (receipts?.kept.length ?? 0) + (outbox?.pending.length ?? 0) > 0

/** `version` stands for that of a room which names no rules. */
export const markOf = (version: number, state: RoomState): Mark => ({
  ...headOf(state),
  ...(state.ended && { ended: true }),
  seed: state.seed,
  version: originOf(state)?.version ?? version,
  openedAtMs: state.time?.originMs ?? 0,
  isSuccessor: state.predecessor !== undefined,
  ...(!showsMoves(state) && { isUnplayed: true })
})

/** Only these rooms are ever stored as sleeping or ended. */
export const wasPlayed = ({ backend, nextSeat, room }: RoomState): boolean =>
  room !== mainRoom && (nextSeat > 1 || backend !== undefined)

export type Outranks = (a: Mark, b: Mark) => boolean

const isNewer: Outranks = (a, b) =>
  (compareHeads(a, b) || Number(a.ended ?? 0) - Number(b.ended ?? 0) || a.version - b.version) > 0

/**
 * Returns whether `a` replaces `b`. As in a sync, the newer log wins. The exceptions are those of a cold start, in which a
 * node may have hosted without the others' rooms:
 * - It opened another room of the same name. The first room wins, unless the second has been played for long.
 *   With a quorum, a room without moves never replaces one with moves.
 * - It woke an old state in a new epoch, which a quorum rules out. A log that is clearly longer wins.
 */
export const outranksIn = (tickRate: number, quorum: boolean): Outranks => (a, b) => {
  const [newer, older] = isNewer(a, b) ? [a, b] : [b, a]
  if (a.seed === b.seed) {
    const isOvertaken = !quorum && isClearlyLonger(older, newer)
    return a === (isOvertaken ? older : newer) && isNewer(newer, older)
  }
  if (newer.isSuccessor && newer.seq > older.seq) return a === newer
  if (a.ended !== b.ended) return b.ended === true
  const [first, second] = (a.openedAtMs - b.openedAtMs || a.seed - b.seed) < 0 ? [a, b] : [b, a]
  if (quorum && !second.isSuccessor && a.isUnplayed !== b.isUnplayed) return b.isUnplayed === true
  return a ===
    (second.isSuccessor || lengthOf(second) > Math.max(lengthOf(first), justBegunSeq(tickRate)) ? second : first)
}

/** How many events of the live room `old` the next copy lacks. `state` is that copy's, unless it has ended. */
export const eventsLost = (old: Mark, next: Mark, state: RoomState | null): number => {
  if (old.seed !== next.seed) return next.isSuccessor && next.seq > old.seq ? 0 : old.seq
  if (state === null) return next.why === "undone" ? old.seq : Math.max(0, old.seq - next.seq)
  if (contains(state, old)) return 0
  const parted = state.lineage.find(({ reign }) => reign.epoch > old.reign.epoch)?.seq ?? 1
  return old.seq < parted ? old.seq : old.seq - parted + 1
}
