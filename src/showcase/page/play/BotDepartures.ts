/** Notices when a bot gives up its seat to a player who has just joined. */
import type { RoomView } from "../../../protocol/View.ts"
import { words } from "../words/words.ts"

/** A bot that leaves within this time of a player's arrival left because of it. */
const causeMs = 5_000

export class BotDepartures {
  last: { readonly text: string; readonly atMs: number } | null = null
  private before: Pick<RoomView, "room" | "seats"> | null = null
  private newcomer: { readonly name: string; readonly atMs: number } | null = null

  viewed(view: Pick<RoomView, "room" | "seats">, nowMs: number): void {
    const { before } = this
    this.before = view
    if (before?.room !== view.room) this.newcomer = null
    if (before?.room !== view.room || before.seats === view.seats) return
    for (const [seat, { profile }] of Object.entries(view.seats)) {
      if (profile.bot !== true && !(seat in before.seats)) this.newcomer = { name: profile.name, atMs: nowMs }
    }
    if (this.newcomer === null || nowMs - this.newcomer.atMs > causeMs) return
    for (const [seat, { profile }] of Object.entries(before.seats)) {
      if (profile.bot !== true || seat in view.seats) continue
      this.last = { text: words.company.botLeft(profile.name, this.newcomer.name), atMs: nowMs }
    }
  }
}
