/**
 * A minimal game that shows whether a log was applied correctly. Every tick and input affects the state, as does their
 * order.
 */
import { Schema } from "effect"
import { type AnyGame, type Draft, game, type SeatInput } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

export interface TallyState {
  /** Remixed on every tick. */
  readonly mark: number
  readonly ticks: number
  readonly seats: { readonly [seat: string]: { readonly sum: number; readonly count: number; readonly away: boolean } }
}

export interface TallyInput {
  readonly add: number
  /** Padding, which sets the size of an input and therefore of a tick. */
  readonly pad?: string
}

const Seat = Schema.Struct({ sum: Schema.Int, count: Schema.NonNegativeInt, away: Schema.Boolean })

const fields = {
  mark: Schema.Int,
  ticks: Schema.NonNegativeInt,
  seats: Schema.Record({ key: Schema.String, value: Seat })
}

const mix = (mark: number, value: number): number => (Math.imul(mark ^ value, 0x01000193) + 0x9e3779b9) | 0

const setup = ({ seed }: { readonly seed: number }): TallyState => ({ mark: seed | 0, ticks: 0, seats: {} })

export const tallyStep = (state: Draft<TallyState>, inputs: ReadonlyArray<SeatInput<TallyInput>>): void => {
  state.mark = mix(state.mark, inputs.length)
  state.ticks++
  for (const { input, seat } of inputs) {
    const line = state.seats[seat]
    if (line === undefined) continue
    state.mark = mix(mix(state.mark, seat), input.add)
    line.sum = (line.sum + input.add) | 0
    line.count++
  }
}

/** A tally whose bots pad their inputs by about `inputBytes`. */
export const tallyOf = (
  { inputBytes = 0, seatsMax = 8, ...changes }: Definition & {
    readonly inputBytes?: number
    readonly seatsMax?: number
  } = {}
) =>
  game({
    name: "tally",
    players: { max: seatsMax },
    State: Schema.Struct(fields),
    Input: Schema.Struct({ add: Schema.Int, pad: Schema.optionalWith(Schema.String, { exact: true }) }),
    setup,
    join: (state, { seat }) => {
      state.mark = mix(state.mark, seat)
      state.seats[seat] = { sum: 0, count: 0, away: false }
    },
    leave: (state, { seat }) => {
      state.mark = mix(state.mark, -seat)
      delete state.seats[seat]
    },
    away: (state, { seat }) => void (state.seats[seat]!.away = true),
    back: (state, { seat }) => void (state.seats[seat]!.away = false),
    step: tallyStep,
    scores: ({ seats }) => Object.fromEntries(Object.entries(seats).map(([seat, { sum }]) => [seat, sum])),
    // Adds the tick that it saw, so that inputs differ.
    bot: ({ memory, view: { ticks } }) => {
      if (memory["ticks"] === ticks) return null
      memory["ticks"] = ticks
      return { input: inputBytes === 0 ? { add: ticks } : { add: ticks, pad: "x".repeat(inputBytes) } }
    },
    ...changes as {}
  })

/** A tally whose only player sends nothing. If it ticks, the seat stays theirs, so that no request tells two logs apart. */
export const idleTally = (ordering: "tick" | "committed"): AnyGame =>
  tallyOf({
    tickRate: 60,
    ordering,
    ...(ordering === "tick" && { seatsMax: 1, lifetime: { roomMs: 600_000 } }),
    bot: () => null
  })

/** Version 2 or later of the tally, whose state counts its migrations. `first` replaces the one from version 1. */
export const tallyAt = (version: number, first?: (state: TallyState) => unknown, changes: Definition = {}): AnyGame => {
  const counted = (state: TallyState & { readonly upgrades?: number }) => ({
    ...state,
    upgrades: (state.upgrades ?? 0) + 1
  })
  const steps = Array.from({ length: version - 1 }, (_, at) => [at + 1, at === 0 ? first ?? counted : counted])
  return tallyOf({
    version,
    State: Schema.Struct({ ...fields, upgrades: Schema.Int }),
    setup: (ctx) => ({ ...setup(ctx), upgrades: 0 }),
    migrations: Object.fromEntries(steps),
    ...changes
  })
}

/** A tally that loses its mark in this tick. */
export const slippingTally = (tick: number) =>
  tallyOf({
    step: (state, inputs) => {
      if (state.ticks + 1 === tick) state.mark = 0
      tallyStep(state, inputs)
    }
  })
