/** Begins a leader's epoch in a room. If other rules have run the room, that is also their change (see `games/Change`). */
import { setBounded } from "../../core/BoundedMap.ts"
import { reignedIn } from "../../core/committed/Drafts.ts"
import { reigned, type RoomState } from "../../core/Room.ts"
import * as Change from "../../games/Change.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { WishOf } from "../../protocol/Committed.ts"
import { roomsMax } from "../../protocol/Event.ts"
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import type { RulesId } from "../../protocol/RulesId.ts"

export interface Renewal {
  readonly state: RoomState
  readonly change: Change.Change | null
}

export class Renewals {
  /** A migration that loops costs a leader its role. If every epoch tried it again, no leader would last. */
  private readonly failed = new Map<RoomId, Change.Change>()

  constructor(private readonly game: AnyGame, private readonly rules: RulesId) {}

  of(old: RoomState, epoch: WishOf<"reigns">, atMs: number): Renewal {
    const [{ game, rules }, seq] = [this, old.seq + 1 as Seq]
    // A lower version comes into force only if the operator wants the undo.
    const change = this.knownFailure(old) ?? Change.decide(game, old, { rules, atMs, mayUndo: () => true })
    if (change?._tag === "stranded") setBounded(this.failed, old.room, change, roomsMax)
    const first = reignedIn(old.room, epoch)
    return {
      change,
      state: change ? Change.entryOf(change, first) : reigned({ ...old, seq }, { ...first, seq, rules })
    }
  }

  private knownFailure(old: RoomState): Change.Change | null {
    const known = this.failed.get(old.room)
    if (known?.old.seed !== old.seed) return null
    const stranded = known.state.stranded!
    const isUnchanged = known.old.seq === old.seq || old.stranded?.atMs === stranded.atMs
    return isUnchanged ? { ...known, old, state: { ...old, rules: this.rules, stranded } } : null
  }
}
