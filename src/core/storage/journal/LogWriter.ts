/** Encodes one file of the write-ahead log. `LogReader` decodes it. */
import { bodyBytesMax, encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RecordedGame } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import { encodeState, recordOf } from "../../room/StateRecords.ts"
import { type Frame, frameBytesMax, FrameWriter } from "./Frames.ts"
import { frameOf, kinds, moreFollows, type Record, storableFrameOf } from "./Records.ts"

/** Leaves space for the room's name. */
const stateBytesMax = frameBytesMax - 1_024
/** Up to this size, a whole state takes less time to write than its difference takes to find. */
const wholeBytesPerEventMax = 128

/** Of a state that cannot be stored, the outline is, so that the next start blocks the room. */
const bytesOf = (state: RoomState): Uint8Array => {
  const { ended, nextSeat, reign, room, seed, seq } = state
  const outline = () => encodeBody({ room, reign, seq, seed, nextSeat, ended }, "msgpack")
  try {
    const bytes = encodeState(state)
    return bytes.length <= stateBytesMax ? bytes : outline()
  } catch {
    return outline()
  }
}

export class LogWriter {
  /** The bytes that begin the file. */
  readonly start: Uint8Array
  private readonly frames = new FrameWriter()
  /** Each room's last record. */
  private readonly bases = new Map<RoomId, { readonly state: RoomState; readonly bytes: Uint8Array }>()

  /** The checkpoint reuses the states that the previous file's writer has encoded. */
  constructor(private readonly game: RecordedGame, checkpoint: ReadonlyArray<Record>, previous?: LogWriter) {
    this.start = this.frames.write(checkpoint.flatMap((record) => this.framesOf(record, previous)))
  }

  /** The file's next bytes. A reader gets all of these records or none. */
  write(records: ReadonlyArray<Record>): Uint8Array {
    const frames = records.flatMap((record) => this.framesOf(record))
    return this.frames.write(
      frames.map((frame, at) => at === frames.length - 1 ? frame : { ...frame, kind: frame.kind | moreFollows })
    )
  }

  /** Events that cannot be stored are marked as such, so that those of other rooms still are. */
  private framesOf(record: Record, previous?: LogWriter): Frame | ReadonlyArray<Frame> {
    const { game } = this
    if (record._tag === "snapshot") return this.stateFrame(record.state, previous)
    if (record._tag !== "runs") return frameOf(game, record)
    return storableFrameOf(game, record) ??
      record.runs.map((run) =>
        storableFrameOf(game, { _tag: "runs", runs: [run] }) ?? frameOf(game, { _tag: "unreadable", room: run.room })
      )
  }

  private stateFrame(state: RoomState, previous?: LogWriter): Frame {
    const { room } = state
    const known = previous?.bases.get(room)
    const bytes = known?.state === state ? known.bytes : bytesOf(state)
    const base = this.bases.get(room)
    const isWhole = base === undefined || bytes.length > bodyBytesMax
      || bytes.length <= wholeBytesPerEventMax * (state.seq - base.state.seq)
    const record = recordOf(isWhole ? undefined : base.bytes, bytes)
    this.bases.set(room, { state, bytes })
    return { kind: kinds.state, body: encodeBody({ room, ...record }, "msgpack") }
  }
}
