/**
 * Adapts a channel's rate limit to the load, by additive increase and multiplicative decrease as in TCP congestion
 * avoidance.
 *
 * One slow reader among many does not lower the rate. It just skips events.
 */
export interface RateLimits {
  readonly perSecondMin: number
  readonly perSecondMax: number
}

/** The load since the last step. */
export interface Load {
  readonly readers: number
  /** The number of readers whose events had to be queued. */
  readonly behind: number
  /** The relay's own lag, in milliseconds. */
  readonly lagMs: number
}

/** If more than this fraction of the readers is behind, the rate is too high. */
const behindShareMax = 0.25
/** A relay that lags by more than this is overloaded. */
const lagMsMax = 100
/** The number of steps without overload that raise the lowest rate to the highest. */
const stepsToRecover = 20

/** The rate for the next step. */
export const nextRate = (perSecond: number, load: Load, { perSecondMax, perSecondMin }: RateLimits): number => {
  const tooMuch = load.lagMs > lagMsMax || (load.readers > 0 && load.behind / load.readers > behindShareMax)
  return tooMuch
    ? Math.max(perSecondMin, perSecond / 2)
    : Math.min(perSecondMax, perSecond + (perSecondMax - perSecondMin) / stepsToRecover)
}
