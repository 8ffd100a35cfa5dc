/** Editions of the ledger's game. Each signs the moves that it applies, so no two of them reach the same state. */
import { Schema } from "effect"
import { withSource } from "../../../src/core/host/faults/Revision.ts"
import type { AnyGame } from "../../../src/entries/games.ts"
import { type Action, type Rules, rulesFor, State } from "../ledger/game.ts"
import type { Mode } from "../modes.ts"

export interface Edition {
  /** The version and a letter. It is also the fingerprint. */
  readonly name: string
  readonly version: number
  /** Whether its migrations throw in a room where somebody has sent the note `fragile`. */
  readonly isFaulty?: boolean
  /** `--undo-version` */
  readonly undoVersion?: number
}

export const firstEdition: Edition = { name: "1a", version: 1 }

const Signed = Schema.Struct({ ...State.fields, appliedBy: Schema.Array(Schema.String), isFragile: Schema.Boolean })
type Signed = typeof Signed.Type

export const lasting: Rules = { lifetime: { roomMs: 86_400_000 } }

export const gameOf = (mode: Mode, { isFaulty, name, undoVersion, version }: Edition): AnyGame => {
  const changes = { ...mode.hasLifetime && lasting, version, tickRate: 2 }
  const plain = rulesFor(mode, changes)
  const onAction: AnyGame["onAction"] = (state: Signed, action: Action, ...rest) => {
    const isFragile = state.isFragile || action.note === "fragile"
    return plain.onAction!({ ...state, appliedBy: [...state.appliedBy, name], isFragile }, action, ...rest)
  }
  const migrate = (old: Signed): Signed => {
    if (isFaulty && old.isFragile) throw new Error("a faulty migration")
    return { ...old, version: old.version + 1 }
  }
  const game = rulesFor(mode, {
    ...changes,
    ...mode.engine === "tabs" && undoVersion && { undoVersion },
    State: Signed,
    initial: (...given) => ({ ...plain.initial(...given), appliedBy: [], isFragile: false }),
    onAction,
    ...plain.migrations && { migrations: Object.fromEntries(Object.keys(plain.migrations).map((at) => [at, migrate])) }
  })
  return withSource(game, () => ({ digest: name, fingerprint: name }))
}
