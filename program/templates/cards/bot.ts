/** The bot sees what a player sees: the shared view and its own hand. */
import type { BotContext } from "hostless/games"
import { follows, isEight, rules, suitOf, suits } from "./cards.ts"
import type { PrivateView, View } from "./schemas.ts"

const choose = ({ handSizes, suspect, top }: View, { hand }: PrivateView, random: () => number) => {
  // A claim is harder to believe if the bot holds eights itself, and harder to let pass if its player is almost out.
  const doubt = 0.25 + 0.2 * hand.filter(isEight).length + (suspect !== null && handSizes[suspect] <= 2 ? 0.25 : 0)
  if (suspect !== null && random() < doubt) return { move: "call" } as const

  const held = (suit: string) => hand.filter((card) => suitOf(card) === suit).length
  const best = [...hand].sort((a, b) => held(suitOf(b)) - held(suitOf(a)))
  const card = best.find((one) => follows(one, top))
  if (card !== undefined) return { move: "play", arg: card } as const

  const [suit] = [...suits].sort((a, b) => held(b) - held(a))
  const bluff = hand.length > 1 && random() < 0.3 ? best.at(-1) : undefined
  const claimed = hand.find(isEight) ?? bluff
  if (claimed !== undefined) return { move: "claim", arg: { card: claimed, suit } } as const
  return { move: "draw" } as const
}

/** Called on every tick of its turn. The bot takes a second or two, so that people can follow its moves. */
export const bot = ({ memory, privateView, random, view }: BotContext<View, PrivateView>) => {
  memory.ticks = (memory.ticks ?? 0) + 1
  if (memory.ticks <= rules.tickRate || random() > 0.4) return null
  memory.ticks = 0
  return choose(view, privateView, random)
}
