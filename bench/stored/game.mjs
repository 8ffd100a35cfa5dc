/** A turn-based game in which a move changes one of PIECES pieces, of about 45 bytes each. */
import { game, move, Schema } from "hostless/games"

const Cell = Schema.Int.pipe(Schema.between(0, 999))
const Piece = Schema.Struct({
  id: Schema.Int,
  kind: Schema.String,
  x: Cell,
  y: Cell,
  hp: Schema.Int,
  owner: Schema.Int
})
const pieceOf = (_, id) => ({ id, kind: "archer", x: id * id % 997, y: id * 31 % 997, hp: id % 100, owner: 1 })

export default game({
  name: "pieces",
  State: Schema.Struct({ moves: Schema.Int, pieces: Schema.Array(Piece) }),
  setup: () => ({ moves: 0, pieces: Array.from({ length: Number(process.env.PIECES) }, pieceOf) }),
  moves: {
    go: move(Schema.Struct({ piece: Schema.NonNegativeInt, x: Cell }), (state, { piece, x }) => {
      state.pieces[piece].x = x
      state.moves++
    })
  }
})
