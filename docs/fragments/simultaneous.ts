import { game, move, Schema } from "hostless/games"

export default game({
  players: { min: 3, max: 8 },
  turns: { ms: 15_000 },
  State: Schema.Struct({ picks: Schema.Record({ key: Schema.String, value: Schema.Int }) }),
  setup: (ctx) => {
    ctx.turn(ctx.players.map(({ seat }) => seat), { shown: true })
    return { picks: {} }
  },
  moves: {
    pick: move(Schema.Int.pipe(Schema.between(1, 9)), (state, number, ctx) => {
      state.picks[ctx.seat] = number
      ctx.endTurn()
    })
  },
  onTurnEnd: ({ picks }, ctx) => {
    const all = Object.values(picks)
    const lowest = Math.min(...all.filter((pick) => all.indexOf(pick) === all.lastIndexOf(pick)))
    ctx.end({ winner: ctx.players.find(({ seat }) => picks[seat] === lowest)?.seat ?? null })
  },
  view: () => ({}),
  privateView: ({ picks }, seat) => ({ pick: picks[seat] ?? null })
})
