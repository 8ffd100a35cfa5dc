/** Judges an evening by what the apps were given: views, the results of `send`, and rollbacks. */
import type { Notes } from "../../hosting/actions/notebook.ts"
import type { World } from "./World.ts"

/** An app must hear of a rollback after it has run for this long with a view that shows it. */
const toldWithinMs = 3_000

interface Note {
  /** The slot of the tab that sent it. A slot stands for a player, through all reloads. */
  readonly slot: string
  state: "pending" | "confirmed" | "refused" | "unknown"
  confirmedAtMs: number
  /** Whether the sender's latest view has it. */
  isShown: boolean
  /** Whether the sender has heard of a rollback that can account for its loss. */
  isTold: boolean
  untoldMs: number
}

export class Oracle {
  finding: string | null = null
  /** Why play may be undone from now on: a player's choice, or lost storage. */
  excuse: string | null = null
  readonly counts = { confirmed: 0, undone: 0, rollbacks: 0 }
  private readonly notes = new Map<number, Note>()
  private readonly toldAtMs = new Map<string, number>()

  constructor(private readonly world: World) {}

  fail(promise: string, detail: string) {
    this.world.log(`FINDING ${promise}: ${detail}`)
    this.finding ??= `${promise}: ${detail} (at ${(this.world.nowMs / 1000).toFixed(1)} s)`
  }

  /** Returns the number of a new note. */
  sent(slot: string) {
    const note: Note = { slot, state: "pending", confirmedAtMs: 0, isShown: true, isTold: false, untoldMs: 0 }
    return this.notes.set(this.notes.size + 1, note).size
  }

  settled(number: number, state: Note["state"]) {
    Object.assign(this.notes.get(number)!, { state, confirmedAtMs: this.world.nowMs })
    if (state === "confirmed") this.counts.confirmed++
  }

  rolledBack(slot: string) {
    this.counts.rollbacks++
    this.toldAtMs.set(slot, this.world.nowMs)
    for (const note of this.notes.values()) if (note.slot === slot && !note.isShown) note.isTold = true
  }

  /** An app has shown this view for `passedMs` more. */
  viewed(who: string, slot: string, view: Notes, passedMs: number) {
    const all = Object.values(view).flat()
    const shown = new Set(all)
    if (shown.size < all.length) this.fail("exactly once", `${who} sees a note twice`)
    for (const [number, note] of this.notes) {
      if (note.state === "refused" && shown.has(number)) this.fail("exactly once", `${who} sees refused note ${number}`)
      if (note.slot !== slot || note.state !== "confirmed") continue
      if (note.isShown && !shown.has(number)) this.undone(who, number, note)
      note.isShown = shown.has(number)
      if (note.isShown || note.isTold || (note.untoldMs += passedMs) < toldWithinMs) continue
      this.fail("told", `${who}'s note ${number} was confirmed and then undone, and the app has not heard of it`)
    }
  }

  private undone(who: string, number: number, note: Note) {
    const { confirmedAtMs, slot } = note
    this.counts.undone++
    this.world.log(`${who} has lost note ${number}, confirmed at ${(confirmedAtMs / 1000).toFixed(3)}`)
    // The report may come just ahead of the view.
    note.isTold = (this.toldAtMs.get(slot) ?? -1) >= Math.max(confirmedAtMs, this.world.nowMs - toldWithinMs)
    note.untoldMs = 0
    if (this.excuse !== null) return
    this.fail("no surprise", `${who}'s note ${number} was undone, although nobody chose to continue alone`)
  }
}
