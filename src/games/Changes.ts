/** A migration that loops costs a host its role. If every epoch tried it again, no host would last, so a process tries it once. */
import { setBounded } from "../core/data/BoundedMap.ts"
import { hash } from "../core/data/StateHash.ts"
import { originOf } from "../core/host/RulesId.ts"
import type { RoomState } from "../core/room/Room.ts"
import { roomsMax } from "../protocol/Event.ts"
import type { RoomId } from "../protocol/Ids.ts"
import type { RulesId } from "../protocol/RulesId.ts"
import { type Change, decide, needsChange, type Options, strand } from "./Change.ts"
import type { AnyGame } from "./Game.ts"

/** Covers everything that a migration reads. */
const inputOf = (old: RoomState): number => {
  const { game, options, outbox, seats, seed, suspended } = old
  const rest = { options, seats, seed, effects: outbox?.pending, answers: suspended?.answers, rules: originOf(old) }
  return hash([hash(game), rest])
}

export class Changes {
  private readonly failed = new Map<RoomId, { readonly input: number; readonly problem: string }>()

  constructor(
    private readonly game: AnyGame,
    private readonly rules: RulesId,
    private readonly newSecret: Options["newSecret"]
  ) {}

  /** See `decide`. */
  of(old: RoomState, atMs: number, mayUndo: Options["mayUndo"]): Change | null {
    const { failed, game, newSecret, rules } = this
    const known = this.failed.get(old.room)
    if (!needsChange(game, rules, old)) return null
    if (known !== undefined && known.input === inputOf(old)) return strand(old, known.problem, { atMs, rules })
    const change = decide(game, old, { rules, atMs, mayUndo, newSecret })
    // Code of the room's own version runs no migration, and an undo may still be requested.
    const hasTried = change?._tag === "stranded" && change.from.version !== game.version
      && (change.from.version < game.version || mayUndo(change.from.version))
    if (hasTried) setBounded(failed, old.room, { input: inputOf(old), problem: change.problem }, roomsMax)
    return change
  }
}
