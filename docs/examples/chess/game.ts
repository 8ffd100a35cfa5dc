import { Chess } from "chess.js"
import { game, move, Schema } from "hostless/games"

const day = 24 * 60 * 60 * 1000

export default game({
  name: "chess",
  tickRate: 1,
  players: { min: 2, max: 2 },
  turns: true,
  lifetime: { roomMs: 90 * day },
  Options: Schema.Struct({ daysPerMove: Schema.Literal(1, 3, 7) }),
  defaults: { daysPerMove: 3 },
  State: Schema.Struct({
    moves: Schema.Array(Schema.String),
    fen: Schema.String,
    /** Bought days, by seat. One is spent whenever its player runs out of time. */
    extraDays: Schema.Record({ key: Schema.String, value: Schema.Int })
  }),
  Command: Schema.Struct({ account: Schema.String, extraDays: Schema.Int.pipe(Schema.between(1, 30)) }),
  setup: (ctx) => {
    ctx.turn(ctx.players[0]!.seat, { ms: ctx.options.daysPerMove * day })
    return { moves: [], fen: new Chess().fen(), extraDays: {} }
  },
  moves: {
    play: move(Schema.String, (state, played, ctx) => {
      // A draw by repetition depends on all earlier moves.
      const chess = new Chess()
      for (const earlier of state.moves) chess.move(earlier)
      if (!chess.moves().includes(played)) return ctx.refuse("That move is not legal.")
      state.moves.push(played)
      state.fen = chess.move(played).after
      if (chess.isGameOver()) ctx.end({ winner: chess.isCheckmate() ? ctx.seat : null })
      else ctx.turn(ctx.next(ctx.seat), { ms: ctx.options.daysPerMove * day })
    })
  },
  // Each move begins the next turn itself, so a turn ends only when its time is up.
  onTurnEnd: (state, ctx) => {
    const seat = ctx.currentTurn!.seats[0]!
    if (!state.extraDays[seat]) return ctx.end({ winner: ctx.next(seat) })
    state.extraDays[seat]--
    ctx.turn(seat, { ms: day })
  },
  onCommand: (state, { account, extraDays }, ctx) => {
    const player = ctx.players.find(({ seat }) => ctx.account(seat)?.id === account)
    if (!player || ctx.stage !== "playing") return ctx.refuse("You are not playing here.")
    state.extraDays[player.seat] = (state.extraDays[player.seat] ?? 0) + extraDays
  }
})
