/**
 * A game for the simulator. Players walk along a line and strike chimes, which announces events from `join`, `step` and
 * a move, to everyone and, without `prediction`, to single seats.
 */
import { Schema } from "effect"
import { type AnyGame, game, Wire } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

/** Views round it, but the state of a game with `prediction` must arrive exactly. */
const Place = Schema.Number.annotations(Wire.fixed({ min: -10, max: 10, step: 0.25 }))
const Walker = Schema.Struct({ x: Place, way: Schema.Int, strikes: Schema.Int })
const State = Schema.Struct({ walkers: Schema.Record({ key: Schema.String, value: Walker }) })
const Event = Schema.Struct({ type: Schema.Literal("welcome", "turn", "strike", "echo"), seat: Schema.Int })

export const chimes = (changes: Definition = {}): AnyGame => {
  const only = (to: number) => changes.prediction ? undefined : { to }
  return game({
    name: "chimes",
    players: { max: 16 },
    State,
    Input: Schema.Literal(-1, 0, 1),
    Event,
    setup: () => ({ walkers: {} }),
    join: ({ walkers }, { announce, seat }) => {
      walkers[seat] = { x: 0, way: 0, strikes: 0 }
      announce({ type: "welcome", seat }, only(seat))
    },
    leave: ({ walkers }, { seat }) => void delete walkers[seat],
    step: ({ walkers }, inputs, { announce }) => {
      for (const [key, walker] of Object.entries(walkers)) {
        walker.way = inputs.findLast(({ seat }) => `${seat}` === key)?.input ?? walker.way
        walker.x = Math.max(-10, Math.min(10, walker.x + walker.way / 3))
      }
      for (const { seat } of inputs) announce({ type: "turn", seat })
    },
    moves: {
      strike: ({ walkers }, { announce, refuse, seat }) => {
        const walker = walkers[seat]!
        if (Math.abs(walker.x) === 10) return refuse("There is no chime at the wall.")
        walker.strikes++
        announce({ type: "strike", seat })
        announce({ type: "echo", seat }, only(seat))
        announce({ type: "turn", seat })
      }
    },
    bot: ({ random }) => {
      const input = random() < 0.2 && { input: Math.floor(random() * 3) - 1 as -1 | 0 | 1 }
      return random() < 0.1 ? { ...input, move: "strike" } : input || null
    },
    ...changes as {}
  })
}

export default chimes({ prediction: true })
