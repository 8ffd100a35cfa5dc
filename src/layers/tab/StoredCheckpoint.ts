/** A light client's checkpoint in its `Store`. It stays there until an engine has taken it into its journal. */
import { Context, Effect, Layer, Schema } from "effect"
import { isRelated } from "../../core/host/RulesId.ts"
import { isIntact } from "../../core/tab/checkpoints/Parts.ts"
import { Checkpoint, checkpointFormat, CheckpointHeader } from "../../protocol/Checkpoint.ts"
import { comparePositions, type MatchPosition } from "../../protocol/MatchPosition.ts"
import { compare } from "../../protocol/Reign.ts"
import { tooNew, Versioned } from "../../protocol/StoredFormat.ts"
import { IdentityError } from "../../services/network/NodeIdentity.ts"
import * as StoredValues from "./StoredValues.ts"
import { TabGame } from "./TabGame.ts"
import { TabSetup } from "./TabSetup.ts"

export class StoredCheckpoint extends Context.Tag("hostless/tab/StoredCheckpoint")<StoredCheckpoint, {
  /** Null if the tab has no match, or has it in its journal. */
  readonly get: () => Checkpoint | "damaged" | null
  /** The position of the checkpoint, or else of the journal when the engine stopped. */
  readonly position: () => MatchPosition | null
  readonly replace: (checkpoint: Checkpoint) => void
  /** An engine has found the checkpoint unreadable. */
  readonly reject: () => void
  /** The journal holds the match up to this position, so the checkpoint is no longer needed. */
  readonly supersede: (position: MatchPosition | null) => void
}>() {}

const subject = "This tab's copy of the match"
export const damagedMessage = `${subject} is damaged. Open the link while another player is in the game to replace it.`

const keys = { journal: "position", aside: "checkpoint-aside" }
const isCheckpoint = (value: unknown): value is Checkpoint => Schema.is(Checkpoint)(value) && isIntact(value)
const isJournalNote = Schema.is(CheckpointHeader.pick("position", "rules"))

/** Fails if a newer release has written this checkpoint. */
export const checkFormat = (value: unknown): Effect.Effect<void, IdentityError> => {
  const detail = Schema.is(Versioned)(value) ? tooNew(subject, value.format, checkpointFormat) : null
  return detail === null ? Effect.void : new IdentityError({ reason: "corrupt", detail })
}

const make = Effect.gen(function*() {
  const { store } = yield* TabSetup
  const game = yield* TabGame
  const { rules } = game
  const prefix = `checkpoint/${game.name}/`
  const read = (key: string) =>
    Effect.mapError(store.read(key), ({ message }) => new IdentityError({ reason: "unreadable", detail: message }))
  const all = yield* read(prefix)
  const [[, note] = []] = yield* read(keys.journal)
  for (const [, value] of all) yield* checkFormat(value)
  // The checkpoint of an unrelated version stays where it is, until that version returns.
  const own = all.filter(([, value]) => !isCheckpoint(value) || isRelated(rules, value.rules))
  const intact = own.map(([, value]) => value).filter(isCheckpoint)
  const damaged = own.find(([, value]) => !intact.includes(value as Checkpoint))
  if (damaged !== undefined) yield* Effect.logWarning(damagedMessage)
  const newest = intact.sort((a, b) => comparePositions(b.position, a.position)).at(0)
  let held: Checkpoint | "damaged" | null = damaged === undefined ? newest ?? null : "damaged"
  let inJournal = isJournalNote(note) && isRelated(rules, note.rules) ? note.position : null
  let heldKeys = own.map(([key]) => key)

  let unreadable = damaged?.[1]
  const { write } = yield* StoredValues.make(store, "checkpoint writer")

  const hold = (next: Checkpoint | null): void => {
    if (held === "damaged") write(keys.aside, unreadable)
    else if (held !== null && next !== null && compare(next.reign, held.reign) < 0) write(keys.aside, held)
    for (const key of heldKeys) write(key, null)
    held = next
    heldKeys = next === null ? [] : [`${prefix}${next.rules.version}`]
    for (const key of heldKeys) write(key, next)
  }

  return StoredCheckpoint.of({
    get: () => held,
    position: () => held === "damaged" ? null : held?.position ?? inJournal,
    replace: hold,
    reject: () => void ([unreadable, held] = [held, "damaged"]),
    supersede: (position) => {
      hold(null)
      inJournal = position
      write(keys.journal, position && { position, rules })
    }
  })
})

export const layer = Layer.scoped(StoredCheckpoint, make)
