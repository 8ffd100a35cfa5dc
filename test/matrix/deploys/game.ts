/** Editions of the ledger's game. Each signs the moves that it applies, so no two of them reach the same state. */
import { Schema } from "effect"
import { withSource } from "../../../src/core/host/faults/Revision.ts"
import type { AnyGame, Draft } from "../../../src/entries/games.ts"
import type { Definition } from "../../setup/definition.ts"
import { firstState, movesWith, playIn, rulesFor, State, View } from "../ledger/game.ts"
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

const signatures = { appliedBy: Schema.Array(Schema.String), isFragile: Schema.Boolean }
const Signed = Schema.Struct({ ...State.fields, ...signatures })
type Signed = Draft<typeof Signed.Type>

export const lasting: Definition = { lifetime: { roomMs: 86_400_000 } }

export const gameOf = (mode: Mode, { isFaulty, name, undoVersion, version }: Edition): AnyGame => {
  const moves = movesWith<Signed>((state, move, ctx) => {
    state.appliedBy.push(name)
    state.isFragile ||= move.note === "fragile"
    playIn(mode)(state, move, ctx)
  })
  const migrate = (old: Signed): Signed => {
    if (isFaulty && old.isFragile) throw new Error("a faulty migration")
    return { ...old, version: old.version + 1 }
  }
  const game = rulesFor(mode, {
    ...mode.hasLifetime && lasting,
    version,
    tickRate: 2,
    ...mode.engine === "tabs" && undoVersion && { undoVersion },
    State: Signed,
    View: Schema.Struct({ ...View.fields, ...signatures }),
    setup: () => ({ ...firstState(version), appliedBy: [], isFragile: false }),
    moves,
    ...version > 1 &&
      { migrations: Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, migrate])) }
  })
  return withSource(game, () => ({ digest: name, fingerprint: name }))
}
