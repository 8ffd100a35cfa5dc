/** The bot scribbles, and guesses words that fit the clue. It is a poor player, but it drives `npm run simulate`. */
import type { Bot } from "hostless/games"
import type { Action, PrivateView, View } from "./schemas.ts"
import { inks, rules } from "./settings.ts"
import { words } from "./words.ts"

const choose = (view: View, seat: number, below: (count: number) => number): Action | undefined => {
  if (view.drawer === seat && view.phase === "choosing") return { _tag: "choose", index: below(3) }
  if (view.phase !== "drawing") return undefined
  if (view.drawer === seat) {
    const points = [0, 1, 2].map(() => ({ x: below(rules.paperSize), y: below(rules.paperSize) }))
    return { _tag: "draw", ink: below(inks.length), pen: 0, points, continues: below(2) === 0 }
  }
  const clue = new RegExp(`^${view.clue.replaceAll("_", "\\S")}$`)
  const fitting = words.filter((word) => clue.test(word))
  return view.players[seat].gained > 0 ? undefined : { _tag: "guess", text: fitting[below(fitting.length)] }
}

export const bot: Bot<null, View, null, Action, PrivateView> = {
  start: null,
  /** Called on every tick. While it only holds the seat of a player who is away, it does nothing. */
  think: (view, seat, memory, random) => {
    const isDue = view.players[seat]?.isAway === false && random() < 0.05
    const action = isDue ? choose(view, seat, (count) => Math.floor(random() * count)) : undefined
    return { input: null, memory, action }
  }
}
