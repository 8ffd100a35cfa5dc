/**
 * Converts the records of journal and replay files to and from frames. Everything read is validated, game states
 * against the game's schema.
 */
import { deflateSync, inflateSync } from "fflate"
import type { RoomSnapshot } from "../../protocol/Event.ts"
import { bodyBytesMax, encodeBody } from "../../protocol/Frame.ts"
import { formatVersion, type Header, PlainRecord } from "../../protocol/Journal.ts"
import { guardOf } from "../../protocol/PlainForm.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { type BitReader, BitWriter, readAll, Unreadable } from "../codec/Bits.ts"
import { logsCodec, type Run } from "../codec/Logs.ts"
import { type Ending, type Frame, readFrames } from "./Frames.ts"
import type { RecordedGame } from "./Recorded.ts"
import * as Segment from "./Segment.ts"

export type Record =
  | PlainRecord
  | { readonly _tag: "runs"; readonly runs: ReadonlyArray<Run> }
  | { readonly _tag: "segment"; readonly segment: Segment.Segment }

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

const readRuns = (game: RecordedGame, from: BitReader): ReadonlyArray<Run> => {
  const runs: Array<Run> = []
  do runs.push(logsCodec(game.Input).readRun(from))
  while (from.bits(1) === 1)
  return runs
}

const inflated = (body: Uint8Array): PlainRecord | null => {
  try {
    return readPlain(inflateSync(body, { out: new Uint8Array(roomFor(body)) }))
  } catch {
    return null
  }
}

const recordOf = (game: RecordedGame, { body, kind }: Frame, isLog: boolean): Record | null => {
  if (kind === kinds.plain) return readPlain(body)
  if (kind === kinds.deflated) return inflated(body)
  if (kind !== (isLog ? kinds.runs : kinds.segment)) return null
  const record = readAll(
    body,
    (from): Record =>
      isLog ? { _tag: "runs", runs: readRuns(game, from) } : { _tag: "segment", segment: Segment.read(from) }
  )
  return record instanceof Unreadable ? null : record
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

/**
 * Reads records up to the first invalid one. `of` is the kind of file: a write-ahead log, or one with segments. Never
 * throws.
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
    const record = recordOf(game, frame, of === "log")
    if (record === null || (record._tag === "snapshot" && !isState(record.state.game))) {
      return { records, ending: "damaged" }
    }
    records.push(record)
  }
  return { records, ending }
}
