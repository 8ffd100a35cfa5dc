/**
 * Scribble Night. Players take turns to draw a secret word on their phones, and the others race to guess it.
 *
 * hostless runs the lobby and the countdown, and passes the lobby's actions to `onLobbyAction`. It calls `initial` and
 * `join` when a match starts, `onAction` for each stroke and guess and `step` on every tick, until `outcome` reports that
 * the match is over. The drawing and the timer are part of the state, so they survive the host.
 */
import { Record, Schema, Struct } from "effect"
import { define, refuse, removePlayer, setOptions } from "hostless/games"
import { bot } from "./bot.ts"
import { AccountData, Action, PrivateView, Rounds, Shared, State, View } from "./schemas.ts"
import { avatarsOf, rules, tickRate } from "./settings.ts"
import { change, choose, clueOf, draw, endTurn, guess, seatsOf } from "./turns.ts"

const remove = (state: State, seats: ReadonlyArray<number>, by: number, seat: number) => {
  if (by !== seats[0]) return refuse("Only the first player can remove someone.")
  return seat !== by && seats.includes(seat) ? removePlayer(state, seat) : refuse("You cannot remove that player.")
}

export default define({
  name: "my-party",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  tickRate,
  ordering: "tick",
  seats: rules.players,
  match: {
    Options: Schema.Struct({ rounds: Rounds }),
    defaults: { rounds: 2 },
    players: () => rules.players,
    // Phones fall asleep. The bot holds the seat meanwhile, so its player keeps the score.
    absence: () => "bot",
    pauseWhenAway: false,
    lateJoin: true
  },
  State,
  AccountData,
  // Players could work out the words from `seed`, so they come from the secret generator.
  initial: (_seed, { rounds }, random, lobby) => ({
    picks: lobby?.picks ?? {},
    used: lobby?.used ?? [],
    drawers: lobby?.drawers ?? [],
    players: {},
    rounds,
    round: 1,
    phase: "starting",
    drawer: null,
    strokes: [],
    guesses: [],
    timer: 0,
    absence: 0,
    choices: [],
    word: "",
    hints: [],
    random
  }),
  join: (state, seat, { name }, account) => {
    const avatar = avatarsOf(state.picks, [...seatsOf(state), seat])[seat]
    const player = { name, avatar, score: 0, gained: 0, drewIn: 0, isAway: false, wins: account?.data.wins ?? 0 }
    return { ...state, picks: { ...state.picks, [seat]: avatar }, players: { ...state.players, [seat]: player } }
  },
  leave: (state, seat) => {
    const next = { ...state, players: Record.remove(state.players, `${seat}`) }
    if (seatsOf(next).length < rules.players.min) return { ...next, phase: "over" }
    return seat === state.drawer && state.phase !== "reveal" ? endTurn(next) : next
  },
  away: (state, seat) => change(state, seat, { isAway: true }),
  back: (state, seat) => change(state, seat, { isAway: false }),

  // Strokes and guesses are actions, which are applied exactly once and in order. The game has no held inputs.
  Input: Schema.Null,
  Action,
  onLobbyAction: (state, action, seat, { seats }) => {
    if (action._tag === "remove") return remove(state, seats, seat, action.seat)
    if (action._tag === "rounds") {
      if (seat !== seats[0]) return refuse("Only the first player can set the rounds.")
      return setOptions(state, { rounds: action.rounds })
    }
    if (action._tag !== "avatar") return refuse("The game has not started yet.")
    const picks = avatarsOf(state.picks, seats)
    const isTaken = seats.some((other) => other !== seat && picks[other] === action.avatar)
    return isTaken ? refuse("Someone else has that one.") : { ...state, picks: { ...picks, [seat]: action.avatar } }
  },
  onAction: (state, action, seat) => {
    if (action._tag === "guess") return guess(state, seat, action.text)
    if (action._tag === "remove") return remove(state, seatsOf(state), seat, action.seat)
    if (action._tag === "avatar" || action._tag === "rounds") return refuse("The game has already started.")
    if (seat !== state.drawer) return refuse("It is not your turn to draw.")
    if (action._tag === "choose") {
      return state.phase === "choosing" ? choose(state, action.index) : refuse("You already have a word.")
    }
    if (state.phase !== "drawing") return refuse("You cannot draw right now.")
    if (action._tag === "draw") return draw(state, action)
    return { ...state, strokes: action._tag === "undo" ? state.strokes.slice(0, -1) : [] }
  },
  /** Runs the timer. A drawer who does not choose in time gets the first word. */
  step: (state) => {
    const isDrawerAway = state.drawer !== null && state.phase !== "reveal" && state.players[state.drawer]?.isAway
    if (isDrawerAway && state.absence >= rules.absenceSeconds * tickRate) return endTurn(state)
    if (state.timer > 1) return { ...state, timer: state.timer - 1, absence: isDrawerAway ? state.absence + 1 : 0 }
    return state.phase === "choosing" && !isDrawerAway ? choose(state, 0) : endTurn(state)
  },

  View,
  view: (state) => ({
    ...Struct.pick(state, ...Struct.keys(Shared.fields)),
    seconds: Math.ceil(state.timer / tickRate),
    clue: clueOf(state)
  }),
  PrivateView,
  privateView: ({ choices, drawer, word }, seat) => seat === drawer ? { choices, word } : { choices: [], word: "" },
  outcome: (state) => {
    const standings = seatsOf(state).map((seat) => ({ seat, score: state.players[seat].score, gamesWon: 0 }))
    const [best, second] = [...standings].sort((a, b) => b.score - a.score)
    const over = state.phase === "over"
    // A tie has no winner, and neither has a game that everyone else has left.
    return { standings, over, winner: over && second !== undefined && best.score > second.score ? best.seat : null }
  },
  bot
})
