/** Begins a leader's epoch in a room. If other rules have run the room, that is also their change (see `games/Change`). */
import { reignedIn } from "../../core/committed/Drafts.ts"
import { reigned, type RoomState } from "../../core/Room.ts"
import * as Change from "../../games/Change.ts"
import { Changes } from "../../games/Changes.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { CommittedRequestOf } from "../../protocol/Committed.ts"
import type { Event } from "../../protocol/Event.ts"
import type { Seq } from "../../protocol/Ids.ts"
import type { RulesId } from "../../protocol/RulesId.ts"

export interface Renewal {
  readonly state: RoomState
  readonly change: Change.Change | null
  /** The event that leads to `state`, unless the rules have changed. */
  readonly event: Event
}

export class Renewals {
  private readonly changes: Changes

  constructor(game: AnyGame, private readonly rules: RulesId) {
    this.changes = new Changes(game, rules)
  }

  of(old: RoomState, epoch: CommittedRequestOf<"reigns">, atMs: number): Renewal {
    const [{ changes, rules }, seq] = [this, old.seq + 1 as Seq]
    // A lower version comes into force only if the operator wants the undo.
    const change = changes.of(old, atMs, () => true)
    const first = reignedIn(old.room, epoch)
    const event = { ...first, seq, rules }
    return {
      change,
      event,
      state: change ? Change.entryOf(change, first) : reigned({ ...old, seq }, event)
    }
  }
}
