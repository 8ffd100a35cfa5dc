/**
 * Lag compensation. A room keeps the recent positions of a game's objects, and how far in the past each player sees them. Both
 * are part of the envelope, so every node gives a rule the same points, also just after a failover.
 */
import type { Rewind } from "../../../protocol/RuleEnvelope.ts"
import { stampsPerTick } from "../../../protocol/Stamps.ts"
import { distance, mix, type Points } from "./Smoothing.ts"

export interface RewindLimits {
  /** How far back a player may see, in ticks. */
  readonly ticksMax: number
  /** An object that moves farther than this in one tick has jumped. */
  readonly snapBeyond: number
}

const empty: Rewind = { frames: [], lags: {} }

/** Notes that these were the points until `tick`. `points` is not called if that tick is recorded already. */
export const withFrame = (
  before: Rewind | undefined,
  tick: number,
  points: () => Points,
  { ticksMax }: RewindLimits
): Rewind | undefined => {
  const { frames, lags } = before ?? empty
  if (tick <= (frames.at(-1)?.tick ?? -1)) return before
  return { frames: [...frames.filter((frame) => frame.tick >= tick - ticksMax), { tick, points: points() }], lags }
}

/** Notes a seat's latest stamp, which arrives at `tick`. Any stamp gives a lag between none and the limit. */
export const withStamp = (
  before: Rewind | undefined,
  seat: number,
  stamp: number | undefined,
  tick: number,
  { ticksMax }: RewindLimits
): Rewind | undefined => {
  const claimed = stamp === undefined ? 0 : tick * stampsPerTick - stamp
  const lag = Math.max(0, Math.min(claimed, Math.floor(ticksMax * stampsPerTick)))
  const { frames, lags: { [seat]: known = 0, ...others } } = before ?? empty
  return lag === known ? before : { frames, lags: lag === 0 ? others : { ...others, [seat]: lag } }
}

/** The fractional tick that this seat's player is looking at. */
export const seenTick = ({ lags }: Rewind = empty, seat: number, tick: number): number =>
  tick - (lags[seat] ?? 0) / stampsPerTick

/** New copies of the points at a fractional tick, as `Smoothing` draws them. Objects that are gone by now are left out. */
export const pointsAt = (
  { frames }: Rewind = empty,
  present: Points,
  tick: number,
  { snapBeyond }: RewindLimits
): Record<string, Array<number>> => {
  const frameAt = (whole: number): Points => frames.find((frame) => frame.tick >= whole)?.points ?? present
  const earlier = frameAt(Math.floor(tick))
  const points: Record<string, Array<number>> = {}
  for (const [name, to] of Object.entries(frameAt(Math.ceil(tick)))) {
    if (!Object.hasOwn(present, name)) continue
    const from = Object.hasOwn(earlier, name) ? earlier[name]! : to
    points[name] = [...distance(from, to) > snapBeyond ? to : mix(from, to, tick % 1)]
  }
  return points
}

/** The points that have jumped since this fractional tick. They have no past. */
export const jumpedSince = (
  { frames }: Rewind = empty,
  present: Points,
  tick: number,
  { snapBeyond }: RewindLimits
): ReadonlyArray<string> => {
  if (snapBeyond === Infinity) return []
  const path = [...frames.filter((frame) => frame.tick >= Math.ceil(tick)).map(({ points }) => points), present]
  return Object.keys(present).filter((name) =>
    path.some((to, at) => {
      const from = path[at - 1] ?? to
      return !Object.hasOwn(from, name) || !Object.hasOwn(to, name) || distance(from[name]!, to[name]!) > snapBeyond
    })
  )
}

export const withoutPoints = ({ frames, lags }: Rewind, names: ReadonlyArray<string>): Rewind => ({
  frames: frames.map(({ points, tick }) => (
    { tick, points: Object.fromEntries(Object.entries(points).filter(([name]) => !names.includes(name))) }
  )),
  lags
})
