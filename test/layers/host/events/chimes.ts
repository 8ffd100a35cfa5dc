/**
 * A game for the simulator. Players walk along a line and strike chimes, which announces events from `join`, `step` and
 * `onAction`, to everyone and to single seats. It has no secrets, so it can have `prediction`.
 */
import { Record, Schema } from "effect"
import { announce, type AnyGame, define, refuse, Wire, type WithCommands } from "../../../../src/entries/games.ts"

/** Views round it, but the state of a game with `prediction` must arrive exactly. */
const Place = Schema.Number.annotations(Wire.fixed({ min: -10, max: 10, step: 0.25 }))
const Walker = Schema.Struct({ x: Place, way: Schema.Int, strikes: Schema.Int })
const State = Schema.Struct({ walkers: Schema.Record({ key: Schema.String, value: Walker }) })
type State = typeof State.Type
const Event = Schema.Struct({ type: Schema.Literal("welcome", "turn", "strike", "echo"), seat: Schema.Int })
type Event = typeof Event.Type

const announcing = (state: State, events: ReadonlyArray<Event>) =>
  events.reduce<State | WithCommands<State, never, Event>>(
    (now, event) => announce(now, event, event.type === "echo" ? { to: event.seat } : undefined),
    state
  )

export const chimes = (more: Partial<AnyGame> = {}): AnyGame => ({
  ...define({
    name: "chimes",
    version: 1,
    tickRate: 20,
    ordering: "tick",
    seats: { min: 1, max: 16 },
    State,
    View: State,
    Input: Schema.Literal(-1, 0, 1),
    Action: Schema.Literal("strike"),
    Event,
    initial: () => ({ walkers: {} }),
    join: ({ walkers }, seat) =>
      announce({ walkers: { ...walkers, [seat]: { x: 0, way: 0, strikes: 0 } } }, { type: "welcome", seat }, {
        to: seat
      }),
    leave: ({ walkers }, seat) => ({ walkers: Record.remove(walkers, `${seat}`) }),
    step: (state, inputs) => {
      const walkers = Record.map(state.walkers, (walker, key) => {
        const way = inputs.findLast(({ seat }) => `${seat}` === key)?.input ?? walker.way
        return { ...walker, way, x: Math.max(-10, Math.min(10, walker.x + way / 3)) }
      })
      return announcing({ walkers }, inputs.map(({ seat }) => ({ type: "turn", seat })))
    },
    onAction: ({ walkers }, _, seat) => {
      const walker = walkers[seat]!
      if (Math.abs(walker.x) === 10) return refuse("There is no chime at the wall.")
      const struck = { walkers: { ...walkers, [seat]: { ...walker, strikes: walker.strikes + 1 } } }
      return announcing(struck, [{ type: "strike", seat }, { type: "echo", seat }, { type: "turn", seat }])
    },
    view: (state) => state,
    outcome: () => ({ standings: [], winner: null, over: false }),
    bot: {
      start: null,
      think: (_view, _seat, memory, random) => ({
        input: random() < 0.2 ? Math.floor(random() * 3) - 1 as -1 | 0 | 1 : null,
        memory,
        action: random() < 0.1 ? "strike" : undefined
      })
    }
  }),
  ...more
})

export default chimes({ prediction: true })
