/**
 * Sly Eights. Match the top card's suit or rank, and be the first to empty your hand. Eights are wild and are played
 * face down, so any card can pose as one, until the next player calls the bluff.
 *
 * hostless runs the lobby, the countdown and the turns, and calls `setup` when a match starts. Moves and timers then change the
 * state in place, until one of them calls `ctx.end`. A move that refuses changes nothing.
 */
import { type Context, game, move, moveForEveryone, type PlayerContext, Schema } from "hostless/games"
import { bot } from "./bot.ts"
import { allCards, follows, isEight, rankOf, rules } from "./cards.ts"
import { predictMoves } from "./predictions.ts"
import { Card, Claim, Lines, Message, PrivateView, State, View } from "./schemas.ts"

const append = (lines: Lines, name: string, text: string) => {
  lines.push({ id: (lines.at(-1)?.id ?? 0) + 1, name, text })
  if (lines.length > 30) lines.shift()
}

/** Starts a hand. The player with the fewest points goes first. */
const deal = (points: State["points"], log: Lines, ctx: Context): State => {
  const [top, ...deck] = ctx.random.shuffle(allCards)
  const seats = ctx.players.map(({ seat }) => seat).sort((a, b) => points[a] - points[b])
  const hands = Object.fromEntries(seats.map((seat) => [seat, deck.splice(0, rules.handSize)]))
  ctx.turn(seats[0])
  return { points, log, hands, deck, pile: [top], top, faceDown: false, suspect: null }
}

/** Takes cards from the deck. An empty deck is refilled from the pile. */
const draw = (state: State, seat: number, count: number, ctx: Context) => {
  if (state.deck.length < count) state.deck.push(...ctx.random.shuffle(state.pile.splice(0, state.pile.length - 1)))
  state.hands[seat].push(...state.deck.splice(0, count))
}

const drawOne = (state: State, seat: number, ctx: Context) => {
  draw(state, seat, 1, ctx)
  state.suspect = null
  append(state.log, ctx.player(seat).name, "draws a card")
}

const discard = (state: State, card: string, ctx: PlayerContext) => {
  if (!state.hands[ctx.seat].includes(card)) ctx.refuse("You do not hold that card.")
  state.hands[ctx.seat] = state.hands[ctx.seat].filter((other) => other !== card)
  state.pile.push(card)
  Object.assign(state, { top: card, faceDown: false, suspect: null })
}

/** The winner of a hand scores a point for each card in the largest hand that is left. */
const winHand = (state: State, ctx: PlayerContext) => {
  const points = Math.max(...Object.values(state.hands).map((hand) => hand.length))
  state.points[ctx.seat] += points
  append(state.log, ctx.name, `wins the hand: +${points}`)
  ctx.turn([], { ms: null })
  if (state.points[ctx.seat] >= ctx.options.pointsToWin) ctx.end({ winner: ctx.seat })
  else ctx.after(rules.pauseSeconds * 1000, "nextHand")
}

export default game({
  name: "my-game",
  // Increase this when the state changes, and add `migrations` to continue stored matches, or `startsAfreshAt`.
  version: 1,
  tickRate: rules.tickRate,
  players: { min: 2, max: 5 },
  // A server keeps each match for a week, and its players can watch it again.
  replays: { keepMs: 7 * 24 * 3_600_000 },
  turns: { ms: rules.turnSeconds * 1000 },
  Options: Schema.Struct({ pointsToWin: Schema.Int.pipe(Schema.between(1, 100)) }),
  defaults: { pointsToWin: 15 },
  State,
  setup: (ctx) => deal(Object.fromEntries(ctx.players.map(({ seat }) => [seat, 0])), [], ctx),
  leave: (state, ctx) => {
    state.deck.push(...state.hands[ctx.seat])
    delete state.hands[ctx.seat]
    state.suspect = null
  },

  moves: {
    play: move(Card, (state, card, ctx) => {
      const { top } = state
      discard(state, card, ctx)
      if (!follows(card, top)) return ctx.refuse(`${card} cannot be played face up on ${top}.`)
      append(state.log, ctx.name, `plays ${card}`)
      if (state.hands[ctx.seat].length === 0) return winHand(state, ctx)
      const next = ctx.next(ctx.seat)
      const rank = rankOf(card)
      if (rank !== "2" && rank !== "Q") return ctx.endTurn()
      if (rank === "2") draw(state, next, 2, ctx)
      append(state.log, ctx.player(next).name, rank === "2" ? "draws 2" : "is skipped")
      ctx.turn(ctx.next(next))
    }),
    /** Plays a card face down as an eight, and names the suit to follow. */
    claim: move(Claim, (state, { card, suit }, ctx) => {
      discard(state, card, ctx)
      if (state.hands[ctx.seat].length === 0) {
        return isEight(card) ? winHand(state, ctx) : ctx.refuse("You cannot go out on a bluff.")
      }
      Object.assign(state, { top: `8${suit}`, faceDown: true, suspect: ctx.seat })
      append(state.log, ctx.name, `claims an eight and asks for ${suit}`)
      ctx.endTurn()
    }),
    /** Turns the claimed card face up, after which it counts as itself. */
    call: (state, ctx) => {
      const { pile, suspect } = state
      if (suspect === null) return ctx.refuse("There is no claim to call.")
      Object.assign(state, { top: pile.at(-1), faceDown: false, suspect: null })
      if (isEight(state.top)) {
        draw(state, ctx.seat, rules.wrongCallDraws, ctx)
        append(state.log, ctx.name, `calls a real eight and draws ${rules.wrongCallDraws}`)
        ctx.endTurn()
      } else {
        draw(state, suspect, rules.caughtDraws, ctx)
        append(state.log, ctx.player(suspect).name, `is caught with ${state.top} and draws ${rules.caughtDraws}`)
        ctx.turn(ctx.seat)
      }
    },
    draw: (state, ctx) => {
      drawOne(state, ctx.seat, ctx)
      ctx.endTurn()
    }
  },
  // A player who has run out of time draws a card.
  onTurnEnd: (state, ctx) => {
    for (const seat of ctx.currentTurn!.waiting) drawOne(state, seat, ctx)
  },
  timers: { nextHand: (state, ctx) => Object.assign(state, deal(state.points, state.log, ctx)) },
  shownTimers: ["nextHand"],
  // The lobby's state outlasts matches, and everybody sees it.
  lobby: {
    State: Schema.Struct({ chat: Lines }),
    setup: () => ({ chat: [] }),
    moves: { chat: moveForEveryone(Message, (lobby, text, ctx) => append(lobby.chat, ctx.name, text)) }
  },

  View,
  view: ({ faceDown, hands, log, points, suspect, top }) => {
    const handSizes = Object.fromEntries(Object.entries(hands).map(([seat, hand]) => [seat, hand.length]))
    return { faceDown, handSizes, log, points, suspect, top }
  },
  PrivateView,
  privateView: ({ hands }, seat) => ({ hand: allCards.filter((card) => hands[seat]?.includes(card)) }),
  scores: ({ points }) => points,
  predictMoves,
  bot
})
