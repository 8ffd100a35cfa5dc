/** The computer players: wild shoals, which the rules steer, and bots, which take a seat. Both see what a person would. */
import type { BotContext } from "hostless/games"
import { angleOf, canCatch, distance, isAlive, isStingable, radiusOf } from "./physics.ts"
import type { Input, Point, PrivateView, Sea, Shoal, View } from "./schemas.ts"

/** Flees from danger, or else hunts, or else feeds. */
export const decide = (me: Shoal, { jellies, plankton, shoals }: Sea): Input => {
  const gapTo = (point: Point) => distance(me, point) - radiusOf(me)
  const nearest = (points: ReadonlyArray<Point>) =>
    points.reduce<Point | null>((best, point) => best && gapTo(best) <= gapTo(point) ? best : point, null)

  const danger = nearest([
    ...shoals.filter((other) => canCatch(other, me) && gapTo(other) < radiusOf(other) + 90),
    ...jellies.filter((jelly) => isStingable(me) && gapTo(jelly) < 70)
  ])
  if (danger !== null) return { heading: angleOf(me.x - danger.x, me.y - danger.y), dash: false }

  // Very small shoals are not worth a chase, which gives newcomers time to grow.
  const prey = nearest(shoals.filter((other) => canCatch(me, other) && other.fish > me.fish / 4 && gapTo(other) < 170))
  const target = prey ?? nearest(plankton)
  return {
    heading: target === null ? me.heading : angleOf(target.x - me.x, target.y - me.y),
    dash: prey !== null && gapTo(prey) < 90
  }
}

/** Called on every tick. If it returns null, the previous input stays. */
export const bot = ({ privateView: seen, random }: BotContext<View, PrivateView>) => {
  if (!seen || random() > 0.25) return null
  return isAlive(seen.me) ? { input: decide(seen.me, seen) } : { move: "respawn" as const }
}
