/** Notices about moderator actions ("measures"). */
import type { ModerationView, Told } from "../../../protocol/Moderation.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { words } from "../words/words.ts"

/** How long a notice stays up. */
export const measureForMs = 6_000

/** `name` is the name of the affected player. */
const describeMeasure = ({ measure, name }: Told): string | null => {
  switch (measure._tag) {
    case "lock":
      return measure.on ? words.charge.locked : words.charge.unlocked
    case "mute":
      return measure.on ? words.charge.paused(name ?? "?") : words.charge.resumed(name ?? "?")
    case "rename":
      return words.charge.renamed(name ?? "?", measure.name)
    case "remove":
      return words.charge.removed(name ?? "?")
    case "close":
      return null
  }
}

export const isMuted = (moderation: ModerationView | undefined, seat: number | null): boolean =>
  moderation !== undefined && moderation.muted.some((one) => one === seat)

/** Watches views for new moderator actions. Actions from before the page entered the room are ignored. */
export class Measures {
  last: { readonly text: string; readonly atMs: number } | null = null
  private room: RoomView["room"] | null = null
  private seq: number | null = null

  viewed({ moderation, room }: RoomView, nowMs: number): void {
    const last = moderation?.last ?? null
    const isNews = room === this.room && last !== null && last.seq !== this.seq
    const text = isNews ? describeMeasure(last) : null
    if (text !== null) this.last = { text, atMs: nowMs }
    this.room = room
    this.seq = last?.seq ?? null
  }
}
