import { Schema } from "effect"
import { define, emit, refuse, setDeadline } from "hostless/games"

const day = 24 * 60 * 60 * 1000

const State = Schema.Struct({
  players: Schema.Array(Schema.Struct({ seat: Schema.Int, account: Schema.String })),
  turn: Schema.Int,
  words: Schema.Array(Schema.String)
})
type State = typeof State.Type

const current = ({ players, turn }: State) => players[turn % players.length]

/** Gives the next player a day, and has the server file notify them. */
const nextTurn = (before: State) => {
  const state = { ...before, turn: before.turn + 1 }
  const player = current(state)
  return player === undefined ? state : emit(setDeadline(state, day), { yourTurn: player.account })
}

export default define({
  name: "words",
  version: 1,
  tickRate: 1,
  ordering: "tick",
  seats: { min: 1, max: 4 },
  lifetime: { roomMs: 90 * day, seatMs: 14 * day },
  State,
  Input: Schema.Null,
  Action: Schema.String,
  Effect: Schema.Struct({ yourTurn: Schema.String }),
  initial: () => ({ players: [], turn: 0, words: [] }),
  join: (state, seat, _profile, account) => ({
    ...state,
    players: [...state.players, { seat, account: account?.id ?? "" }]
  }),
  leave: (state, seat) => ({ ...state, players: state.players.filter((player) => player.seat !== seat) }),
  onAction: (state, word, seat) =>
    current(state)?.seat === seat
      ? nextTurn({ ...state, words: [...state.words, word] })
      : refuse("It is not your turn."),
  onDeadline: nextTurn,
  view: (state) => ({ words: state.words, turn: current(state)?.seat ?? null }),
  outcome: () => ({ standings: [], winner: null, over: false })
})
