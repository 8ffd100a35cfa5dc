/**
 * A minimal game that shows whether a log was applied correctly. Every tick and input affects the state, as does their
 * order.
 */
import { Schema } from "effect"
import { type AnyGame, define } from "../../../../src/games/Game.ts"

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

const mix = (mark: number, value: number): number => (Math.imul(mark ^ value, 0x01000193) + 0x9e3779b9) | 0

/** A tally with the given tick rate, whose bots pad their inputs by about this many bytes. */
export const tallyOf = (
  { inputBytes = 0, seatsMax = 8, tickRate = 20 }: {
    readonly inputBytes?: number
    readonly seatsMax?: number
    readonly tickRate?: number
  } = {}
) =>
  define<TallyState, TallyInput, TallyState>({
    name: "tally",
    version: 1,
    tickRate,
    ordering: "tick",
    seats: { min: 1, max: seatsMax },
    State: Schema.Struct({
      mark: Schema.Int,
      ticks: Schema.NonNegativeInt,
      seats: Schema.Record({ key: Schema.String, value: Seat })
    }),
    Input: Schema.Struct({ add: Schema.Int, pad: Schema.optionalWith(Schema.String, { exact: true }) }),
    initial: (seed) => ({ mark: seed | 0, ticks: 0, seats: {} }),
    join: (state, seat) => ({
      ...state,
      mark: mix(state.mark, seat),
      seats: { ...state.seats, [seat]: { sum: 0, count: 0, away: false } }
    }),
    leave: (state, seat) => {
      const { [seat]: _, ...seats } = state.seats
      return { ...state, mark: mix(state.mark, -seat), seats }
    },
    away: (state, seat) => withAway(state, seat, true),
    back: (state, seat) => withAway(state, seat, false),
    step: (state, inputs) => {
      let mark = mix(state.mark, inputs.length)
      const seats: Record<string, TallyState["seats"][string]> = { ...state.seats }
      for (const { input, seat } of inputs) {
        const line = seats[seat]
        if (line === undefined) continue
        mark = mix(mix(mark, seat), input.add)
        seats[seat] = { ...line, sum: (line.sum + input.add) | 0, count: line.count + 1 }
      }
      return { mark, ticks: state.ticks + 1, seats }
    },
    view: (state) => state,
    outcome: (state) => ({
      standings: Object.entries(state.seats).map(([seat, line]) => ({
        seat: Number(seat) as never,
        score: line.sum,
        gamesWon: 0
      })),
      winner: null,
      over: false
    }),
    // Adds the tick that it saw, so that inputs differ.
    bot: {
      start: -1,
      think: (view, _seat, last: number) =>
        view.ticks === last ? { input: null, memory: last } : {
          input: inputBytes === 0 ? { add: view.ticks } : { add: view.ticks, pad: "x".repeat(inputBytes) },
          memory: view.ticks
        }
    }
  })

/** A tally whose only player sends nothing. If it ticks, the seat stays theirs, so that no request tells two logs apart. */
export const idleTally = (ordering: "tick" | "committed"): AnyGame => ({
  ...tallyOf({ tickRate: 60 }),
  ordering,
  ...(ordering === "tick" && { seats: { min: 1, max: 1 }, lifetime: { roomMs: 600_000 } }),
  bot: { start: null, think: () => ({ input: null, memory: null }) }
})

/** Version 2 or later of the tally, whose state counts its migrations. `first` replaces the one from version 1. */
export const tallyAt = (version: number, first?: (state: TallyState) => unknown): AnyGame => {
  const old = tallyOf()
  const counted = (state: TallyState & { readonly upgrades?: number }) => ({
    ...state,
    upgrades: (state.upgrades ?? 0) + 1
  })
  const steps = Array.from({ length: version - 1 }, (_, at) => [at + 1, at === 0 ? first ?? counted : counted])
  return {
    ...old,
    version,
    State: Schema.extend(old.State, Schema.Struct({ upgrades: Schema.Int })),
    initial: (seed: number) => ({ mark: seed | 0, ticks: 0, seats: {}, upgrades: 0 }),
    step: (state: TallyState, inputs: Parameters<typeof old.step>[1]) => ({ ...state, ...old.step(state, inputs) }),
    migrations: Object.fromEntries(steps)
  }
}

const withAway = (state: TallyState, seat: number, away: boolean): TallyState => {
  const line = state.seats[seat]
  return line === undefined ? state : { ...state, seats: { ...state.seats, [seat]: { ...line, away } } }
}
