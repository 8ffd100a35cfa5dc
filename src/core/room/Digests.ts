/**
 * The number by which nodes compare a room's state. It is `Room.hash`, except that a large game's state may be replaced
 * by its checksum, which skips what has not changed. A receiver accepts either.
 */
import { Checksum } from "../data/Checksum.ts"
import { weightOf } from "../data/codec/Weight.ts"
import * as Room from "./Room.ts"

const largeWeightMin = 64 * 1024
/** Every Nth digest covers the whole state, and so do the first two. */
const wholeEvery = 16

interface History {
  sent: number
  /** Null while the state is hashed whole. */
  checksum: Checksum | null
  /** The rules change objects in place, so a checksum would be out of date. */
  isMutated: boolean
}

/** A room's states share their lineage for a whole reign, so an entry lives no longer than its room. */
const histories = new WeakMap<Room.RoomState["lineage"], History>()
/** A runner sends the same state to several peers. */
const digests = new WeakMap<Room.RoomState, number>()

const historyOf = ({ lineage }: Room.RoomState): History =>
  histories.get(lineage) ?? histories.set(lineage, { sent: 0, checksum: null, isMutated: false }).get(lineage)!

const withChecksum = (state: Room.RoomState, checksum: Checksum): number =>
  Room.hash({ ...state, game: checksum.of(state.game) })

const nextDigest = (state: Room.RoomState): number => {
  const history = historyOf(state)
  const { checksum } = history
  if (history.sent++ > 0 && history.sent % wholeEvery !== 2) {
    return checksum === null ? Room.hash(state) : withChecksum(state, checksum)
  }
  if (!history.isMutated && (checksum !== null || weightOf(state.game) >= largeWeightMin)) {
    const fresh = new Checksum()
    history.isMutated = fresh.of(state.game) !== (checksum ?? fresh).of(state.game)
    history.checksum = history.isMutated ? null : fresh
  }
  return Room.hash(state)
}

export const digestOf = (state: Room.RoomState): number =>
  digests.get(state) ?? digests.set(state, nextDigest(state)).get(state)!

/** Whether another node's digest is of an equal state. The kind that matched last is tried first. */
export const matchesDigest = (state: Room.RoomState, digest: number): boolean => {
  const history = historyOf(state)
  if (history.checksum !== null && withChecksum(state, history.checksum) === digest) return true
  history.checksum = Room.hash(state) === digest ? null : new Checksum()
  return history.checksum === null || withChecksum(state, history.checksum) === digest
}
