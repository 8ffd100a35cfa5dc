/** Takes deleted matches out of a log that was set aside. The other rooms in it stay as they are, even unreadable ones. */
import type { MatchRef } from "../../../protocol/Deletion.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { StoredState } from "../../../protocol/Journal.ts"
import { fieldsOf } from "../../../protocol/MsgpackField.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { RecordedGame } from "../../room/Recorded.ts"
import { applyRecord } from "../../room/StateRecords.ts"
import { type Frame, FrameWriter } from "./Frames.ts"
import { type Log, recordsIn } from "./LogReader.ts"
import { frameOf, headerOf, kinds } from "./Records.ts"

const readState = bodyReader(StoredState)

const matchAt = (body: Uint8Array, path: ReadonlyArray<string>): MatchRef | null => {
  const { room, seed } = fieldsOf(body.subarray(1), path, ["room", "seed"]) ?? {}
  return typeof room === "string" ? { room: room as RoomId, ...(typeof seed === "number" && { seed }) } : null
}

/** Yields every frame. One that holds a state comes with its match, and with the whole encoded state. */
export function* statesIn({ frames }: Log): Generator<{ frame: Frame; match: MatchRef | null; bytes: Uint8Array }> {
  const bases = new Map<RoomId, Uint8Array>()
  for (const frame of frames) {
    const record = frame.kind === kinds.state ? readState(frame.body) : null
    const bytes = record && applyRecord(bases.get(record.room), record)
    if (bytes !== null) bases.set(record!.room, bytes)
    const match = bytes !== null
      ? matchAt(bytes, [])
      : frame.kind === kinds.plain
      ? matchAt(frame.body, ["state"])
      : null
    yield { frame, match: match ?? (record && { room: record.room }), bytes: bytes ?? frame.body }
  }
}

export const readsEvents = (game: RecordedGame, { header }: Log): boolean => header?.codec === headerOf(game).codec

const runsWithout = (game: RecordedGame, log: Log, frame: Frame, rooms: ReadonlySet<RoomId>): ReadonlyArray<Frame> =>
  [...recordsIn({ ...log, frames: [frame] }, game)].flatMap((record) => {
    if (record?._tag === "unreadable") return rooms.has(record.room) ? [] : frameOf(game, record)
    const runs = record?._tag === "runs" ? record.runs.filter(({ room }) => !rooms.has(room)) : []
    return runs.length === 0 ? [] : frameOf(game, { _tag: "runs", runs })
  })

/**
 * The log's new bytes, without a damaged end. Events of another Input schema cannot be told apart, so all of them are left
 * out. Null if other rooms would lose moves with them, because more than ticks follow their states (`isUnfinished`).
 */
export const without = (
  game: RecordedGame,
  log: Log,
  isDeleted: (match: MatchRef) => boolean,
  isUnfinished: boolean
): Uint8Array | null => {
  const hasEvents = readsEvents(game, log)
  const kept: Array<Frame> = []
  const hidden = new Set<RoomId>()
  for (const { bytes, frame, match } of statesIn(log)) {
    if (frame.kind === kinds.runs) kept.push(...hasEvents ? runsWithout(game, log, frame, hidden) : [])
    else if (match === null) kept.push(frame)
    else if (isDeleted(match)) hidden.add(match.room)
    else if (!hasEvents && isUnfinished) return null
    else {
      // The next match of a name may begin with its difference from the deleted one.
      const needsWhole = hidden.delete(match.room) && frame.kind === kinds.state
      kept.push(needsWhole ? { ...frame, body: encodeBody({ room: match.room, bytes }, "msgpack") } : frame)
    }
  }
  return new FrameWriter().write(kept)
}
