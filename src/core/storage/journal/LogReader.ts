/** Decodes one file of the write-ahead log. Only its events need a game. Never throws. */
import { Head } from "../../../protocol/Event.ts"
import { RoomId } from "../../../protocol/Ids.ts"
import { type Header, StoredState } from "../../../protocol/Journal.ts"
import { fieldOf, fieldsOf } from "../../../protocol/MsgpackField.ts"
import { guardOf } from "../../../protocol/PlainForm.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { type BitReader, readAll, Unreadable } from "../../data/codec/Bits.ts"
import { logsCodec, type Run } from "../../data/codec/Logs.ts"
import type { RecordedGame } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import { applyRecord, decodeState } from "../../room/StateRecords.ts"
import { type Frame, readFrames } from "./Frames.ts"
import { outlineOf } from "./Outlines.ts"
import { headerIn, kinds, moreFollows, plainOf, type Record } from "./Records.ts"

export interface Log {
  readonly header: Header | null
  /** The frames of its complete writes. */
  readonly frames: ReadonlyArray<Frame>
  /** Whether bytes changed after they were written. A torn end is no damage: every power cut leaves one. */
  readonly isDamaged: boolean
  readonly hasCheckpoint: boolean
  /** The last record that completes a checkpoint. */
  readonly checkpoint: Extract<Record, { readonly _tag: "checkpoint" }> | undefined
  readonly hasEvents: boolean
}

const checkpointBytesMax = 64

export const open = (bytes: Uint8Array): Log => {
  const header = headerIn(bytes)
  const { ending, frames: all } = readFrames(bytes)
  const frames = all.slice(0, 1 + all.findLastIndex(({ kind }) => kind < moreFollows))
    .map(({ body, kind }) => ({ body, kind: kind & ~moreFollows }))
  const checkpoint = frames.map((frame) => frame.body.length > checkpointBytesMax ? null : plainOf(frame))
    .findLast((record) => record?._tag === "checkpoint")
  const hasEvents = frames.some(({ kind }) => kind === kinds.runs)
  const hasCheckpoint = checkpoint !== undefined
  return { header, frames, isDamaged: ending === "damaged", hasCheckpoint, checkpoint, hasEvents }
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

const isRoomId = guardOf(RoomId.ast)
const isHead = guardOf(Head.ast)
const problem = "its state cannot be decoded, for example because it has the key __proto__, is nested too deeply "
  + "or was too large to be stored"

/** The checksum is intact, so the state at `path` is what was written. Null if not even its room can be read. */
const undecodable = (body: Uint8Array, path: ReadonlyArray<string>): Record | null => {
  try {
    const room = fieldOf(body.subarray(1), [...path, "room"]) as RoomId
    const state = fieldsOf(body.subarray(1), path, ["room", "reign", "seq", "seed", "nextSeat", "ended"])
    const outline = state && { ...outlineOf(state as RoomState), problem }
    return isRoomId(room) ? { _tag: "unreadable", room, ...(outline && isHead(outline.head) && { outline }) } : null
  } catch {
    return null
  }
}

const readState = bodyReader(StoredState)

/**
 * Yields the records one by one, because thousands of small differences may each stand for a large state. Null is an
 * invalid one. Events are skipped without a game, and with `only`, so are the state records of other rooms.
 */
export function* recordsIn({ frames }: Log, game: RecordedGame | null, only?: RoomId): Generator<Record | null> {
  const bases = new Map<RoomId, Uint8Array>()
  for (const { body, kind } of frames) {
    if (kind === kinds.runs) {
      const records = game === null ? [] : readAll(body, (from) => readRuns(game, from))
      yield* records instanceof Unreadable ? [null] : records
    } else if (kind === kinds.state) {
      const record = readState(body)
      if (record !== null && record.room !== (only ?? record.room)) continue
      const bytes = record && applyRecord(bases.get(record.room), record)
      if (bytes === null) return yield null
      bases.set(record!.room, bytes)
      const state = decodeState(bytes)
      yield state === null ? undecodable(bytes, []) : { _tag: "snapshot", state }
    } else yield plainOf({ body, kind }) ?? undecodable(body, ["state"])
  }
}

/** The last readable state of each match in the log. */
export const matchesIn = (log: Log): ReadonlyArray<RoomState> => {
  const matches = new Map<string, RoomState>()
  for (const record of recordsIn(log, null)) {
    if (record?._tag === "snapshot") matches.set(`${record.state.room} ${record.state.seed}`, record.state)
  }
  return [...matches.values()]
}
