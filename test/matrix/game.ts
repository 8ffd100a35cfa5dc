/** One small game, to which any of the features can be added. */
import { Schema } from "effect"
import { announce, type AnyGame, define, emit, refuse, SecretRandom, setDeadline } from "../../src/entries/games.ts"

export type Feature =
  | "matches"
  | "private views"
  | "effects"
  | "prediction"
  | "events"
  | "sleeping"
  | "committed"

const Player = Schema.Struct({ account: Schema.String, x: Schema.Int, speed: Schema.Int, coins: Schema.Int })
const View = Schema.Struct({
  players: Schema.Record({ key: Schema.String, value: Player }),
  notes: Schema.Array(Schema.Int),
  deadlines: Schema.Int,
  migrations: Schema.Int,
  winner: Schema.NullOr(Schema.Int)
})
export type View = typeof View.Type
type State = View & { readonly deck: ReadonlyArray<number> }

const Action = Schema.Union(
  Schema.Struct({ note: Schema.Int, to: Schema.optional(Schema.Int) }),
  Schema.Struct({ buy: Schema.Int }),
  Schema.Struct({ afterMs: Schema.Int }),
  Schema.Literal("win")
)

const withPlayer = (state: State, seat: number, change: Partial<typeof Player.Type>): State => ({
  ...state,
  players: { ...state.players, [seat]: { ...state.players[seat]!, ...change } }
})

const cards = Array.from({ length: 52 }, (_, card) => card)

export const gameWith = (features: ReadonlyArray<Feature>, version = 1): AnyGame => {
  const has = (feature: Feature) => features.includes(feature)
  const tell = (state: State, event: string, to?: number) =>
    !has("events") ? state : to === undefined ? announce(state, event) : announce(state, event, { to })
  const rules: AnyGame = {
    name: "crossing",
    version,
    ...version > 1 && { migrations: { 1: (old: State) => ({ ...old, migrations: old.migrations + 1 }) } },
    tickRate: 10,
    ordering: has("committed") ? "committed" : "tick",
    seats: { min: 1, max: 4 },
    State: Schema.Struct({ ...View.fields, deck: Schema.Array(Schema.Int) }),
    Input: Schema.Int,
    Action,
    View,
    initial: (_seed, _options, secret): State => ({
      players: {},
      notes: [],
      deadlines: 0,
      migrations: 0,
      winner: null,
      deck: has("private views") ? SecretRandom.shuffle(secret!, cards)[0] : []
    }),
    join: (state, seat, _profile, account) =>
      withPlayer(state, seat, { account: account?.id ?? "", x: 0, speed: 0, coins: 0 }),
    leave: (state) => state,
    step: (before: State, inputs) => {
      const state = inputs.reduce((now, { input, seat }) => withPlayer(now, seat, { speed: input }), before)
      return Object.entries(state.players).reduce(
        (now, [seat, { speed, x }]) => speed === 0 ? now : withPlayer(now, Number(seat), { x: x + speed }),
        state
      )
    },
    onAction: (state: State, action: typeof Action.Type, seat) => {
      if (action === "win") return tell({ ...state, winner: seat }, "won")
      if ("buy" in action) return emit(state, { seat, coins: action.buy })
      if ("afterMs" in action) return setDeadline(state, action.afterMs)
      return action.note < 0
        ? refuse("Too low.")
        : tell({ ...state, notes: [...state.notes, action.note] }, `note ${action.note}`, action.to)
    },
    view: ({ deck: _, ...view }: State): View => view,
    outcome: ({ winner }: State) => ({ standings: [], winner, over: winner !== null }),
    ...has("matches") && {
      match: {
        Options: Schema.Struct({}),
        defaults: {},
        players: () => ({ min: 2, max: 2 }),
        absence: () => "forfeit",
        pauseWhenAway: !has("sleeping")
      }
    },
    ...has("private views") &&
      { PrivateView: Schema.Array(Schema.Int), privateView: ({ deck }, seat) => deck.slice(5 * seat, 5 * seat + 5) },
    ...has("effects") && {
      Effect: Schema.Struct({ seat: Schema.Int, coins: Schema.Int }),
      Answer: Schema.Int,
      onAnswer: (state: State, { seat }, answer) =>
        answer.ok ? tell(withPlayer(state, seat, { coins: state.players[seat]!.coins + answer.value }), "paid") : state
    },
    ...has("prediction") && { prediction: true },
    ...has("events") && { Event: Schema.String },
    ...has("sleeping") && {
      lifetime: { roomMs: 30 * 24 * 3_600_000 },
      onDeadline: (state: State) => tell({ ...state, deadlines: state.deadlines + 1 }, "deadline")
    }
  }
  return define(rules as never)
}
