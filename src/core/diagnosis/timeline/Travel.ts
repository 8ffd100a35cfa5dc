/** The events with which a dev node's host moves a room along its timeline. */
import type { EventOf, SeatRecord } from "../../../protocol/Event.ts"
import type { PeerId, SeatId, Seq } from "../../../protocol/Ids.ts"
import type { Settlement } from "../../../protocol/Outbox.ts"
import { encodeRecording, type Recording } from "../../../protocol/Recording.ts"
import type { Draft, Event, RoomState } from "../../room/Room.ts"
import { decodeState, encodeState } from "../../room/StateRecords.ts"
import { isVacant } from "../../room/Vacancies.ts"
import type { Timeline } from "./Timeline.ts"
import { currentOf } from "./Timelines.ts"

export type Placing = Omit<EventOf<"placed">, "seq">

/** `position` is a state of the timeline. */
export const placing = (position: RoomState): Placing => (
  { _tag: "placed", at: position.seq, position: encodeState(position) }
)

export const pausing = (room: RoomState): Placing => placing({ ...room, seq: currentOf(room) })

const settledIn = (event: Event): ReadonlyArray<Settlement> =>
  event._tag === "continued"
    ? event.settled
    : event._tag === "settled"
    ? [{ key: event.key, answer: event.answer }]
    : []

/** An effect that was waiting in the position, and has been handled since, gets the same answer again. */
export const continuing = (
  { paused }: RoomState,
  timeline: Timeline,
  atMs: number
): Omit<EventOf<"continued">, "seq"> => {
  const known = paused?.waiting.length ? [...paused.settled, ...timeline.recording().events.flatMap(settledIn)] : []
  const settled = paused?.waiting.flatMap(({ key }) => known.find((one) => one.key === key) ?? []) ?? []
  return { _tag: "continued", atMs, settled }
}

/** A `recalled` event has to fit into one message. */
const recalledBytesMax = 2 * 2 ** 20

/** The event that gives these nodes as much of a timeline as it can hold. */
export const recalling = (timeline: Timeline, to: ReadonlyArray<PeerId>): ReadonlyArray<Draft> => {
  if (to.length === 0) return []
  for (let recording = timeline.recording();;) {
    const bytes = encodeRecording(recording)
    if (bytes.length <= recalledBytesMax) return [{ _tag: "recalled", to, timeline: bytes }]
    const from = timeline.halfway(recording.from?.seq ?? timeline.first)
    if (from === undefined) return []
    recording = timeline.recording(timeline.last, from)
  }
}

const isAlike = (a: SeatRecord, b: SeatRecord): boolean => a.profile.bot === b.profile.bot

const preferences: ReadonlyArray<(player: SeatRecord, wanted: SeatRecord) => boolean> = [
  (a, b) => a.tokenHash === b.tokenHash,
  (a, b) => isAlike(a, b) && a.seat === b.seat,
  isAlike,
  () => true
]

/** Gives the room's present players the seats of a position from another room. Any others get numbers that it has not used. */
export const reseating = (room: RoomState, position: RoomState): NonNullable<Placing["seats"]> => {
  const players = room.seats.filter((record) => record.awaySince === null && !isVacant(record))
  const free = new Set(position.seats)
  const moves = new Map<SeatId, SeatId>()
  for (const fits of preferences) {
    for (const player of players.filter(({ seat }) => !moves.has(seat))) {
      const wanted = [...free].find((record) => fits(player, record))
      if (wanted !== undefined && free.delete(wanted)) moves.set(player.seat, wanted.seat)
    }
  }
  let next: number = Math.max(room.nextSeat, position.nextSeat)
  return players.map(({ seat }) => [seat, moves.get(seat) ?? (seat >= position.nextSeat ? seat : next++ as SeatId)])
}

/** Edited rules may lead elsewhere with the same moves, so a saved position ends by putting the room into its exact state. */
export const pinned = (recording: Recording, position: RoomState): Recording => {
  const { atMs, events, failure } = recording
  const { seq } = position
  return failure !== null ? recording : {
    ...recording,
    events: [
      ...events,
      { ...placing(position), seq: seq + 1 as Seq },
      { _tag: "continued", atMs, settled: [], seq: seq + 2 as Seq }
    ]
  }
}

/** The reverse of `pinned`. The position is null for any other recording. */
export const unpinned = (recording: Recording): readonly [Recording, RoomState | null] => {
  const [placed, continued] = recording.events.slice(-2)
  return placed?._tag === "placed" && continued?._tag === "continued" && recording.failure === null
    ? [{ ...recording, events: recording.events.slice(0, -2) }, decodeState(placed.position)]
    : [recording, null]
}
