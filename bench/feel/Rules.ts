/** The arena's rules with either kind of prediction, and with an event for each gem that a player picks up. */
import { Schema } from "effect"
import type { Input, View } from "../../program/templates/arena/schemas.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as Template from "../arena/Template.ts"

export const methods = ["views", "rules"] as const
export type Method = typeof methods[number]

/** Wraps each call of `step` or `predict`, which computes `tick` with these inputs. */
export type Watch = <A>(tick: number, inputs: ReadonlyArray<Input>, compute: () => A) => A

export const gameOf = (
  { ahead, predict, ...arena }: Template.Definition,
  method: Method,
  watch: Watch = (_tick, _inputs, compute) => compute()
): AnyGame => {
  const step: Template.Definition["step"] = (before, inputs, ctx) => {
    const state = watch(before.tick + 1, inputs.map(({ input }) => input), () => arena.step(before, inputs, ctx))
    for (const seat in state.ships) {
      if (state.ships[seat].gems > before.ships[seat].gems) ctx.announce(Number(seat))
    }
    return state
  }
  const onViews: Pick<Template.Definition, "ahead" | "predict"> = {
    ahead,
    predict: (view, seat, inputs) => watch(view.tick + 1, inputs, () => predict(view, seat, inputs))
  }
  const variant = {
    ...arena,
    Event: Schema.Int,
    step,
    ...method === "rules" ? { prediction: true } : onViews
  }
  return Template.gameOf(variant)
}

/** The options with which the template's page connects. */
export const motion = {
  track: ({ ships, tick }: View) => ({
    ...Object.fromEntries(Object.entries(ships).map(([seat, { x, y }]) => [seat, [x, y]])),
    tick: [tick]
  }),
  predicts: "everything",
  snapBeyond: 150
} as const
