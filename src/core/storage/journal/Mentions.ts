/** Finds the matches in a stored file: those of one name, or those in which an account has had a seat. */
import type { MatchRef } from "../../../protocol/Deletion.ts"
import type { Event, RoomSnapshot } from "../../../protocol/Event.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Search } from "../../../protocol/PortMessage.ts"
import { arrivalsIn } from "../../host/recording/Failures.ts"
import { accountsIn } from "../../room/BackendRecord.ts"
import type { RecordedGame } from "../../room/Recorded.ts"
import { type Log, recordsIn } from "./LogReader.ts"
import * as Records from "./Records.ts"
import { readsEvents, statesIn } from "./Redaction.ts"
import { eventsOf } from "./Segment.ts"

const includes = (bytes: Uint8Array, part: Uint8Array): boolean => {
  for (let at = bytes.indexOf(part[0]!); at >= 0; at = bytes.indexOf(part[0]!, at + 1)) {
    if (part.every((byte, offset) => bytes[at + offset] === byte)) return true
  }
  return false
}

/** A field and its value as MessagePack, without the marks of the format and of the map. */
const fieldBytes = (name: string, value: string): Uint8Array => encodeBody({ [name]: value }, "msgpack").subarray(2)

/** For bytes that cannot be decoded. */
export const namesRoom = (bytes: Uint8Array, room: RoomId): boolean => includes(bytes, fieldBytes("room", room))

export const isFound = (search: Search, { former, room, seats }: RoomSnapshot): boolean =>
  "room" in search
    ? room === search.room
    : seats.some(({ account }) => account?.id === search.account) || former?.ids.includes(search.account) === true

/** The states of earlier releases do not show who has left. */
const seatsAccount = (search: Search, events: ReadonlyArray<Event>): boolean =>
  "account" in search &&
  events.some((event) => (event._tag === "seated" || event._tag === "adopted") && event.account?.id === search.account)

export const distinct = (matches: ReadonlyArray<MatchRef>): ReadonlyArray<MatchRef> => [
  ...new Map(matches.map(({ room, seed }) => [`${room} ${seed}`, { room, ...(seed !== undefined && { seed }) }]))
    .values()
]

/** The states in a replay, a desync report or a file of the archive. Each of these holds one match. */
export const statesOf = (records: ReadonlyArray<Records.Record>): ReadonlyArray<RoomSnapshot> =>
  records.flatMap((record) =>
    record._tag === "snapshot" ? [record.state] : record._tag === "desync" ? [record.ours] : []
  )

export const accountsNamed = (
  states: ReadonlyArray<RoomSnapshot>,
  events: ReadonlyArray<Event>
): ReadonlyArray<string> => [
  ...states.flatMap(accountsIn),
  ...events.flatMap(arrivalsIn)
]

export const accountsInRecording = (game: RecordedGame, bytes: Uint8Array): ReadonlyArray<string> => {
  const { records } = Records.read(null, bytes)
  return accountsNamed(statesOf(records), Records.segmentsIn(records).flatMap((segment) => eventsOf(game, segment)))
}

export const inRecording = (game: RecordedGame, bytes: Uint8Array, search: Search): ReadonlyArray<MatchRef> => {
  const { records } = Records.read(null, bytes)
  const states = statesOf(records)
  const isNamed = states.some((state) => isFound(search, state)) ||
    Records.segmentsIn(records).some((segment) => seatsAccount(search, eventsOf(game, segment)))
  return isNamed ? distinct(states) : []
}

export const inLog = (game: RecordedGame, log: Log, search: Search): ReadonlyArray<MatchRef> => {
  const found: Array<MatchRef> = []
  const latest = new Map<RoomId, MatchRef>()
  const unreadable = new Set<RoomId>()
  for (const record of "room" in search ? [] : recordsIn(log, readsEvents(game, log) ? game : null)) {
    if (record?._tag === "unreadable") unreadable.add(record.room)
    if (record?._tag === "snapshot") {
      const { room, seed } = record.state
      latest.set(room, { room, seed })
      if (isFound(search, record.state)) found.push({ room, seed })
    }
    for (const { events, room } of record?._tag === "runs" ? record.runs : []) {
      if (latest.has(room) && seatsAccount(search, events)) found.push(latest.get(room)!)
    }
  }
  for (const { bytes, match } of statesIn(log)) {
    if (match === null) continue
    const isNamed = "room" in search
      ? match.room === search.room
      : unreadable.has(match.room) && includes(bytes, fieldBytes("id", search.account))
    if (isNamed) found.push(match)
  }
  return distinct(found)
}
