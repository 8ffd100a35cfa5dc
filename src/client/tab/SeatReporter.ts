/** Tells a tab's node which seat is its own player's, and whether that player has played. The node may not hold the room. */
import type { OwnSeat } from "../../core/tab/Joining.ts"
import type { RoomView } from "../../protocol/View.ts"
import type { NodeInTab } from "./NodeInTab.ts"

export class SeatReporter {
  private own: OwnSeat | null = null
  private hasInput = false

  constructor(private readonly node: Pick<NodeInTab, "claim" | "willPlay">) {}

  seated(own: OwnSeat): void {
    this.hasInput = false
    this.node.claim(this.own = own)
  }

  viewed({ acks, room, seats }: RoomView, seat: number | null): void {
    const { node, own } = this
    if (own?.room !== room || own.seat !== seat) return
    // The moderator may have renamed the player.
    const name = seats[seat]?.profile.name ?? own.name
    if (name !== own.name) node.claim(this.own = { ...own, name })
    if (!this.hasInput && (this.hasInput = (acks[seat]?.[0] ?? 0) > 0)) node.willPlay()
  }
}
