/** The bot flies to the nearest gem and shoots at the nearest ship or rock, with an unsteady hand. */
import type { Bot } from "hostless/games"
import { angleOf, driftAt, isFlying, touches } from "./physics.ts"
import type { Input, Point, View } from "./schemas.ts"

const nearest = (from: Point, points: ReadonlyArray<Point>) => {
  const distance = ({ x, y }: Point) => Math.abs(x - from.x) + Math.abs(y - from.y)
  return points.reduce((best, point) => distance(point) < distance(best) ? point : best)
}

export const bot: Bot<Input, View, null> = {
  start: null,
  /** Called on every tick. An input of null keeps the previous one. */
  think: ({ gems, rocks, ships, tick }, seat, memory, random) => {
    const me = ships[seat]
    if (me === undefined || random() > 0.2) return { input: null, memory }
    const gem = nearest(me, gems.map((launch) => driftAt(launch, tick)))
    const rivals = Object.values(ships).filter((ship) => ship !== me && isFlying(ship) && touches(me, ship, 380))
    const target = nearest(me, rivals.length > 0 ? rivals : rocks.map((launch) => driftAt(launch, tick)))
    const error = () => (random() - 0.5) * 100
    const input = {
      heading: angleOf(gem.x - me.x, gem.y - me.y),
      aim: angleOf(target.x - me.x + error(), target.y - me.y + error()),
      fire: touches(me, target, 380)
    }
    return { input, memory }
  }
}
