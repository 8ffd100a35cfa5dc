/**
 * The rules: knock out your opponent, or have more health when time runs out. A quick attack interrupts a heavy one, a
 * block stops a quick one, and heavy attacks break a block. A block at the last moment parries.
 */
import { type Context, game, Schema } from "hostless/games"
import { bot } from "./bot.ts"
import { landing, resolve, separate } from "./combat.ts"
import { act, idle, move, press, rules } from "./fighter.ts"
import { Event, type Fighter, Input, State } from "./schemas.ts"

/** The first fighter starts on the left. */
const fresh = (index: number): Omit<Fighter, "held" | "wins"> => {
  const facing = index === 0 ? 1 : -1
  const { guard, health } = rules
  const place = { x: -140 * facing, y: 0, vx: 0, vy: 0, facing } as const
  return { ...place, queued: null, pose: "free", age: 0, stun: 0, hasHit: false, health, guard }
}

/** Moves both fighters by one tick. Returns for how many ticks they freeze. */
const fight = ({ fighters }: State, isOn: boolean, ctx: Context) => {
  const [first, second] = Object.entries(fighters).map(([seat, fighter]) => ({
    fighter,
    report: (type: Event["type"]) => ctx.announce({ type, seat: Number(seat) })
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

const endRound = (state: State, ctx: Context) => {
  const [[first, a], [second, b]] = Object.entries(state.fighters)
  state.phase = "result"
  state.winner = a.health === b.health ? null : Number(a.health > b.health ? first : second)
  if (state.winner !== null) state.fighters[state.winner].wins++
  ctx.cancel("endRound")
  ctx.after(rules.resultMs, "nextRound")
}

export default game({
  name: "my-game",
  // Increase this when the state changes, and add `migrations` to continue stored matches, or `startsAfreshAt`.
  version: 1,
  tickRate: 60,
  // Clients run `step` and the timers ahead of the host, and roll back when the opponent surprises them.
  prediction: true,
  // A server keeps each match for a week, and its players can watch it again.
  replays: { keepMs: 7 * 24 * 3_600_000, perSecond: 30 },
  players: { min: 2, max: 2 },
  // Quick match pairs players of similar rating. A match against a bot is not rated.
  queue: { rated: true, botsAfterMs: 20_000 },
  Options: Schema.Struct({ roundsToWin: Schema.Int.pipe(Schema.between(1, 5)) }),
  defaults: { roundsToWin: 2 },
  State,
  Input,
  Event,
  setup: (ctx) => {
    ctx.after(rules.introMs, "startFight")
    const fighters = ctx.players.map(({ seat }, index) => [seat, { ...fresh(index), held: idle, wins: 0 }])
    return { tick: 0, round: 1, phase: "intro", freeze: 0, winner: null, fighters: Object.fromEntries(fighters) }
  },
  /** The other player then wins the match. */
  leave: (state, ctx) => delete state.fighters[ctx.seat],
  /** One tick. Clients run it too, often several times for the same tick, so sounds and particles are events. */
  step: (state, inputs, ctx) => {
    const isOn = state.phase === "fight"
    const fighters = Object.values(state.fighters)
    state.tick++
    for (const { input, seat } of inputs) press(state.fighters[seat], input, state.tick)
    for (const fighter of fighters) {
      if (!isOn || (fighter.queued !== null && fighter.queued.until < state.tick)) fighter.queued = null
    }
    state.freeze = state.freeze > 0 ? state.freeze - 1 : fight(state, isOn, ctx)
    if (isOn && fighters.some(({ health }) => health === 0)) endRound(state, ctx)
  },
  timers: {
    startFight: (state, ctx) => {
      state.phase = "fight"
      ctx.after(rules.roundMs, "endRound")
    },
    endRound,
    nextRound: (state, ctx) => {
      const fighters = Object.values(state.fighters)
      if (fighters.some(({ wins }) => wins >= ctx.options.roundsToWin)) return ctx.end()
      fighters.forEach((fighter, index) => Object.assign(fighter, fresh(index)))
      Object.assign(state, { round: state.round + 1, phase: "intro", winner: null })
      ctx.after(rules.introMs, "startFight")
    }
  },
  shownTimers: ["endRound"],
  scores: ({ fighters }) => Object.fromEntries(Object.entries(fighters).map(([seat, { wins }]) => [seat, wins])),
  bot
})
