/**
 * Notices that heartbeats are queueing on a narrow link. At their full rate they would fill it by themselves, and its two
 * ends would give each other up. So they slow down, the timeout grows, and neither end plays alone (see `CutOff`).
 *
 * A stalled page also delays heartbeats, but then delivers them all at once, whereas a queue keeps them late. Times are in
 * milliseconds.
 */

/** A heartbeat is late if its round trip exceeds the shortest by this share of `suspectAfterMs`. */
const lateShare = 0.8
/** The path is congested if heartbeats keep arriving late for this long, and counts as such for `keptMs` afterwards. */
const lastingMs = 150
const keptMs = 5_000
/** Congestion that lasts this long is no longer a burst. */
const narrowAfterMs = 2_000
/** A path between followers carries little, so a queue on it shows only now and then. */
const recentMs = 30_000
/** A link that is about to choke still delivers the odd heartbeat in time. */
const falteringMs = 2_000
/** The route may have become longer, so the shortest round trip is slowly forgotten, up to a limit. */
const shortest = { growth: 0.005, msMax: 600 }
/** The interval between heartbeats is this share of the queue. A gap of more intervals would look like an outage. */
const pace = { share: 0.5, intervalsMax: 8 }
/** What a congested path adds to the timeout. */
const slackMs = 2_000

export class Congestion {
  /** When the last heartbeat arrived. */
  heardAt = -Infinity
  private shortestMs = shortest.msMax
  private delayMs = 0
  /** When the last late heartbeat arrived, and since when all have been late. */
  private lateAt = -Infinity
  private lateSince: number | null = null
  /** When a queue was last seen, and first seen in the current spell of congestion. */
  private queuedAt = -Infinity
  private queuedSince = Infinity

  constructor(private readonly suspectAfterMs: number) {}

  sample(roundTripMs: number, now: number): void {
    this.shortestMs = Math.min(this.shortestMs + shortest.growth * (now - this.heardAt), shortest.msMax, roundTripMs)
    this.heardAt = now
    this.delayMs = roundTripMs - this.shortestMs
    if (this.delayMs < lateShare * this.suspectAfterMs) return void (this.lateSince = null)
    this.lateAt = now
    if (now - (this.lateSince ??= now) < lastingMs) return
    if (!this.isCongested) this.queuedSince = now
    this.queuedAt = now
  }

  /** As of the last heartbeat, like the following. */
  get isCongested(): boolean {
    return this.heardAt - this.queuedAt < keptMs
  }

  get wasRecentlyCongested(): boolean {
    return this.heardAt - this.queuedAt < recentMs
  }

  /** Whether the path is too narrow for the game, rather than briefly full. */
  get isNarrow(): boolean {
    return this.isCongested && this.queuedAt - this.queuedSince >= narrowAfterMs
  }

  /** Whether the path is congested, or may be about to be. */
  get isFaltering(): boolean {
    return this.isCongested || this.heardAt - this.lateAt < falteringMs
  }

  get slackMs(): number {
    return this.isCongested ? slackMs : 0
  }

  /** How many intervals must pass between two heartbeats. */
  intervals(beatEveryMs: number): number {
    return this.isCongested ? Math.min(pace.intervalsMax, Math.round(pace.share * this.delayMs / beatEveryMs)) : 0
  }
}

interface PathState {
  readonly state: "up" | "suspect"
  readonly isNarrow?: true
}

/** Whether the paths to at least `least` peers are narrow, and no live peer has a better one. */
export const areNarrow = (paths: Iterable<PathState>, least: number): boolean => {
  const known = Array.from(paths).filter(({ isNarrow, state }) => isNarrow || state === "up")
  return known.length >= least && known.every(({ isNarrow }) => isNarrow)
}
