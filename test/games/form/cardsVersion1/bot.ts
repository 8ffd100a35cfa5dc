/** The bot sees what a player sees: the shared view and its own hand. */
import type { Bot } from "hostless/games"
import { follows, isEight, rules, suitOf, suits } from "./cards.ts"
import type { Action, PrivateView, View } from "./schemas.ts"

const choose = ({ handSizes, suspect, top }: View, { hand }: PrivateView, random: () => number): Action => {
  // A claim is harder to believe if the bot holds eights itself, and harder to let pass if its player is almost out.
  const doubt = 0.25 + 0.2 * hand.filter(isEight).length + (suspect !== null && handSizes[suspect] <= 2 ? 0.25 : 0)
  if (suspect !== null && random() < doubt) return { _tag: "call" }

  const held = (suit: string) => hand.filter((card) => suitOf(card) === suit).length
  const best = [...hand].sort((a, b) => held(suitOf(b)) - held(suitOf(a)))
  const card = best.find((one) => follows(one, top))
  if (card !== undefined) return { _tag: "play", card }

  const [suit] = [...suits].sort((a, b) => held(b) - held(a))
  const eight = hand.find(isEight)
  if (eight !== undefined) return { _tag: "claim", card: eight, suit }
  return hand.length > 1 && random() < 0.3 ? { _tag: "claim", card: best[best.length - 1], suit } : { _tag: "draw" }
}

export const bot: Bot<null, View, null, Action, PrivateView> = {
  start: null,
  /** Called on every tick. The bot takes a second or two, so that people can follow its moves. */
  think: (view, seat, memory, random, own) => {
    const isDue = view.turn === seat && view.seconds < rules.turnSeconds && random() < 0.4
    return isDue ? { input: null, memory, action: choose(view, own, random) } : { input: null, memory }
  }
}
