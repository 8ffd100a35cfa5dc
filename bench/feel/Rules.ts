/**
 * The arena's rules with either kind of prediction, and with an event for each gem that a player picks up. They use
 * `define`, because a game from `game()` cannot change its kind of prediction afterwards.
 */
import { Schema } from "effect"
import { announce, stateOf } from "../../src/core/room/Commands.ts"
import type { AnyGame, SeatInput } from "../../src/games/Game.ts"
import type { SeatId } from "../../src/protocol/Ids.ts"
import arena from "./arena/game.ts"
import { advance } from "./arena/physics.ts"
import type { Input, State, View } from "./arena/schemas.ts"

export const methods = ["views", "rules"] as const
export type Method = typeof methods[number]

/** Wraps each call of `step` or `predict`, which computes `tick` with these inputs. */
export type Watch = <A>(tick: number, inputs: ReadonlyArray<Input>, compute: () => A) => A

const { ahead: _ahead, predict: _predict, ...base } = arena as AnyGame

const step = (before: State, inputs: ReadonlyArray<SeatInput<Input>>): unknown => {
  const state = stateOf(base.step(before, inputs)) as State
  let result: unknown = state
  for (const seat in state.ships) {
    if (state.ships[seat].gems > before.ships[seat].gems) result = announce(result, "gem", { to: +seat as SeatId })
  }
  return result
}

const predict = (view: View, seat: SeatId, inputs: ReadonlyArray<Input>): View =>
  inputs.length === 0 || !(seat in view.ships)
    ? advance(view)
    : advance({ ...view, ships: { ...view.ships, [seat]: { ...view.ships[seat], ...inputs.at(-1) } } })

export const gameOf = (method: Method, watch: Watch = (_tick, _inputs, compute) => compute()): AnyGame => ({
  ...base,
  Event: Schema.Literal("gem"),
  prediction: method === "rules",
  step: (state: State, inputs) => watch(state.tick + 1, inputs.map(({ input }) => input), () => step(state, inputs)),
  ...(method === "views" && {
    ahead: advance,
    predict: (view: View, seat, inputs) => watch(view.tick + 1, inputs, () => predict(view, seat, inputs))
  })
})

/** The options with which the template's page connects. */
export const motion = {
  track: ({ ships, tick }: View) => ({
    ...Object.fromEntries(Object.entries(ships).map(([seat, { x, y }]) => [seat, [x, y]])),
    tick: [tick]
  }),
  predicts: "everything",
  snapBeyond: 150
} as const
