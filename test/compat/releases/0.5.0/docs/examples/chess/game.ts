import { Chess } from "chess.js"
import { Schema } from "effect"
import { define, refuse, setDeadline } from "hostless/games"

const day = 24 * 60 * 60 * 1000

const State = Schema.Struct({
  /** White, then Black. */
  seats: Schema.Array(Schema.Int),
  moves: Schema.Array(Schema.String),
  fen: Schema.String,
  daysPerMove: Schema.Int,
  /** Bought days, by seat. One is spent whenever its player runs out of time. */
  extraDays: Schema.Record({ key: Schema.String, value: Schema.Int }),
  over: Schema.Boolean,
  winner: Schema.NullOr(Schema.Int)
})
type State = typeof State.Type

const toMove = ({ moves, seats }: State) => seats[moves.length % 2] ?? 0
const startClock = (state: State) => setDeadline(state, state.daysPerMove * day)

const addDays = (state: State, seat: number, days: number): State => (
  { ...state, extraDays: { ...state.extraDays, [seat]: (state.extraDays[seat] ?? 0) + days } }
)

const forfeit = (state: State, seat: number): State =>
  state.over ? state : { ...state, over: true, winner: state.seats.find((other) => other !== seat) ?? null }

export default define({
  name: "chess",
  version: 1,
  tickRate: 1,
  ordering: "tick",
  seats: { min: 2, max: 2 },
  lifetime: { roomMs: 90 * day },
  match: {
    Options: Schema.Struct({ daysPerMove: Schema.Literal(1, 3, 7) }),
    defaults: { daysPerMove: 3 },
    players: () => ({ min: 2, max: 2 }),
    absence: () => "forfeit",
    pauseWhenAway: false
  },
  State,
  Input: Schema.Null,
  Action: Schema.String,
  Command: Schema.Struct({ account: Schema.String, extraDays: Schema.Int.pipe(Schema.between(1, 30)) }),
  Summary: Schema.Struct({ yourTurn: Schema.Boolean }),
  initial: (_seed, options) => ({
    seats: [],
    moves: [],
    fen: new Chess().fen(),
    daysPerMove: options?.daysPerMove ?? 3,
    extraDays: {},
    over: false,
    winner: null
  }),
  join: (state, seat) => startClock({ ...state, seats: [...state.seats, seat] }),
  leave: forfeit,
  onAction: (state, move, seat) => {
    if (state.over || seat !== toMove(state)) return refuse("It is not your turn.")
    // A draw by repetition depends on all earlier moves.
    const chess = new Chess()
    for (const earlier of state.moves) chess.move(earlier)
    if (!chess.moves().includes(move)) return refuse("That move is not legal.")
    const next = { ...state, moves: [...state.moves, move], fen: chess.move(move).after }
    return chess.isGameOver() ? { ...next, over: true, winner: chess.isCheckmate() ? seat : null } : startClock(next)
  },
  onDeadline: (state) => {
    const seat = toMove(state)
    return state.extraDays[seat] ? setDeadline(addDays(state, seat, -1), day) : forfeit(state, seat)
  },
  onCommand: (state, { account, extraDays }, { players, stage }) => {
    const player = players.find(({ id }) => id === account)
    return player && stage === "playing" ? addDays(state, player.seat, extraDays) : refuse("You are not playing here.")
  },
  summary: (state, seat) => ({ yourTurn: !state.over && seat === toMove(state) }),
  view: ({ extraDays, fen, moves }) => ({ extraDays, fen, moves }),
  outcome: ({ over, winner }) => ({ standings: [], winner, over })
})
