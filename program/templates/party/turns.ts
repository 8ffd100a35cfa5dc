/** One turn: the drawer chooses a word and draws it, the others guess, and the word is revealed. */
import type { Context, PlayerContext } from "hostless/games"
import type { Lobby, State } from "./schemas.ts"
import { rules } from "./settings.ts"
import { judge, words } from "./words.ts"

export const drawMs = rules.seconds.drawing * 1000

const startPhase = (state: State, phase: keyof typeof rules.seconds, ctx: Context) => {
  state.phase = phase
  ctx.turn(phase === "reveal" ? [] : state.drawer!, { ms: rules.seconds[phase] * 1000 })
}

/** The player who has waited longest draws next. A round ends when everyone has drawn, or after `turnsPerRound`. */
const nextTurn = (state: State, ctx: Context) => {
  const lobby: Lobby = ctx.lobby
  Object.assign(state, { phase: "waiting", drawer: null })
  const seats = ctx.players.map(({ seat }) => seat).sort((a, b) => lobby.drawers.indexOf(a) - lobby.drawers.indexOf(b))
  const present = seats.filter((seat) => !state.players[seat].isAway)
  if (present.length === 0) return ctx.turn([])
  const hasDrawn = (seat: number) => state.players[seat].drewIn === state.round
  const isFull = seats.filter(hasDrawn).length >= rules.turnsPerRound
  const waiting = isFull ? undefined : present.find((seat) => !hasDrawn(seat))
  if (waiting === undefined) {
    if (state.round >= ctx.options.rounds) return ctx.end()
    state.round++
  }
  const drawer = waiting ?? present[0]
  state.players[drawer].drewIn = state.round
  lobby.drawers = [...lobby.drawers.filter((seat) => seat !== drawer && seats.includes(seat)), drawer]
  for (const player of Object.values(state.players)) player.gained = 0
  const choices = ctx.random.shuffle(words.filter((word) => !lobby.used.includes(word))).slice(0, 3)
  Object.assign(state, { drawer, choices, word: "", clue: "", strokes: [], guesses: [] })
  startPhase(state, "choosing", ctx)
}

export const choose = (state: State, index: number, ctx: Context) => {
  state.word = state.choices[index]
  state.clue = state.word.replace(/\S/g, "_")
  state.choices = []
  startPhase(state, "drawing", ctx)
  ctx.after(drawMs / 2, "hint", { arg: state.word.length > 5 ? 2 : 1 })
}

/** A turn that ends before its word is chosen has nothing to reveal. */
export const endPhase = (state: State, ctx: Context) => {
  if (state.phase !== "drawing") return nextTurn(state, ctx)
  ctx.cancel("hint")
  ctx.cancel("absence")
  ctx.lobby.used = [...ctx.lobby.used, state.word].slice(-Math.floor(words.length / 2))
  state.clue = state.word
  startPhase(state, "reveal", ctx)
}

const award = (player: State["players"][string], points: number) => {
  player.score += points
  player.gained += points
}

/** Whether nobody is left to guess. The others have the word, or are away. */
export const isGuessed = ({ drawer, phase, players }: State) =>
  phase === "drawing" &&
  Object.entries(players).every(([seat, { gained, isAway }]) => Number(seat) === drawer || gained > 0 || isAway)

/** Whether the turn only waits for players who are away. */
export const isDeserted = (state: State) =>
  isGuessed(state) || (state.phase === "drawing" && state.drawer !== null && state.players[state.drawer].isAway)

export const guess = (state: State, text: string, ctx: PlayerContext) => {
  const { drawer, guesses, players } = state
  if (state.phase !== "drawing" || drawer === null) return ctx.refuse("There is nothing to guess right now.")
  if (ctx.seat === drawer || players[ctx.seat].gained > 0) return ctx.refuse("You already know the word.")
  const verdict = judge(text, state.word)
  // Only the sender sees a refusal, so a near miss gives nothing away to the others.
  if (verdict === "close") return ctx.refuse("So close!")
  guesses.push({ id: (guesses.at(-1)?.id ?? 0) + 1, name: ctx.name, text: verdict === "right" ? null : text })
  if (guesses.length > 12) guesses.shift()
  if (verdict === "wrong") return
  const speed = (ctx.currentTurn?.leftMs ?? 0) / drawMs
  award(players[ctx.seat], rules.guessPoints + 10 * Math.round(speed * rules.speedPoints / 10))
  award(players[drawer], Math.min(rules.drawerPoints, Math.floor(rules.drawerPointsMax / (ctx.players.length - 1))))
  if (isGuessed(state)) endPhase(state, ctx)
}
