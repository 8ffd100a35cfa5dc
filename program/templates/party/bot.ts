/** The bot scribbles, and guesses words that fit the clue. It is a poor player, but it drives `npm run simulate`. */
import type { BotContext } from "hostless/games"
import type { View } from "./schemas.ts"
import { inks, rules } from "./settings.ts"
import { words } from "./words.ts"

/** Called on every tick. While it only holds the seat of a player who is away, it does nothing. */
export const bot = ({ random, seat, view }: BotContext<View>) => {
  if (view.players[seat]?.isAway !== false || random() > 0.05) return null
  const below = (count: number) => Math.floor(random() * count)
  if (view.drawer === seat && view.phase === "choosing") return { move: "choose", arg: below(3) } as const
  if (view.phase !== "drawing") return null
  if (view.drawer === seat) {
    const points = [0, 1, 2].map(() => ({ x: below(rules.paperSize), y: below(rules.paperSize) }))
    return { move: "draw", arg: { ink: below(inks.length), pen: 0, points, continues: below(2) === 0 } } as const
  }
  const clue = new RegExp(`^${view.clue.replaceAll("_", "\\S")}$`)
  const fitting = words.filter((word) => clue.test(word))
  return view.players[seat].gained > 0 ? null : { move: "guess", arg: fitting[below(fitting.length)] } as const
}
