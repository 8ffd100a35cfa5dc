/** Merges the rooms in a node's memory with a page of its sleeping rooms. */
import { byName, matches } from "../../../core/storage/sleep/Listings.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { statusOf } from "../../../protocol/Listing.ts"
import type { PortEntry, PortPage, PortQuery } from "../../../services/clients/RoomPort.ts"

/** A page has to fit into one message. */
const bytesMax = 2 ** 21

/** Nothing is known of a room that cannot be loaded. Like a suspended one, it waits for a fix. */
export const blockedEntry = (room: RoomId): PortEntry => (
  {
    room,
    isAwake: false,
    listing: { wakeAtMs: null, deadlineAtMs: null, stage: null, players: [], status: "suspended" }
  }
)

export interface Sources {
  /** Unfiltered. Each replaces an earlier entry of its room, and the one in `asleep`. */
  readonly held: ReadonlyArray<PortEntry>
  /** The archive's answer to the query. */
  readonly asleep?: PortPage
  /** The rooms in which `pastAccount` has had a seat, whatever their listings say. */
  readonly visited?: ReadonlySet<RoomId>
}

export const pageOf = (
  { after, limit, status, ...filter }: PortQuery,
  { asleep, held, visited }: Sources
): PortPage => {
  const { pastAccount: _, ...others } = filter
  /** The archive may have more rooms after this one. */
  const last = asleep?.next ?? null
  const found = [...new Map([...asleep?.rooms ?? [], ...held].map((entry) => [entry.room, entry])).values()]
    .filter(({ room }) => (after === null || room > after) && (last === null || room <= last))
    .filter(({ isAwake, listing }) => status === undefined || statusOf(listing, isAwake) === status)
    .filter(({ listing, room }) => matches(listing, visited?.has(room) ? others : filter))
    .sort(byName)
  let bytes = 0
  const rooms = found.slice(0, limit).filter((entry, at) => {
    bytes += encodeBody(entry, "msgpack").length
    return bytes <= bytesMax || at === 0
  })
  return { rooms, next: rooms.length < found.length ? rooms.at(-1)!.room : last }
}
