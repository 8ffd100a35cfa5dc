/** A rated duel in turns, with saved data and replays. Its state has OBJECTS pieces, and a move changes one of them. */
import { game, move, Schema } from "hostless/games"

const Piece = Schema.Struct({ id: Schema.Int, kind: Schema.String, x: Schema.Int, y: Schema.Int })
const pieceOf = (_, id) => ({ id, kind: "archer", x: id * id % 997, y: id * 31 % 997 })
const shift = (state, piece) => void state.pieces[piece].x++

export default game({
  name: "features",
  players: { min: 2, max: 2 },
  queue: { rated: true },
  turns: true,
  replays: { keepMs: 3_600_000 },
  State: Schema.Struct({ pieces: Schema.Array(Piece) }),
  setup: () => ({ pieces: Array.from({ length: Number(process.env.OBJECTS) }, pieceOf) }),
  moves: {
    go: move(Schema.NonNegativeInt, (state, piece, ctx) => {
      shift(state, piece)
      ctx.endTurn()
    }),
    win: (_, ctx) => ctx.end({ winner: ctx.seat })
  },
  Command: Schema.NonNegativeInt,
  onCommand: shift,
  Saved: Schema.Struct({ wins: Schema.Int }),
  savedDefaults: { wins: 0 },
  settle: (saved, result, seat) => {
    if (result.winners.includes(seat)) saved.wins++
  },
  leaderboards: { wins: (saved) => saved.wins }
})
