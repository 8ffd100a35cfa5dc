/** One turn: the drawer chooses a word and draws it, the others guess, and the word is revealed. */
import { Record } from "effect"
import { refuse, SecretRandom } from "hostless/games"
import type { Action, Player, State } from "./schemas.ts"
import { rules, tickRate } from "./settings.ts"
import { judge, words } from "./words.ts"

const drawTicks = rules.drawSeconds * tickRate

export const seatsOf = (state: State) => Object.keys(state.players).map(Number)

export const change = (state: State, seat: number, fields: Partial<Player>): State =>
  seat in state.players
    ? { ...state, players: { ...state.players, [seat]: { ...state.players[seat], ...fields } } }
    : state

const award = (state: State, seat: number, points: number) =>
  change(state, seat, { score: state.players[seat].score + points, gained: state.players[seat].gained + points })

/** The player who has waited longest draws next. A round ends when everyone has drawn, or after `turnsPerRound`. */
export const nextTurn = (state: State): State => {
  const present = seatsOf(state).filter((seat) => !state.players[seat].isAway)
    .sort((a, b) => state.drawers.indexOf(a) - state.drawers.indexOf(b))
  if (present.length === 0) return state
  const hasDrawn = (seat: number) => state.players[seat].drewIn === state.round
  const isFull = seatsOf(state).filter(hasDrawn).length >= rules.turnsPerRound
  const waiting = isFull ? undefined : present.find((seat) => !hasDrawn(seat))
  if (waiting === undefined && state.round >= state.rounds) return { ...state, phase: "over" }
  const [drawer, round] = waiting === undefined ? [present[0], state.round + 1] : [waiting, state.round]
  const [fresh, random] = SecretRandom.shuffle(state.random, words.filter((word) => !state.used.includes(word)))
  const players = Record.map(state.players, (player) => ({ ...player, gained: 0 }))
  const turn = { drawer, round, players, random, choices: fresh.slice(0, 3), word: "", strokes: [], guesses: [] }
  const drawers = [...state.drawers.filter((seat) => seat !== drawer && seat in players), drawer]
  const timer = rules.chooseSeconds * tickRate
  return change({ ...state, ...turn, drawers, phase: "choosing", timer, absence: 0 }, drawer, { drewIn: round })
}

export const choose = (state: State, index: number): State => {
  const word = state.choices[index]
  const [order, random] = SecretRandom.shuffle(state.random, [...word].flatMap((sign, at) => sign === " " ? [] : [at]))
  const hints = order.slice(0, word.length > 5 ? 2 : 1)
  const used = [...state.used, word].slice(-Math.floor(words.length / 2))
  return { ...state, phase: "drawing", timer: drawTicks, choices: [], word, hints, used, random }
}

/** A turn that ends before its word is chosen has nothing to reveal. */
export const endTurn = (state: State): State =>
  state.phase === "drawing" ? { ...state, phase: "reveal", timer: rules.revealSeconds * tickRate } : nextTurn(state)

export const draw = (state: State, { continues, ink, pen, points }: Extract<Action, { _tag: "draw" }>) => {
  const count = state.strokes.reduce((sum, stroke) => sum + stroke.points.length, points.length)
  if (count > rules.pointsPerDrawing) return refuse("You are out of ink. Undo something to get it back.")
  const last = continues ? state.strokes.at(-1) : undefined
  const strokes = last === undefined
    ? [...state.strokes, { ink, pen, points }]
    : [...state.strokes.slice(0, -1), { ...last, points: [...last.points, ...points] }]
  return { ...state, strokes }
}

export const guess = (state: State, seat: number, text: string) => {
  const { gained, name } = state.players[seat]
  if (state.phase !== "drawing" || state.drawer === null) return refuse("There is nothing to guess right now.")
  if (seat === state.drawer || gained > 0) return refuse("You already know the word.")
  const verdict = judge(text, state.word)
  // Only the sender sees a refusal, so a near miss gives nothing away to the others.
  if (verdict === "close") return refuse("So close!")
  const line = { id: (state.guesses.at(-1)?.id ?? 0) + 1, name, text: verdict === "right" ? null : text }
  const next = { ...state, guesses: [...state.guesses, line].slice(-12) }
  if (verdict === "wrong") return next
  const points = rules.guessPoints + 10 * Math.round(rules.speedPoints / 10 * state.timer / drawTicks)
  const share = Math.min(rules.drawerPoints, Math.floor(rules.drawerPointsMax / (seatsOf(state).length - 1)))
  const scored = award(award(next, seat, points), state.drawer, share)
  return Object.values(scored.players).every((one) => one.gained > 0 || one.isAway) ? endTurn(scored) : scored
}

/** One letter is shown at half time, and a longer word gets another when a quarter of the time is left. */
export const clueOf = ({ hints, phase, timer, word }: State): string => {
  if (phase !== "drawing") return word
  const shown = new Set(hints.filter((_, index) => timer <= drawTicks / (2 + 2 * index)))
  return [...word].map((sign, at) => sign === " " || shown.has(at) ? sign : "_").join("")
}
