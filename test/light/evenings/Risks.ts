/** The losses that docs/guarantees.md allows between tabs. A fault excuses only the play that it can reach. */

/** Play this recent may be on only the host and one other replica. It includes the way to a light client. */
const recentMs = 250
/** The greatest age of play that a light client's checkpoint may lack. */
export const checkpointMs = 2_500
/** A replica that stops this soon after the host has not passed its log on. */
const failoverMs = 2_000

export interface Risk {
  readonly cause: string
  readonly atMs: number
  /** Play that was first shown between these times may be undone. */
  readonly fromMs: number
  readonly toMs: number
}

export interface Stop {
  readonly atMs: number
  readonly wasHost: boolean
  /** How many replicas that hold the match are still running. */
  readonly holders: number
}

export class Risks {
  readonly all: Array<Risk> = []
  private readonly stops: Array<Stop> = []

  /** A replica has closed, crashed or frozen. */
  stopped(stop: Stop) {
    const { atMs, holders } = stop
    this.stops.push(stop)
    const together = this.stops.filter((one) => one.atMs >= atMs - failoverMs)
    const host = together.find(({ wasHost }) => wasHost)
    const add = (cause: string, ageMs: number, lastMs: number) =>
      this.all.push({ cause, atMs, fromMs: (host ?? stop).atMs - ageMs, toMs: lastMs + recentMs })
    if (holders === 0) add("the last replica has stopped", checkpointMs, atMs)
    else if (host !== undefined && together.length > 1) add("two replicas have stopped", recentMs, host.atMs)
  }

  /** A player continues without the others. Either side may lose what followed that player's checkpoint. */
  chose(atMs: number, playedAtMs: number) {
    this.all.push({ cause: "a choice", atMs, fromMs: playedAtMs - checkpointMs, toMs: Infinity })
  }

  covers(shownAtMs: number) {
    return this.all.some(({ fromMs, toMs }) => fromMs <= shownAtMs && shownAtMs <= toMs)
  }
}
