/**
 * Scribble Night. Players take turns to draw a secret word on their phones, and the others race to guess it.
 *
 * hostless runs the lobby and the countdown, and calls `setup` and `join` when a match starts. Moves and timers then
 * change the state in place, until one of them calls `ctx.end`. The drawing and the timers survive the host.
 */
import { game, move, outOfTurn, type PlayerContext, timer } from "hostless/games"
import { z } from "zod"
import { bot } from "./bot.ts"
import { Avatar, Choice, Guess, Lobby, Piece, PrivateView, Rounds, Saved, Seat, State, View } from "./schemas.ts"
import { avatarsOf, rules, tickRate } from "./settings.ts"
import { choose, drawMs, endPhase, guess, isDeserted, isGuessed } from "./turns.ts"

const checkPhase = (state: State, phase: State["phase"], ctx: PlayerContext) => {
  if (state.phase !== phase) ctx.refuse("You cannot do that right now.")
}

const checkFirst = (action: string, ctx: PlayerContext) => {
  if (ctx.seat !== ctx.players[0].seat) ctx.refuse(`Only the first player can ${action}.`)
}

export default game({
  name: "my-game",
  // Increase this when the state changes, and add `migrations` to continue stored matches, or `startsAfreshAt`.
  version: 1,
  tickRate,
  players: rules.players,
  lateJoin: true,
  // Choosing and drawing are turns of the drawer, and the word is revealed in a break.
  turns: true,
  Options: z.object({ rounds: Rounds }),
  defaults: { rounds: 2 },
  State,
  setup: () => ({
    players: {},
    round: 1,
    phase: "waiting",
    drawer: null,
    choices: [],
    word: "",
    clue: "",
    strokes: [],
    guesses: []
  }),
  join: (state, ctx) => {
    const { lobby, name, seat } = ctx
    lobby.avatars = { ...lobby.avatars, ...avatarsOf(lobby.avatars, ctx.players) }
    const { wins } = ctx.saved(seat)
    state.players[seat] = { name, avatar: lobby.avatars[seat], score: 0, gained: 0, drewIn: 0, isAway: false, wins }
    if (state.phase === "waiting") ctx.turn([], { ms: 0 })
  },
  leave: (state, ctx) => {
    delete state.players[ctx.seat]
    if (ctx.players.length < rules.players.min) ctx.end({ winner: null })
    else if (isGuessed(state)) endPhase(state, ctx)
  },
  // Phones fall asleep. The bot holds the seat meanwhile, so its player keeps the score.
  away: (state, ctx) => {
    state.players[ctx.seat].isAway = true
    if (isDeserted(state) && ctx.timeLeft("absence") === null) ctx.after(rules.absenceSeconds * 1000, "absence")
  },
  back: (state, ctx) => {
    state.players[ctx.seat].isAway = false
    if (!isDeserted(state)) ctx.cancel("absence")
    if (state.phase === "waiting") ctx.turn([], { ms: 0 })
  },

  moves: {
    choose: move(Choice, (state, index, ctx) => {
      checkPhase(state, "choosing", ctx)
      choose(state, index, ctx)
    }),
    draw: move(Piece, (state, { continues, ink, pen, points }, ctx) => {
      checkPhase(state, "drawing", ctx)
      const count = state.strokes.reduce((sum, stroke) => sum + stroke.points.length, points.length)
      if (count > rules.pointsPerDrawing) return ctx.refuse("You are out of ink. Undo something to get it back.")
      const last = state.strokes.at(-1)
      if (continues && last !== undefined) last.points.push(...points)
      else state.strokes.push({ ink, pen, points })
    }),
    undo: (state, ctx) => {
      checkPhase(state, "drawing", ctx)
      state.strokes.pop()
    },
    clear: (state, ctx) => {
      checkPhase(state, "drawing", ctx)
      state.strokes = []
    },
    guess: outOfTurn(move(Guess, guess))
  },
  /** Runs when the time is up or the drawer has left. A drawer who does not choose in time gets the first word. */
  onTurnEnd: (state, ctx) => {
    if (state.phase === "choosing" && state.players[state.drawer!]?.isAway === false) choose(state, 0, ctx)
    else endPhase(state, ctx)
  },
  timers: {
    /** Gives away one letter at half time, and a second one of a long word when a quarter of the time is left. */
    hint: timer(z.int(), (state, count, ctx) => {
      const at = ctx.random.pick([...state.clue.matchAll(/_/g)]).index
      state.clue = state.clue.slice(0, at) + state.word[at] + state.clue.slice(at + 1)
      if (count > 1) ctx.after(drawMs / 4, "hint", { arg: count - 1 })
    }),
    absence: endPhase
  },
  lobby: {
    State: Lobby,
    setup: () => ({ avatars: {}, used: [], drawers: [] }),
    moves: {
      avatar: move(Avatar, (lobby, avatar, ctx) => {
        lobby.avatars = avatarsOf(lobby.avatars, ctx.players)
        const isTaken = ctx.players.some(({ seat }) => seat !== ctx.seat && lobby.avatars[seat] === avatar)
        if (isTaken) return ctx.refuse("Someone else has that one.")
        lobby.avatars[ctx.seat] = avatar
      }),
      rounds: move(Rounds, (_lobby, rounds, ctx) => {
        checkFirst("set the rounds", ctx)
        ctx.setOptions({ rounds })
      }),
      /** Does not wait until everyone is ready. The others join the match as late players. */
      start: (_lobby, ctx) => {
        checkFirst("start the game", ctx)
        ctx.start()
      },
      remove: move(Seat, (_lobby, seat, ctx) => {
        checkFirst("remove someone", ctx)
        if (!ctx.players.slice(1).some((other) => other.seat === seat)) ctx.refuse("You cannot remove that player.")
        ctx.remove(seat)
      })
    }
  },

  View,
  view: ({ choices: _choices, word: _word, ...shared }) => shared,
  PrivateView,
  privateView: ({ choices, drawer, word }, seat) => seat === drawer ? { choices, word } : { choices: [], word: "" },
  scores: ({ players }) => Object.fromEntries(Object.entries(players).map(([seat, { score }]) => [seat, score])),
  bot,

  Saved,
  savedDefaults: { games: 0, wins: 0, points: 0 },
  /** Runs exactly once for each player of a match. */
  settle: (saved, { players, winners }, seat) => {
    saved.games++
    saved.points += players.find((player) => player.seat === seat)?.score ?? 0
    if (winners.includes(seat)) saved.wins++
  },
  mergeSaved: (saved, guest) => {
    saved.games += guest.games
    saved.wins += guest.wins
    saved.points += guest.points
  },
  leaderboards: { wins: ({ wins }) => wins || null }
})
