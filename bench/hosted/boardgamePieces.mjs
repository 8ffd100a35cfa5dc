/** The game of `../stored/game.mjs` for boardgame.io, without undo. `deltaState` would take seconds to compare 450 pieces. */
const pieceOf = (_, id) => ({ id, kind: "archer", x: id * id % 997, y: id * 31 % 997, hp: id % 100, owner: 1 })

export const pieces = {
  name: "pieces",
  disableUndo: true,
  setup: () => ({ moves: 0, pieces: Array.from({ length: Number(process.env.PIECES) }, pieceOf) }),
  moves: {
    go: {
      client: false,
      move: ({ G }, { piece, x }) => {
        G.pieces[piece].x = x
        G.moves++
      }
    }
  }
}
