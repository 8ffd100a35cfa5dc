/** Fixtures for the Gather tests. */
import {
  type GatherInput,
  type GatherPlace,
  type GatherPlayer,
  gatherRules,
  type GatherScore,
  type GatherState,
  type SeatInput
} from "../../../src/entries/games.ts"
import type { SeatId } from "../../../src/protocol/Ids.ts"
import { gatherPlay } from "../../../src/showcase/games/gather/Rules.ts"
import { fc } from "../../setup/chance.ts"

export type Inputs = ReadonlyArray<SeatInput<GatherInput>>

export const profile = { name: "Ada", color: "#102030" }
export const seatOf = (seat: number): SeatId => seat as SeatId
export const { square } = gatherRules

export const overlap = (a: GatherPlace, b: GatherPlace): boolean =>
  Math.abs(a.x - b.x) < square && Math.abs(a.y - b.y) < square

export const distance = (a: GatherPlace, b: GatherPlace): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2)

export const joined = (seed: number, ...seats: ReadonlyArray<number>): GatherState =>
  seats.reduce((state, seat) => gatherPlay.join(state, seatOf(seat), profile), gatherPlay.initial(seed))

export const input = (
  seat: number,
  dx: GatherInput["dx"],
  dy: GatherInput["dy"],
  dash: { readonly dash?: true } = {}
): SeatInput<GatherInput> => ({ seat: seatOf(seat), input: { dx, dy, ...dash } })

export const dash = { dash: true } as const

export const steps = (state: GatherState, ticks: number, inputs: Inputs = []): GatherState => {
  let next = gatherPlay.step(state, inputs)
  for (let tick = 1; tick < ticks; tick++) next = gatherPlay.step(next, [])
  return next
}

/** A line of the scoreboard. */
export const line = (score: number, more: Partial<GatherScore> = {}): GatherScore => ({
  score,
  held: 0,
  rounds: 0,
  gamesWon: 0,
  ...more
})

/** Places players and gatherables for a test. Unspecified ones go in the corners. */
export const scene = (
  players: Readonly<Record<number, Partial<GatherPlayer>>>,
  gatherables: ReadonlyArray<GatherPlace>,
  scores: Readonly<Record<number, number>> = {}
): GatherState => {
  const seats = Object.keys(players).map(Number)
  const state = joined(1, ...seats)
  const corners = [{ x: 580, y: 380 }, { x: 580, y: 0 }, { x: 0, y: 380 }]
  return {
    ...state,
    players: Object.fromEntries(seats.map((seat) => [seat, { ...state.players[seat]!, ...players[seat] }])),
    gatherables: [...gatherables, ...corners].slice(0, 3),
    scoreboard: Object.fromEntries(seats.map((seat) => [seat, line(scores[seat] ?? 0)]))
  }
}

export const scoresOf = (state: GatherState): ReadonlyArray<number> =>
  Object.values(state.scoreboard).map(({ score }) => score)

/** Seat 1 with 49 points, one tick before its fiftieth. */
export const beforeWin = scene({ 1: { x: 100, y: 100 }, 2: { x: 300, y: 300 } }, [{ x: 121, y: 100 }], { 1: 49, 2: 3 })

export const direction = fc.record(
  {
    dx: fc.constantFrom<GatherInput["dx"]>(-1, 0, 1),
    dy: fc.constantFrom<GatherInput["dy"]>(-1, 0, 1),
    dash: fc.constant<true>(true)
  },
  { requiredKeys: ["dx", "dy"], noNullPrototype: true }
)

/** An event during or between ticks. */
export const happening = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({ kind: fc.constant("input" as const), seat: fc.integer({ min: 1, max: 18 }), direction })
  },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constantFrom("join" as const), seat: fc.integer({ min: 1, max: 16 }) })
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constantFrom("leave" as const, "away" as const, "back" as const),
      seat: fc.integer({ min: 1, max: 18 })
    })
  },
  { weight: 6, arbitrary: fc.record({ kind: fc.constant("ticks" as const), count: fc.integer({ min: 1, max: 90 }) }) }
)
export type Happening = typeof happening extends fc.Arbitrary<infer A> ? A : never

/** Plays a script; `check` sees every state with the one before. */
export const play = (
  start: GatherState,
  script: ReadonlyArray<Happening>,
  check: (state: GatherState, before: GatherState, inputs: Inputs) => void
): GatherState => {
  let state = start
  let inputs: Array<SeatInput<GatherInput>> = []
  const go = (next: GatherState, applied: Inputs) => {
    check(next, state, applied)
    state = next
  }
  for (const event of [...script, { kind: "ticks" as const, count: 1 }]) {
    if (event.kind === "input") inputs.push({ seat: seatOf(event.seat), input: event.direction })
    else if (event.kind === "join") go(gatherPlay.join(state, seatOf(event.seat), profile), [])
    else if (event.kind === "ticks") {
      const sorted = inputs.sort((a, b) => a.seat - b.seat)
      inputs = []
      for (let tick = 0; tick < event.count; tick++) {
        go(gatherPlay.step(state, tick === 0 ? sorted : []), tick === 0 ? sorted : [])
      }
    } else go(gatherPlay[event.kind](state, seatOf(event.seat)), [])
  }
  return state
}

export const scripts = fc.array(happening, { maxLength: 60 })
