/**
 * The rules: knock out your opponent, or have more health when time runs out. A quick attack interrupts a heavy one, a
 * block stops a quick one, and heavy attacks break a block. A block at the last moment parries.
 */
import { Schema } from "effect"
import { announce, define, type SeatInput, type WithCommands } from "hostless/games"
import { bot } from "./bot.ts"
import { landing, resolve, separate } from "./combat.ts"
import { act, type Draft, idle, move, press, rules } from "./fighter.ts"
import { Event, type Fighter, Input, State } from "./schemas.ts"

type Fighters = Record<string, Draft>

const fresh = (side: -1 | 1, { held, wins }: Pick<Fighter, "held" | "wins">): Fighter => ({
  held,
  queued: null,
  x: 140 * side,
  y: 0,
  vx: 0,
  vy: 0,
  facing: side === 1 ? -1 : 1,
  pose: "free",
  age: 0,
  stun: 0,
  hasHit: false,
  health: rules.health,
  guard: rules.guard,
  wins
})

const each = (fighters: State["fighters"], change: (fighter: Fighter, index: number) => Fighter): Fighters =>
  Object.fromEntries(Object.entries(fighters).map(([seat, fighter], index) => [seat, change(fighter, index)]))

/** Moves both fighters by one tick. Returns for how many ticks they freeze. */
const fight = (fighters: Fighters, isOn: boolean, events: Array<Event>) => {
  const [first, second] = Object.entries(fighters).map(([seat, fighter]) => ({
    fighter,
    report: (type: Event["type"]) => void events.push({ type, seat: Number(seat) })
  }))
  const pairs = [[first, second], [second, first]]
  for (const [{ fighter, report }, foe] of pairs) act(fighter, isOn ? fighter.held : idle, foe.fighter.x, report)
  for (const { fighter, report } of [first, second]) move(fighter, report)
  separate(first.fighter, second.fighter)
  // Both attacks are found before either is applied, so neither seat has an advantage.
  const landed = pairs.map(([own, foe]) => isOn ? landing(own.fighter, foe.fighter) : null)
  pairs.forEach(([own, foe], index) => landed[index] && foe.report(resolve(landed[index], own.fighter, foe.fighter)))
  return Math.max(...landed.map((attack) => attack?.freeze ?? 0))
}

const endRound = (state: State): State => {
  const [[first, a], [second, b]] = Object.entries(state.fighters)
  const winner = a.health === b.health ? null : Number(a.health > b.health ? first : second)
  const fighters = each(
    state.fighters,
    (one) => one === state.fighters[`${winner}`] ? { ...one, wins: one.wins + 1 } : one
  )
  return { ...state, fighters, winner, phase: "result", ticksLeft: rules.resultTicks }
}

const nextPhase = (state: State): State => {
  const all = Object.values(state.fighters)
  if (state.phase === "fight" && (state.ticksLeft === 0 || all.some(({ health }) => health === 0))) {
    return endRound(state)
  }
  if (state.ticksLeft > 0) return state
  if (state.phase === "intro") return { ...state, phase: "fight", ticksLeft: rules.roundTicks }
  if (all.some(({ wins }) => wins >= state.roundsToWin)) return { ...state, phase: "over" }
  const fighters = each(state.fighters, (fighter, index) => fresh(index === 0 ? -1 : 1, fighter))
  return { ...state, fighters, round: state.round + 1, winner: null, phase: "intro", ticksLeft: rules.introTicks }
}

/** One tick. Clients run it too, often several times for the same tick, so sounds and particles are events. */
const step = (state: State, inputs: ReadonlyArray<SeatInput<Input>>) => {
  if (state.phase === "over" || Object.keys(state.fighters).length < 2) return state
  const [tick, isOn] = [state.tick + 1, state.phase === "fight"]
  const fighters = each(state.fighters, (fighter) => ({ ...fighter }))
  for (const { input, seat } of inputs) press(fighters[seat], input, tick)
  for (const fighter of Object.values(fighters)) {
    if (!isOn || (fighter.queued !== null && fighter.queued.until < tick)) fighter.queued = null
  }
  const events: Array<Event> = []
  const freeze = state.freeze > 0 ? state.freeze - 1 : fight(fighters, isOn, events)
  return events.reduce<State | WithCommands<State, never, Event>>(
    (next, event) => announce(next, event),
    nextPhase({ ...state, tick, fighters, freeze, ticksLeft: state.ticksLeft - 1 })
  )
}

export default define({
  name: "my-duel",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  tickRate: 60,
  ordering: "tick",
  // Clients run `step` ahead of the host, and roll back when the opponent does something else than they assumed.
  prediction: true,
  seats: { min: 2, max: 2 },
  match: {
    Options: Schema.Struct({ roundsToWin: Schema.Int.pipe(Schema.between(1, 5)) }),
    defaults: { roundsToWin: 2 },
    players: () => ({ min: 2, max: 2 }),
    absence: () => "bot"
  },
  State,
  View: State,
  Input,
  Event,
  initial: (_seed, { roundsToWin }) => ({
    tick: 0,
    round: 1,
    roundsToWin,
    phase: "intro",
    ticksLeft: rules.introTicks,
    freeze: 0,
    winner: null,
    fighters: {}
  }),
  join: (state, seat) => {
    const fighter = fresh(Object.keys(state.fighters).length === 0 ? -1 : 1, { held: idle, wins: 0 })
    return { ...state, fighters: { ...state.fighters, [seat]: fighter } }
  },
  /** A player who leaves gives up the match. */
  leave: (state, seat) => {
    const { [seat]: _gone, ...fighters } = state.fighters
    const [other] = Object.keys(fighters).map(Number)
    return state.phase === "over" ? state : { ...state, fighters, phase: "over", winner: other ?? null }
  },
  step,
  view: (state) => state,
  outcome: ({ fighters, phase, winner }) => ({
    standings: Object.entries(fighters).map(([seat, { wins }]) => ({
      seat: Number(seat),
      score: wins,
      gamesWon: phase === "over" && winner === Number(seat) ? 1 : 0
    })),
    winner: phase === "over" ? winner : null,
    over: phase === "over"
  }),
  bot
})
