import { game, move, Schema } from "hostless/games"

export default game({
  State: Schema.Struct({ pile: Schema.Array(Schema.String) }),
  setup: () => ({ pile: [] }),
  moves: {
    play: move(Schema.String, (state, card) => {
      state.pile.push(card)
    })
  },
  predictMoves: {
    play: ({ view }, card) => {
      view.pile.push(card)
    }
  }
})
