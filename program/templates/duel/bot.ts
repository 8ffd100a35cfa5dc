/** The bot keeps its distance, blocks what a person could see coming, and punishes mistakes. It does not always get it right. */
import type { BotContext } from "hostless/games"
import { attacks, idle, rules } from "./fighter.ts"
import type { Fighter, Input, View } from "./schemas.ts"

/** The buttons to hold, and for how many ticks. */
type Plan = readonly [buttons: Partial<Input>, ticks: number]

const reactionTicks = 10
const { heavy, quick } = attacks

const planOf = (me: Fighter, foe: Fighter, roll: number): Plan => {
  const distance = Math.abs(foe.x - me.x)
  const [forward, back] = foe.x > me.x ? [1, -1] as const : [-1, 1] as const
  const isSwinging = foe.pose === "heavy" && foe.age >= reactionTicks
  const isOpen = (foe.pose === "stunned" && foe.y === 0) || (isSwinging && foe.age >= heavy.startUp + heavy.active)

  if (me.pose === "quick" && me.hasHit && foe.pose === "stunned") return [{ heavy: roll < 0.7 }, 8]
  if (me.pose === "stunned") return [{ block: roll < 0.6 }, 12]
  if (isOpen && foe.stun > heavy.startUp && distance < heavy.reach) return [{ heavy: true }, 6]
  if (isOpen) return distance < quick.reach ? [{ quick: true }, 6] : [{ move: forward }, 3]
  if (isSwinging && distance < heavy.reach + 50) {
    return roll < 0.65 && me.guard > heavy.drain ? [{ block: true }, 14] : [{ move: back, jump: roll < 0.85 }, 12]
  }
  if (me.y > 0) return [{ quick: me.vy < 0 && me.y < 150 && distance < quick.reach + 20 }, 4]
  if (distance > heavy.reach + 90) return [{ move: forward, jump: roll < 0.08 }, 8]
  if (distance > quick.reach) {
    if (roll < 0.14 && distance < heavy.reach + 30) return [{ heavy: true }, 8]
    return roll < 0.75 ? [{ move: forward, jump: roll > 0.7 }, 7] : [{ move: back }, 9]
  }
  if (foe.pose === "block" && roll < 0.55) return [{ heavy: true }, 8]
  if (roll < 0.5) return [{ quick: true }, 7]
  if (roll < 0.75 && me.guard > rules.guard / 2) return [{ block: true }, 16]
  return Math.abs(me.x) > rules.edge - 40 ? [{ move: forward, jump: true }, 10] : [{ move: back }, 12]
}

/** Called on every tick. If it returns null, the previous input stays. */
export const bot = ({ memory, random, seat, view: { fighters, tick } }: BotContext<View>) => {
  const me = fighters[seat]
  const foe = Object.values(fighters).find((fighter) => fighter !== me)
  const isBusy = tick >= memory.from && tick < memory.until
  if (me === undefined || foe === undefined || isBusy) return null
  const [buttons, ticks] = planOf(me, foe, random())
  // An attack's button must be released before it can be pressed again.
  if ((buttons.quick && me.held.quick) || (buttons.heavy && me.held.heavy)) return { input: idle }
  memory.from = tick
  memory.until = tick + ticks
  return { input: { ...idle, ...buttons } }
}
