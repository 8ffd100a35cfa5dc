/** The losses that docs/guarantees.md allows between tabs. A fault excuses only the play that it can reach. */

/** Play this recent may be on only the host and one other replica. It includes the way to a light client. */
const recentMs = 250
/** Light clients get checkpoints in turn, so each one that stops may put the rest this much further behind. */
const turnMs = 500
/** A replica stops giving turns to a silent client within this long. */
const silentMs = 5_000
/** A replica that stops this soon after the host has not passed its log on. */
const failoverMs = 2_000

export interface Risk {
  readonly cause: "all replicas" | "two replicas" | "a choice"
  readonly atMs: number
  /** Play that was first shown between these times may be undone. */
  fromMs: number
  readonly toMs: number
}

export interface Stop {
  readonly atMs: number
  readonly wasHost: boolean
  /** How many replicas that hold the match are still running. */
  readonly holders: number
}

export class Risks {
  all: Array<Risk> = []
  /** When a tab was last seen hosting. */
  hostedAtMs = 0
  /** The same for a tab that has had the time to send checkpoints. */
  sharedAtMs = 0
  private readonly lightStopsMs: Array<number> = []
  private readonly stops: Array<Stop> = []

  /** A replica has closed, crashed or frozen. */
  stopped(stop: Stop) {
    const { atMs, holders } = stop
    this.stops.push(stop)
    const together = this.stops.filter((one) => one.atMs >= atMs - failoverMs)
    const host = together.find(({ wasHost }) => wasHost)
    const add = (cause: Risk["cause"], ageMs: number, lastMs: number) =>
      this.all.push({ cause, atMs, fromMs: (host ?? stop).atMs - ageMs, toMs: lastMs + recentMs })
    const turns = 1 + this.lightStopsMs.filter((ms) => ms >= atMs - silentMs).length
    if (holders === 0) add("all replicas", recentMs + turns * turnMs, atMs)
    else if (host !== undefined && together.length > 1) add("two replicas", recentMs, host.atMs)
  }

  lightStopped(atMs: number) {
    this.lightStopsMs.push(atMs)
    for (const risk of this.all) {
      if (risk.cause === "all replicas" && risk.atMs >= this.sharedAtMs) risk.fromMs -= turnMs
    }
  }

  /** Nobody is left to continue, so the match waits for the replicas that stopped since it last had a host. */
  allStopped() {
    this.all = this.all.filter(({ atMs, cause }) => cause === "a choice" || atMs < this.hostedAtMs)
  }

  /** A player continues without the others. Either side may lose what followed that player's checkpoint. */
  chose(atMs: number, playedAtMs: number, tabs: number) {
    this.all.push({ cause: "a choice", atMs, fromMs: playedAtMs - tabs * turnMs, toMs: Infinity })
  }

  covers(shownAtMs: number) {
    return this.all.some(({ fromMs, toMs }) => fromMs <= shownAtMs && shownAtMs <= toMs)
  }
}
