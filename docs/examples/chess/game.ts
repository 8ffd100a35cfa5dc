import { Chess } from "chess.js"
import { game, move, Schema } from "hostless/games"

const day = 24 * 60 * 60 * 1000

export default game({
  name: "chess",
  tickRate: 1,
  players: { min: 2, max: 2 },
  lifetime: { roomMs: 90 * day },
  Options: Schema.Struct({ daysPerMove: Schema.Literal(1, 3, 7) }),
  defaults: { daysPerMove: 3 },
  State: Schema.Struct({
    /** The seat to move, or null after the end. */
    turn: Schema.NullOr(Schema.Int),
    moves: Schema.Array(Schema.String),
    fen: Schema.String,
    /** Bought days, by seat. One is spent whenever its player runs out of time. */
    extraDays: Schema.Record({ key: Schema.String, value: Schema.Int })
  }),
  Command: Schema.Struct({ account: Schema.String, extraDays: Schema.Int.pipe(Schema.between(1, 30)) }),
  Summary: Schema.Struct({ yourTurn: Schema.Boolean }),
  setup: (ctx) => {
    ctx.after(ctx.options.daysPerMove * day, "clock")
    return { turn: ctx.players[0]!.seat, moves: [], fen: new Chess().fen(), extraDays: {} }
  },
  leave: (state) => {
    state.turn = null
  },
  moves: {
    play: move(Schema.String, (state, played, ctx) => {
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      // A draw by repetition depends on all earlier moves.
      const chess = new Chess()
      for (const earlier of state.moves) chess.move(earlier)
      if (!chess.moves().includes(played)) return ctx.refuse("That move is not legal.")
      state.moves.push(played)
      state.fen = chess.move(played).after
      state.turn = chess.isGameOver() ? null : ctx.next(ctx.seat)
      if (state.turn === null) ctx.end({ winner: chess.isCheckmate() ? ctx.seat : null })
      else ctx.after(ctx.options.daysPerMove * day, "clock")
    })
  },
  timers: {
    clock: (state, ctx) => {
      // The end of the match cancels the timer, so it is somebody's turn.
      const seat = state.turn!
      if (state.extraDays[seat]) {
        state.extraDays[seat]--
        return ctx.after(day, "clock")
      }
      state.turn = null
      ctx.end({ winner: ctx.next(seat) })
    }
  },
  onCommand: (state, { account, extraDays }, ctx) => {
    const player = ctx.players.find(({ seat }) => ctx.account(seat)?.id === account)
    if (!player || ctx.stage !== "playing") return ctx.refuse("You are not playing here.")
    state.extraDays[player.seat] = (state.extraDays[player.seat] ?? 0) + extraDays
  },
  summary: (state, seat) => ({ yourTurn: seat === state.turn })
})
