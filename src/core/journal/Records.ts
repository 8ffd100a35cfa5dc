/**
 * Converts the records of journal and replay files to and from frames. Everything read is validated, game states
 * against the game's schema.
 */
import { deflateSync, inflateSync } from "fflate"
import { Head, type RoomSnapshot } from "../../protocol/Event.ts"
import { bodyBytesMax, encodeBody } from "../../protocol/Frame.ts"
import { RoomId } from "../../protocol/Ids.ts"
import { formatVersion, type Header, PlainRecord } from "../../protocol/Journal.ts"
import { fieldOf, fieldsOf } from "../../protocol/MsgpackField.ts"
import { guardOf } from "../../protocol/PlainForm.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { type BitReader, BitWriter, readAll, Unreadable } from "../codec/Bits.ts"
import { logsCodec, type Run } from "../codec/Logs.ts"
import { type Ending, type Frame, frameBytesMax, readFrames } from "./Frames.ts"
import { type Outline, outlineOf } from "./Outlines.ts"
import type { RecordedGame } from "./Recorded.ts"
import * as Segment from "./Segment.ts"

export type Record =
  | PlainRecord
  | { readonly _tag: "runs"; readonly runs: ReadonlyArray<Run> }
  | { readonly _tag: "segment"; readonly segment: Segment.Segment }
  /** In a write-ahead log: a room's snapshot or events that cannot be used. `isMisfit`: the game's schema rejects its state. */
  | { readonly _tag: "unreadable"; readonly room: RoomId; readonly isMisfit?: true; readonly outline?: Outline }

const kinds = { plain: 1, deflated: 2, runs: 3, segment: 4 }
const out = new BitWriter()

export const headerOf = ({ Input, name, version }: RecordedGame): Header => ({
  _tag: "header",
  format: formatVersion,
  game: name,
  version,
  codec: logsCodec(Input).hash
})

export const frameOf = (game: RecordedGame, record: Record): Frame => {
  out.clear()
  // A snapshot with nothing but the room's name, which every release reads as damage.
  if (record._tag === "unreadable") {
    return { kind: kinds.plain, body: encodeBody({ _tag: "snapshot", state: { room: record.room } }, "msgpack") }
  }
  if (record._tag === "segment") Segment.write(out, record.segment)
  else if (record._tag === "runs") {
    const { writeRun } = logsCodec(game.Input)
    record.runs.forEach((run, at) => {
      writeRun(out, run)
      out.bits(at + 1 < record.runs.length ? 1 : 0, 1)
    })
  } else return { kind: kinds.plain, body: encodeBody(record, "msgpack") }
  return { kind: kinds[record._tag], body: out.taken() }
}

/** Like `frameOf`, but returns null for a record that no frame can hold, such as a state that is too large. */
export const storableFrameOf = (game: RecordedGame, record: Record): Frame | null => {
  try {
    const frame = frameOf(game, record)
    return frame.body.length <= frameBytesMax ? frame : null
  } catch {
    return null
  }
}

/** A record's frames in a write-ahead log. A room that cannot be stored is marked as such, so that the others still are. */
export const framesInLog = (game: RecordedGame, record: Record): ReadonlyArray<Frame> => {
  const frame = storableFrameOf(game, record)
  if (frame !== null) return [frame]
  if (record._tag === "snapshot") return [frameOf(game, { _tag: "unreadable", room: record.state.room })]
  if (record._tag !== "runs") return [frameOf(game, record)]
  return record.runs.map((run) =>
    storableFrameOf(game, { _tag: "runs", runs: [run] }) ?? frameOf(game, { _tag: "unreadable", room: run.room })
  )
}

/** The highest compression ratio accepted, so that a small file cannot exhaust memory. */
const inflationMax = 32
const deflatedBytesMin = 256

/** Records are compressed one by one, so a flipped bit spoils no earlier record. Events are already bit-packed. */
export const deflated = (frame: Frame): Frame => {
  if (frame.kind !== kinds.plain || frame.body.length < deflatedBytesMin) return frame
  const body = deflateSync(frame.body)
  return frame.body.length > roomFor(body) ? frame : { kind: kinds.deflated, body }
}

const roomFor = ({ length }: Uint8Array): number => Math.min(length * inflationMax, bodyBytesMax)

/** A segment is stored as its snapshot, if it has one, followed by the rest. */
export const ofSegment = (segment: Segment.Segment): ReadonlyArray<Record> => [
  ...(segment.from === null ? [] : [{ _tag: "snapshot", state: segment.from } as const]),
  { _tag: "segment", segment }
]

export const segmentsIn = (records: ReadonlyArray<Record>): ReadonlyArray<Segment.Segment> =>
  records.flatMap((record, at) => {
    if (record._tag !== "segment") return []
    const before = records[at - 1]
    const isItsOwn = before?._tag === "snapshot" && before.state.seq + 1 === record.segment.first
    return [isItsOwn ? { ...record.segment, from: before.state } : record.segment]
  })

const readPlain = bodyReader(PlainRecord)

/** Whether a snapshot of this state could be read again. */
export const readsBack = (game: RecordedGame, state: RoomSnapshot): boolean => {
  const frame = storableFrameOf(game, { _tag: "snapshot", state })
  return frame !== null && readPlain(frame.body) !== null
}

/** A run with an invalid event becomes an `unreadable` record. The runs of other rooms are not affected. */
const readRuns = (game: RecordedGame, from: BitReader): ReadonlyArray<Record> => {
  const runs: Array<Run> = []
  const unreadable: Array<Record> = []
  do {
    let isValid = true
    const run = logsCodec(game.Input).readRun(from, () => isValid = false)
    if (isValid) runs.push(run)
    else unreadable.push({ _tag: "unreadable", room: run.room })
  } while (from.bits(1) === 1)
  return [{ _tag: "runs", runs }, ...unreadable]
}

const inflated = (body: Uint8Array): PlainRecord | null => {
  try {
    return readPlain(inflateSync(body, { out: new Uint8Array(roomFor(body)) }))
  } catch {
    return null
  }
}

const plainOf = ({ body, kind }: Frame): PlainRecord | null =>
  kind === kinds.plain ? readPlain(body) : kind === kinds.deflated ? inflated(body) : null

const isRoomId = guardOf(RoomId.ast)

/** The room of a snapshot that is otherwise unreadable. */
const roomIn = (body: Uint8Array): RoomId | undefined => {
  try {
    const room = fieldOf(body.subarray(1), ["state", "room"])
    return isRoomId(room) ? room as RoomId : undefined
  } catch {
    return undefined
  }
}

const isHead = guardOf(Head.ast)

/** The outline of a snapshot that is otherwise unreadable. */
const outlineIn = (body: Uint8Array): { readonly outline: Outline } | null => {
  const state = fieldsOf(body.subarray(1), ["state"], ["room", "reign", "seq", "seed", "nextSeat", "ended"])
  const outline = state && outlineOf(state as RoomSnapshot)
  const problem = "its state cannot be decoded, for example because it has the key __proto__ or is nested too deeply"
  return outline !== null && isHead(outline.head) ? { outline: { ...outline, problem } } : null
}

/** A filter of the schema may throw. */
const passes = (isState: (state: unknown) => boolean, state: unknown): boolean => {
  try {
    return isState(state)
  } catch {
    return false
  }
}

const misfit = (state: RoomSnapshot): Record => ({
  _tag: "unreadable",
  room: state.room,
  isMisfit: true,
  outline: { ...outlineOf(state), problem: "its state does not match the State schema" }
})

/** The record of a write-ahead log, with any room that is unreadable by itself marked as such. */
const ofLog = (game: RecordedGame, { body, kind }: Frame): ReadonlyArray<Record> | null => {
  if (kind === kinds.runs) {
    const records = readAll(body, (from) => readRuns(game, from))
    return records instanceof Unreadable ? null : records
  }
  const record = plainOf({ body, kind })
  if (record !== null) return [record]
  // The checksum is intact, so this is what was written, such as a state that is nested too deeply.
  const room = kind === kinds.plain ? roomIn(body) : undefined
  return room === undefined ? null : [{ _tag: "unreadable", room, ...outlineIn(body) }]
}

const ofSegments = (frame: Frame): ReadonlyArray<Record> | null => {
  if (frame.kind !== kinds.segment) {
    const record = plainOf(frame)
    return record && [record]
  }
  const segment = readAll(frame.body, Segment.read)
  return segment instanceof Unreadable ? null : [{ _tag: "segment", segment }]
}

const headerBytesMax = 512

/** The file's header, or null if it is not a journal or replay file. */
export const headerIn = (bytes: Uint8Array): Header | null => {
  const [first] = readFrames(bytes.subarray(0, headerBytesMax)).frames
  const record = first?.kind === kinds.plain ? readPlain(first.body) : null
  return record?._tag === "header" ? record : null
}

/** Why the file cannot be read with this game, as the end of a sentence; null if it can. */
export const misfitOf = (game: RecordedGame, header: Header): string | null => {
  if (header.format !== formatVersion) {
    return `is in format ${header.format}, and this hostless reads format ${formatVersion}`
  }
  if (header.game !== game.name) return `was saved by ${header.game}, not by ${game.name}`
  if (header.version !== game.version) {
    return `was saved by version ${header.version} of ${game.name}, but this is version ${game.version}`
  }
  return header.codec === headerOf(game).codec
    ? null
    : `was saved by a ${game.name} with the same version but another Input schema`
}

/** The snapshots in a file of any game. Their game states are not validated. */
export const snapshotsIn = (bytes: Uint8Array): ReadonlyArray<RoomSnapshot> =>
  readFrames(bytes).frames.flatMap(({ body, kind }) => {
    const record = kind === kinds.plain ? readPlain(body) : null
    return record?._tag === "snapshot" ? [record.state] : []
  })

/** The last states in a write-ahead log, which can be read without its game. */
export interface LastStates {
  readonly rooms: ReadonlyArray<RoomSnapshot>
  readonly ends: ReadonlyArray<Head>
  /** False if the log goes on with events, other than the last ticks of a tab, or is damaged. */
  readonly isFinal: boolean
  /** The rooms that could not be stored. */
  readonly unreadable: ReadonlyArray<RoomId>
}

/** Null if the file has no complete checkpoint. Game states are not validated. */
export const lastStatesIn = (bytes: Uint8Array): LastStates | null => {
  const { ending, frames } = readFrames(bytes)
  /** Null for a room that could not be stored. */
  const rooms = new Map<RoomId, RoomSnapshot | null>()
  const ends = new Map<RoomId, Head>()
  let [hasCheckpoint, isFinal, onlyTicksFollow] = [false, false, false]
  for (const frame of frames) {
    isFinal &&= onlyTicksFollow && frame.kind === kinds.runs
    if (frame.kind === kinds.runs) continue
    const record = plainOf(frame)
    if (record === null) {
      const room = roomIn(frame.body)
      if (room !== undefined) rooms.set(room, null)
    } else if (record._tag === "snapshot") rooms.set(record.state.room, record.state)
    else if (record._tag === "end") {
      rooms.delete(record.head.room)
      ends.set(record.head.room, record.head)
    } else if (record._tag === "checkpoint") {
      ;[hasCheckpoint, isFinal, onlyTicksFollow] = [true, true, record.onlyTicksFollow === true]
    }
  }
  return !hasCheckpoint ? null : {
    rooms: [...rooms.values()].filter((state) => state !== null).filter(({ ended }) => !ended),
    ends: [...ends.values()],
    unreadable: [...rooms.keys()].filter((room) => rooms.get(room) === null),
    isFinal: isFinal && ending === "whole"
  }
}

/**
 * Reads records up to the first invalid one. `of` is the kind of file: a write-ahead log, or one with segments. A log
 * is read on past records that spoil only one room. Never throws.
 */
export const read = (
  game: RecordedGame,
  bytes: Uint8Array,
  of: "log" | "segments"
): { readonly records: ReadonlyArray<Record>; readonly ending: Ending } => {
  const { ending, frames } = readFrames(bytes)
  const isState = guardOf(game.State.ast)
  const records: Array<Record> = []
  for (const frame of frames) {
    const found = of === "log" ? ofLog(game, frame) : ofSegments(frame)
    if (found === null) return { records, ending: "damaged" }
    for (const record of found) {
      if (record._tag !== "snapshot" || passes(isState, record.state.game)) records.push(record)
      else if (of === "log") records.push(record.state.ended ? record : misfit(record.state))
      else return { records, ending: "damaged" }
    }
  }
  return { records, ending }
}
