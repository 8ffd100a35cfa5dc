/** Collects the parts in which other nodes supply the state of a blocked room (see `RoomSupply`). */
import type { WishOf } from "../../protocol/Committed.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"

export class RoomParts {
  private readonly rooms = new Map<RoomId, Map<PeerId, Array<WishOf<"part">>>>()

  /** Returns the whole after its last part. */
  add(node: PeerId, part: WishOf<"part">): Uint8Array | null {
    const senders = this.rooms.get(part.room) ?? new Map<PeerId, Array<WishOf<"part">>>()
    const parts = part.at === 0 ? [] : senders.get(node) ?? []
    if (part.at !== parts.length || part.asOf !== (parts[0] ?? part).asOf) return null
    this.rooms.set(part.room, senders.set(node, parts))
    if (parts.push(part) < part.of) return null
    this.forget(part.room)
    const whole = new Uint8Array(parts.reduce((sum, { bytes }) => sum + bytes.length, 0))
    let offset = 0
    for (const { bytes } of parts) {
      whole.set(bytes, offset)
      offset += bytes.length
    }
    return whole
  }

  forget(room: RoomId): void {
    this.rooms.delete(room)
  }
}
