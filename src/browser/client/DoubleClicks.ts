/**
 * The first click of a double click can end the turn, and the next turn is on the screen before the second. A repeat of a move
 * therefore counts as made together with the first, if a pointer was pressed just in between. Scripts and bots press none.
 */
import { isSame } from "../../core/data/Same.ts"
import type { Seq } from "../../protocol/Ids.ts"

/** The longest pause before and after the second press. */
const clickGapMs = 400

/** Where a page reports its pointer. Other programs have none. */
const page = globalThis as Partial<Pick<EventTarget, "addEventListener" | "removeEventListener">>

export class DoubleClicks {
  private first: { readonly move: unknown; readonly seen: Seq | undefined; readonly atMs: number } | null = null
  private pressedAtMs = -Infinity

  constructor(private readonly nowMs: () => number) {}

  /** The event whose turn this move belongs to, given the last one that the player has `seen`. */
  seenBy(move: unknown, seen: Seq | undefined): Seq | undefined {
    const { first, pressedAtMs } = this
    const atMs = this.nowMs()
    this.pressedAtMs = -Infinity
    const isQuick = first !== null && pressedAtMs - first.atMs <= clickGapMs && atMs - pressedAtMs <= clickGapMs
    if (isQuick && isSame(move, first.move)) return first.seen
    this.first = { move, seen, atMs }
    page.addEventListener?.("pointerdown", this.onPress, true)
    return seen
  }

  stop(): void {
    this.first = null
    page.removeEventListener?.("pointerdown", this.onPress, true)
  }

  private readonly onPress = ({ isTrusted }: Event): void => {
    if (isTrusted) this.pressedAtMs = this.nowMs()
  }
}
