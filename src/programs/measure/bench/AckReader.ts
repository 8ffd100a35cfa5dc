/** Reads a player's acknowledgements from packed views, without decoding the part that all players share. */
import type { ViewReader } from "../../../core/client/session/ViewCodec.ts"
import { readAs, Unreadable } from "../../../core/data/codec/Bits.ts"
import type { OwnView } from "../../../protocol/View.ts"
import type { ViewBits } from "../../../protocol/ViewBits.ts"

/** One for each connection, which must lose no message. */
export class AckReader {
  /** The player's own part of each view that may still be a base, by the view's number. */
  private readonly owns = new Map<number, OwnView | null>()
  private latest: OwnView["ack"] | null = null

  constructor(private readonly codec: ViewReader) {}

  /** Null if the view acknowledges nothing new. */
  read(message: ViewBits): OwnView["ack"] | null {
    const ack = message.ack === "same" || message.ack === null ? this.ownIn(message)?.ack : message.ack.at
    if (ack === undefined || (ack[0] === this.latest?.[0] && ack[1] === this.latest[1])) return null
    this.latest = ack
    return ack
  }

  private ownIn({ base, number, own: bits }: ViewBits): OwnView | null {
    const { codec: { own: codec }, owns } = this
    if (codec === undefined) return null
    const before = base === null ? null : owns.get(base)
    if (before === undefined) throw new Error(`View ${number} is based on view ${base}, which has not been read.`)
    for (const known of owns.keys()) if (base === null || known < base) owns.delete(known)
    const own = bits === undefined ? before : readAs("edits", bits, (from) => codec.read(from, before))
    if (own instanceof Unreadable) throw own
    owns.set(number, own)
    return own
  }
}
