/**
 * Sly Eights. Match the top card's suit or rank, and be the first to empty your hand. Eights are wild and are played
 * face down, so any card can pose as one, until the next player calls the bluff.
 *
 * hostless runs the lobby and the countdown. It calls `initial` and `join` when a match starts, `onAction` for each
 * move and `step` on every tick, until `outcome` reports that the match is over.
 */
import { Record, Schema, Struct } from "effect"
import { define, refuse, SecretRandom } from "hostless/games"
import { bot } from "./bot.ts"
import { allCards, follows, isEight, rankOf, rules } from "./cards.ts"
import { Action, PrivateView, State, Table, View } from "./schemas.ts"

const tickRate = 10

const seatsOf = (state: Pick<State, "players">) => Object.keys(state.players).map(Number)
const after = (state: State, seat: number) => seatsOf(state).find((other) => other > seat) ?? seatsOf(state)[0] ?? null
const append = (lines: State["chat"], name: string, text: string) =>
  [...lines, { id: (lines.at(-1)?.id ?? 0) + 1, name, text }].slice(-30)
const report = (state: State, seat: number, text: string): State => ({
  ...state,
  moves: append(state.moves, state.players[seat].name, text)
})
const chat = (state: State, name: string, text: string): State => ({ ...state, chat: append(state.chat, name, text) })
const giveTurn = (state: State, turn: number | null): State => ({ ...state, turn, timer: rules.turnSeconds * tickRate })
const endTurn = (state: State, seat: number) => giveTurn(state, after(state, seat))

/** Takes cards from the deck. An empty deck is refilled from the pile. */
const draw = (state: State, seat: number, count: number): State => {
  let { deck, pile, random } = state
  if (deck.length < count) {
    const [shuffled, next] = SecretRandom.shuffle(random, pile.slice(0, -1))
    deck = [...deck, ...shuffled]
    pile = pile.slice(-1)
    random = next
  }
  const hands = { ...state.hands, [seat]: [...state.hands[seat], ...deck.slice(0, count)] }
  return { ...state, deck: deck.slice(count), pile, random, hands }
}

/** Starts a hand. The player with the fewest points goes first. */
const deal = (state: Pick<State, "players" | "pointsToWin" | "moves" | "chat" | "random">): State => {
  const [[top, ...deck], random] = SecretRandom.shuffle(state.random, allCards)
  const seats = seatsOf(state).sort((a, b) => state.players[a].points - state.players[b].points)
  const hands = Object.fromEntries(seats.map((seat) => [seat, deck.splice(0, rules.handSize)]))
  const dealt = { random, deck, hands, pile: [top], top, faceDown: false, suspect: null }
  return { ...state, ...dealt, turn: seats[0] ?? null, timer: rules.turnSeconds * tickRate }
}

/** The winner of a hand scores a point for each card in the largest hand that is left. */
const winHand = (state: State, seat: number) => {
  const points = Math.max(...Object.values(state.hands).map((hand) => hand.length))
  const player = { ...state.players[seat], points: state.players[seat].points + points }
  const next = { ...state, players: { ...state.players, [seat]: player }, faceDown: false, suspect: null }
  return report({ ...next, turn: null, timer: rules.pauseSeconds * tickRate }, seat, `wins the hand: +${points}`)
}

const discard = (state: State, seat: number, card: string): State => ({
  ...state,
  hands: { ...state.hands, [seat]: state.hands[seat].filter((other) => other !== card) },
  pile: [...state.pile, card],
  top: card,
  faceDown: false,
  suspect: null
})

const moves = {
  play: (state: State, seat: number, card: string) => {
    if (!follows(card, state.top)) return refuse(`${card} cannot be played face up on ${state.top}.`)
    const next = report(discard(state, seat, card), seat, `plays ${card}`)
    const victim = after(state, seat)
    if (next.hands[seat].length === 0) return winHand(next, seat)
    if (rankOf(card) === "2") return endTurn(report(draw(next, victim, 2), victim, "draws 2"), victim)
    if (rankOf(card) === "Q") return endTurn(report(next, victim, "is skipped"), victim)
    return endTurn(next, seat)
  },
  claim: (state: State, seat: number, card: string, suit: string) => {
    const next = discard(state, seat, card)
    if (next.hands[seat].length === 0) {
      return isEight(card)
        ? winHand(next, seat)
        : refuse("You cannot go out on a bluff.")
    }
    const claimed = { ...next, top: `8${suit}`, faceDown: true, suspect: seat }
    return endTurn(report(claimed, seat, `claims an eight and asks for ${suit}`), seat)
  },
  /** Turns the claimed card face up, after which it counts as itself. */
  call: (state: State, seat: number) => {
    const { pile, suspect } = state
    if (suspect === null) return refuse("There is no claim to call.")
    const card = pile[pile.length - 1]
    const shown = { ...state, top: card, faceDown: false, suspect: null }
    if (isEight(card)) {
      const text = `calls a real eight and draws ${rules.wrongCallDraws}`
      return endTurn(report(draw(shown, seat, rules.wrongCallDraws), seat, text), seat)
    }
    const text = `is caught with ${card} and draws ${rules.caughtDraws}`
    return giveTurn(report(draw(shown, suspect, rules.caughtDraws), suspect, text), seat)
  },
  draw: (state: State, seat: number) =>
    endTurn(report(draw({ ...state, suspect: null }, seat, 1), seat, "draws a card"), seat)
}

const outcome = (state: State) => {
  const standings = seatsOf(state).map((seat) => ({ seat, score: state.players[seat].points, gamesWon: 0 }))
  const [best] = [...standings].sort((a, b) => b.score - a.score)
  const over = standings.length < 2 || best.score >= state.pointsToWin
  return { standings, over, winner: over ? best?.seat ?? null : null }
}

export default define({
  name: "my-cards",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  tickRate,
  ordering: "tick",
  seats: { min: 2, max: 5 },
  match: {
    Options: Schema.Struct({ pointsToWin: Schema.Int.pipe(Schema.between(1, 100)) }),
    defaults: { pointsToWin: 15 },
    players: () => ({ min: 2, max: 5 }),
    absence: () => "bot",
    pauseWhenAway: false
  },
  State,
  // Players could work out the deck from `seed`, so the cards are shuffled with the secret generator.
  initial: (_seed, { pointsToWin }, random) => deal({ players: {}, pointsToWin, moves: [], chat: [], random }),
  join: (state, seat, { name }) => deal({ ...state, players: { ...state.players, [seat]: { name, points: 0 } } }),
  leave: (state, seat) => ({
    ...(state.turn === seat ? endTurn(state, seat) : state),
    players: Record.remove(state.players, `${seat}`),
    hands: Record.remove(state.hands, `${seat}`),
    deck: [...state.deck, ...state.hands[seat]],
    suspect: null
  }),

  // Every move is an action, which is applied exactly once. The game has no held inputs.
  Input: Schema.Null,
  Action,
  onAction: (state, action, seat) => {
    if (action._tag === "chat") return chat(state, state.players[seat].name, action.text)
    if (state.turn !== seat) return refuse("It is not your turn.")
    if ("card" in action && !state.hands[seat].includes(action.card)) return refuse("You do not hold that card.")
    if (action._tag === "play") return moves.play(state, seat, action.card)
    if (action._tag === "claim") return moves.claim(state, seat, action.card, action.suit)
    return moves[action._tag](state, seat)
  },
  onSpectatorAction: (state, action, name) =>
    action._tag === "chat" ? chat(state, name, action.text) : refuse("You are not playing in this match."),
  /** Runs the timer. A player who runs out of time draws a card. */
  step: (state) => {
    if (state.timer > 1) return { ...state, timer: state.timer - 1 }
    return state.turn === null ? deal(state) : moves.draw(state, state.turn)
  },

  View,
  view: (state) => ({
    ...Struct.pick(state, ...Struct.keys(Table.fields)),
    handSizes: Object.fromEntries(seatsOf(state).map((seat) => [seat, state.hands[seat].length])),
    seconds: Math.ceil(state.timer / tickRate),
    winner: outcome(state).winner
  }),
  PrivateView,
  privateView: (state, seat) => ({ hand: allCards.filter((card) => state.hands[seat]?.includes(card)) }),
  /** Shows your own card on the pile at once. What follows from it arrives with the host's answer. */
  predictAction: (view, action, seat, { hand }) => {
    if (!("card" in action) || view.turn !== seat || !hand.includes(action.card)) return { view }
    const faceDown = action._tag === "claim"
    const handSizes = { ...view.handSizes, [seat]: hand.length - 1 }
    return {
      view: { ...view, top: faceDown ? `8${action.suit}` : action.card, faceDown, suspect: null, handSizes },
      privateView: { hand: hand.filter((card) => card !== action.card) }
    }
  },
  outcome,
  bot
})
