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

interface Options {
  /** Whether it can apply the entries that an earlier release wrote for this version. */
  readonly hasFormerRules?: boolean
  readonly migrations?: Definition["migrations"]
  readonly padBytes?: number
}

/** Each version keeps its count under its own key, so no other version's rules can use its state. */
export const counting = (
  version: number,
  { hasFormerRules = version === 1, migrations, padBytes = 0 }: Options = {}
): AnyGame => {
  const key = `v${version}`
  const step = (from: number) => (old: Record<string, Count>) => {
    const count = old[`v${from}`]!
    return { [`v${from + 1}`]: { ...count, steps: [...count.steps, from + 1] } }
  }
  const Count = Schema.Struct({ taps: Schema.Int, steps: Schema.Array(Schema.Int), pad: Schema.String })
  const shared = {
    name: "counting",
    version,
    ordering: "committed",
    State: Schema.Struct({ [key]: Count }),
    Input: Schema.Literal("tap"),
    view: (state: Record<string, Count>) => state[key]!.taps
  } as const
  const setup = () => ({ [key]: { taps: 0, steps: [], pad: "x".repeat(padBytes) } })
  const former = {
    ...shared,
    initial: setup,
    step: (state: Record<string, Count>, inputs: ReadonlyArray<unknown>) => (
      { [key]: { ...state[key]!, taps: state[key]!.taps + inputs.length } }
    )
  }
  return game({
    ...shared,
    formerRules: hasFormerRules ? [former] : [],
    migrations: migrations ??
      Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, step(at + 1)])),
    setup,
    step: (state, inputs) => void (state[key]!.taps += inputs.length)
  })
}

export const countIn = (state: unknown): Count => Object.values(ownState(state) as Record<string, Count>)[0]!
