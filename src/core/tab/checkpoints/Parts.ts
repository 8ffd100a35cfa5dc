/** Cuts a checkpoint into messages, and puts it together again. */
import { type Checkpoint, type CheckpointPart, partBytesMax } from "../../../protocol/Checkpoint.ts"
import { crc32c } from "../../network/udp/Crc32c.ts"

export const sumOf = (body: Uint8Array): number => crc32c(body, body.length)

export const isIntact = ({ body, bytes, sum }: Checkpoint): boolean => body.length === bytes && sumOf(body) === sum

/** The parts for a range of the body, by default all of it. */
export const partsOf = ({ body, ...header }: Checkpoint, from = 0, to = body.length): Array<CheckpointPart> =>
  Array.from({ length: Math.ceil((to - from) / partBytesMax) }, (_, at) => ({
    _tag: "part",
    header: from + at === 0 ? header : null,
    bytes: body.subarray(from + at * partBytesMax, Math.min(to, from + (at + 1) * partBytesMax))
  }))

/** Takes the parts of one sender. A first part abandons an unfinished checkpoint. */
export class Assembler {
  private unfinished: Checkpoint | null = null
  private filled = 0

  /** Returns the checkpoint that this part completes, or null. */
  add({ bytes, header }: CheckpointPart): Checkpoint | "damaged" | null {
    if (header !== null) {
      this.unfinished = { ...header, body: new Uint8Array(header.bytes) }
      this.filled = 0
    }
    const checkpoint = this.unfinished
    if (checkpoint === null) return null
    const fits = this.filled + bytes.length <= checkpoint.bytes
    if (fits) checkpoint.body.set(bytes, this.filled)
    this.filled += bytes.length
    if (this.filled < checkpoint.bytes) return null
    this.unfinished = null
    return fits && isIntact(checkpoint) ? checkpoint : "damaged"
  }
}
