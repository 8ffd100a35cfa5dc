/** Versions of a committed game whose states show which inputs they hold and how often they were migrated. */
import { Schema } from "effect"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { type AnyGame, game } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

export interface Count {
  readonly taps: number
  /** The versions that it has been migrated to, in order. */
  readonly steps: ReadonlyArray<number>
  readonly pad: string
}

/** Each version keeps its count under its own key, so no other version's rules can use its state. */
export const counting = (
  version: number,
  { migrations, padBytes = 0 }: { readonly migrations?: Definition["migrations"]; readonly padBytes?: number } = {}
): AnyGame => {
  const key = `v${version}`
  const step = (from: number) => (old: Record<string, Count>) => {
    const count = old[`v${from}`]!
    return { [`v${from + 1}`]: { ...count, steps: [...count.steps, from + 1] } }
  }
  const Count = Schema.Struct({ taps: Schema.Int, steps: Schema.Array(Schema.Int), pad: Schema.String })
  return game({
    name: "counting",
    version,
    ordering: "committed",
    State: Schema.Struct({ [key]: Count }),
    Input: Schema.Literal("tap"),
    migrations: migrations ??
      Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, step(at + 1)])),
    setup: () => ({ [key]: { taps: 0, steps: [], pad: "x".repeat(padBytes) } }),
    step: (state, inputs) => void (state[key]!.taps += inputs.length),
    view: (state) => state[key]!.taps
  })
}

export const countIn = (state: unknown): Count => Object.values(ownState(state) as Record<string, Count>)[0]!
