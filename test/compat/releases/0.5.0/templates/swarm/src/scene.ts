/** Decides what a frame shows, and where. */
import type { Frame } from "hostless/client"
import { angleOf, isAlive, rules } from "../physics.ts"
import type { Jelly, PrivateView, Sea, Shoal, View } from "../schemas.ts"

export type SeaFrame = Frame<View, PrivateView>

export interface Scene extends Sea {
  readonly me: Shoal | null
}

export const middle = { x: rules.size / 2, y: rules.size / 2 }

/** The client smooths these between ticks. It predicts the one that is named after the seat. */
export const trackPrivate = ({ jellies, me, shoals }: PrivateView) =>
  Object.fromEntries([me, ...shoals, ...jellies].map(({ id, x, y }) => [id, [x, y]]))

/** A visitor without a seat is sent no objects, so the start screen makes up its own. */
const backdrop = (nowMs: number): Scene => {
  const at = (angle: number, out: number) => ({
    x: middle.x + out * Math.cos(angle),
    y: middle.y + out * Math.sin(angle)
  })
  return {
    me: null,
    plankton: Array.from(
      { length: 110 },
      (_, id) => ({ id, ...at(id * id, 60 * Math.sqrt(id)), worth: id % 25 ? 1 : 5 })
    ),
    jellies: [0.5, 3.6].map((angle, id) => ({ id, ...at(angle, 470), heading: 0 })),
    shoals: [90, 14, 45, 120, 24, 60].map((fish, index) => {
      const angle = index * Math.PI / 3 + nowMs / 6000
      const motion = { ...at(angle, 310 + index % 2 * 70), heading: angleOf(-Math.sin(angle), Math.cos(angle)) }
      return { id: -1 - index, ...motion, dash: false, fish, best: fish, catches: 0, shieldTicks: 0, caughtBy: null }
    })
  }
}

export const sceneOf = ({ nowMs, points, privateView: seen }: SeaFrame): Scene => {
  if (!seen) return backdrop(nowMs)
  const smoothed = <Thing extends Shoal | Jelly>(thing: Thing): Thing => {
    const [x, y] = points[thing.id] ?? [thing.x, thing.y]
    return { ...thing, x, y }
  }
  const me = smoothed(seen.me)
  const shoals = [...seen.shoals.map(smoothed), me].filter(isAlive)
  return { me, shoals, plankton: seen.plankton, jellies: seen.jellies.map(smoothed) }
}
