/** The body of a checkpoint: one frame with the heads of ended and blocked rooms, and then one for each open room. */
import { joined } from "../../../protocol/Bytes.ts"
import { CheckpointHeads } from "../../../protocol/CheckpointHeads.ts"
import { type Head, roomsMax } from "../../../protocol/Event.ts"
import { encodeFrame, lengthBytes } from "../../../protocol/Frame.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { headOf } from "../../replication/RoomStore.ts"
import type { RoomState } from "../../room/Room.ts"
import { decodeState } from "../../room/StateRecords.ts"

export interface Contents {
  readonly rooms: ReadonlyArray<RoomState>
  readonly ends: ReadonlyArray<Head>
  readonly blocked: ReadonlyArray<Head>
}

const readHeads = bodyReader(CheckpointHeads)

/** Encodes each state once, however many checkpoints have it. */
export class ContentsEncoder {
  private readonly frames = new WeakMap<RoomState, Uint8Array | null>()

  /** A room that is too large or not plain data goes as a blocked one. */
  encode({ blocked, ends, rooms }: Contents): Uint8Array {
    const frames = rooms.map((state) => this.frameOf(state))
    const unsent = rooms.filter((_, at) => frames[at] === null).map(headOf)
    const heads = encodeFrame({ ends, blocked: [...blocked, ...unsent] }, "msgpack")
    return joined([heads, ...frames.filter((frame) => frame !== null)])
  }

  private frameOf(state: RoomState): Uint8Array | null {
    try {
      if (!this.frames.has(state)) this.frames.set(state, encodeFrame(state, "msgpack"))
    } catch {
      this.frames.set(state, null)
    }
    return this.frames.get(state)!
  }
}

/** Null if any part is unreadable. The games' own states are not validated. */
export const decodeContents = (body: Uint8Array): Contents | null => {
  const view = new DataView(body.buffer, body.byteOffset, body.length)
  const frames: Array<Uint8Array> = []
  let at = 0
  while (at + lengthBytes < body.length && frames.length <= roomsMax) {
    const end = at + lengthBytes + view.getUint32(at)
    frames.push(body.subarray(at + lengthBytes, end))
    at = end
  }
  const heads = at > 0 && at === body.length ? readHeads(frames[0]!) : null
  const rooms = frames.slice(1).map(decodeState)
  return heads !== null && rooms.every((state) => state !== null) ? { ...heads, rooms } : null
}
