/** A game with a secret die for each player, and three timers: one that is shown, one for each seat, and one with an argument. */
import { z } from "zod"
import { game, move, moveForEveryone, timer } from "../../../src/entries/games.ts"

export const turnMs = 5_000
export const peekMs = 1_500
export const payMs = 700

const bySeat = z.record(z.string(), z.int())

export const Dice = game({
  name: "dice",
  players: { min: 2, max: 4 },
  Options: z.object({ goal: z.int().min(1) }),
  defaults: { goal: 1_000 },
  PlayerOptions: z.object({ charm: z.string() }),
  playerDefaults: { charm: "none" },
  State: z.object({ turn: z.int(), hidden: bySeat, points: bySeat, peeking: z.array(z.int()), missed: z.int() }),
  Event: z.object({ paid: z.int() }),
  setup: (ctx) => {
    ctx.after(turnMs, "turn")
    return { turn: ctx.players[0]!.seat, hidden: {}, points: {}, peeking: [], missed: 0 }
  },
  join: (state, ctx) => {
    state.hidden[ctx.seat] = ctx.random.die()
    state.points[ctx.seat] = 0
  },
  leave: (state, ctx) => {
    if (state.turn === ctx.seat && ctx.players.length > 0) state.turn = ctx.next(ctx.seat)
  },
  moves: {
    roll: move(z.int().min(1).max(3), (state, count, ctx) => {
      let sum = 0
      for (let n = 0; n < count; n++) sum += state.hidden[ctx.seat] = ctx.random.die()
      ctx.after(payMs, "pay", { key: ctx.seat, arg: { sum, note: "for the timer alone" } })
      if (ctx.seat !== state.turn) return ctx.refuse("It is not your turn.")
      state.turn = ctx.next(ctx.seat)
      ctx.after(turnMs, "turn")
    }),
    peek: (state, ctx) => {
      if (!state.peeking.includes(ctx.seat)) state.peeking.push(ctx.seat)
      ctx.after(peekMs, "cover", { key: ctx.seat })
    }
  },
  timers: {
    turn: (state, ctx) => {
      state.missed++
      state.turn = ctx.next(state.turn)
      ctx.after(turnMs, "turn")
    },
    cover: (state, ctx) => state.peeking.splice(state.peeking.indexOf(ctx.key), 1),
    pay: timer(z.object({ sum: z.int(), note: z.string() }), (state, { sum }, ctx) => {
      state.points[ctx.key]! += sum
      ctx.announce({ paid: sum }, { to: ctx.key })
      if (state.points[ctx.key]! >= ctx.options.goal) ctx.end()
    })
  },
  shownTimers: ["turn"],
  lobby: {
    State: z.object({ chat: z.array(z.string()) }),
    setup: () => ({ chat: [] }),
    moves: {
      say: moveForEveryone(z.string().max(40), (lobby, text, ctx) => {
        lobby.chat = [...lobby.chat.slice(-9), `${ctx.name}: ${text}`]
      }),
      goal: move(z.int(), (_lobby, goal, ctx) => ctx.setOptions({ goal })),
      start: (_lobby, ctx) => ctx.start()
    }
  },
  scores: ({ points }) => points,
  view: ({ missed, peeking, points, turn }) => ({ missed, peeking, points, turn }),
  privateView: ({ hidden, peeking }, seat) => ({ die: peeking.includes(seat) ? hidden[seat]! : null }),
  bot: ({ random, seat, view }) => view.turn === seat && random() < 0.2 ? { move: "roll", arg: 2 } : null
})
