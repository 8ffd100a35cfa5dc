/**
 * Converts the records of journal and replay files to and from frames. Everything read is validated, game states
 * against the game's schema.
 */
import { deflateSync, inflateSync } from "fflate"
import type { RoomSnapshot } from "../../../protocol/Event.ts"
import { bodyBytesMax, encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { formatVersion, type Header, logFormatVersion, PlainRecord } from "../../../protocol/Journal.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { stateGuard } from "../../../protocol/Validation.ts"
import { BitWriter, readAll, Unreadable } from "../../data/codec/Bits.ts"
import { logsCodec, type Run } from "../../data/codec/Logs.ts"
import type { RecordedGame } from "../../room/Recorded.ts"
import { type Ending, type Frame, frameBytesMax, readFrames } from "./Frames.ts"
import type { Outline } from "./Outlines.ts"
import * as Segment from "./Segment.ts"

export type Record =
  | PlainRecord
  | { readonly _tag: "runs"; readonly runs: ReadonlyArray<Run> }
  | { readonly _tag: "segment"; readonly segment: Segment.Segment }
  /** In a write-ahead log: a room's snapshot or events that cannot be used. */
  | { readonly _tag: "unreadable"; readonly room: RoomId; readonly outline?: Outline }

export const kinds = { plain: 1, deflated: 2, runs: 3, segment: 4, state: 5 }
/** Added to a frame's kind if it only counts together with the next frame. */
export const moreFollows = 128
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

const inflated = (body: Uint8Array): PlainRecord | null => {
  try {
    return readPlain(inflateSync(body, { out: new Uint8Array(roomFor(body)) }))
  } catch {
    return null
  }
}

export const plainOf = ({ body, kind }: Frame): PlainRecord | null =>
  kind === kinds.plain ? readPlain(body) : kind === kinds.deflated ? inflated(body) : null

/** Whether the game's schema accepts the room's state. A filter of the schema may throw. */
export const fits = ({ State }: Pick<RecordedGame, "State">, { game }: RoomSnapshot): boolean => {
  try {
    return stateGuard(State)(game)
  } catch {
    return false
  }
}

const recordOf = (frame: Frame): Record | null => {
  if (frame.kind !== kinds.segment) return plainOf(frame)
  const segment = readAll(frame.body, Segment.read)
  return segment instanceof Unreadable ? null : { _tag: "segment", segment }
}

const headerBytesMax = 512

/** The file's header, or null if it is not a journal or replay file. */
export const headerIn = (bytes: Uint8Array): Header | null => {
  const [first] = readFrames(bytes.subarray(0, headerBytesMax)).frames
  const record = first?.kind === kinds.plain ? readPlain(first.body) : null
  return record?._tag === "header" ? record : null
}

/** The rules that wrote the file, as far as it names them. */
export const rulesIn = ({ rules, version }: Header): RulesId => rules ?? { version, oldest: version }

/** Why this release cannot read the file, as the end of a sentence; null if it can. */
export const formatProblem = ({ format }: Header): string | null =>
  format === formatVersion || format === logFormatVersion
    ? null
    : `is in format ${format}, and this hostless reads formats ${formatVersion} and ${logFormatVersion}`

/** Why the file cannot be read with this game, as the end of a sentence; null if it can. */
export const misfitOf = (game: RecordedGame, header: Header): string | null => {
  const problem = formatProblem(header)
  if (problem !== null) return problem
  if (header.game !== game.name) return `was saved by ${header.game}, not by ${game.name}`
  if (header.version !== game.version) {
    return `was saved by version ${header.version} of ${game.name}, but this is version ${game.version}`
  }
  return header.codec === headerOf(game).codec
    ? null
    : `was saved by a ${game.name} with the same version but another Input schema`
}

/**
 * Reads a replay or a file of the archive up to its first invalid record. Without a game, any state is valid.
 * Never throws.
 */
export const read = (
  game: RecordedGame | null,
  bytes: Uint8Array
): { readonly records: ReadonlyArray<Record>; readonly ending: Ending } => {
  const { ending, frames } = readFrames(bytes)
  const records: Array<Record> = []
  for (const frame of frames) {
    const record = recordOf(frame)
    const isValid = record !== null && (record._tag !== "snapshot" || game === null || fits(game, record.state))
    if (!isValid) return { records, ending: "damaged" }
    records.push(record)
  }
  return { records, ending }
}
