/**
 * Turns a room from a backup into the entry with which its new host continues it. The log keeps its numbers and its lineage,
 * so a client can tell what the backup lacks. The entry's salt gives new play new keys.
 */
import { renewed } from "../core/room/Renewal.ts"
import type { RoomState } from "../core/room/Room.ts"
import type { Seq } from "../protocol/Ids.ts"
import type { Restored } from "../protocol/Operation.ts"
import { type Change, decide, type Options, strand } from "./Change.ts"
import type { AnyGame } from "./Game.ts"
import { load } from "./Load.ts"

const changeOf = (game: AnyGame, old: RoomState, options: Omit<Options, "mayUndo">): Change => {
  const change = decide(game, old, { ...options, mayUndo: () => false })
  if (change !== null) return change
  const loaded = load(game, old)
  return loaded._tag === "blocked"
    ? strand(old, `Room "${old.room}" cannot be loaded: ${loaded.reason}.`, options)
    : { _tag: "updated", from: options.rules, old, state: { ...old, rules: options.rules } }
}

/** `lastSeq` is the last event that the target has had under the room's name. */
export const restoring = (
  game: AnyGame,
  { sealed: _, ...saved }: RoomState,
  lastSeq: number,
  options: Omit<Options, "mayUndo">
): Change => {
  const change = changeOf(game, renewed(game, saved, options.atMs, options.atMs), options)
  return { ...change, old: { ...change.old, seq: Math.max(saved.seq, lastSeq) as Seq } }
}

export const resultOf = ({ _tag }: Change): Restored =>
  _tag === "stranded" ? "closed" : _tag === "aside" ? "unused" : "restored"
