/** Keeps a tick of all rooms within one message, however large their inputs are. */
import type { RoomId } from "../../../protocol/Ids.ts"
import { eventsWeightMax, weightOfEvents } from "../../data/codec/Weight.ts"
import type { Proposal } from "../faults/Trial.ts"
import type { LiveRoom } from "../LiveRoom.ts"

export class RoomTurns {
  /** The first room whose inputs had to wait in the last tick. */
  private waiting: RoomId | null = null

  /**
   * Ticks every room once. When the events have reached a message's weight, the remaining rooms tick without inputs,
   * and come first next time.
   */
  tick(
    rooms: ReadonlyArray<LiveRoom>,
    tickRoom: (room: LiveRoom, takesInputs: boolean) => Proposal | null
  ): ReadonlyArray<Proposal> {
    const first = this.waiting === null ? 0 : Math.max(0, rooms.findIndex(({ id }) => id === this.waiting))
    this.waiting = null
    const proposals: Array<Proposal> = []
    let weight = 0
    for (let turn = 0; turn < rooms.length; turn++) {
      const room = rooms[(first + turn) % rooms.length]!
      const takesInputs = weight < eventsWeightMax
      if (!takesInputs) this.waiting ??= room.id
      const proposal = tickRoom(room, takesInputs)
      if (proposal === null) continue
      proposals.push(proposal)
      weight += weightOfEvents(proposal.drafts)
    }
    return proposals
  }
}
