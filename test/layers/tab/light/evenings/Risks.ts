/** The losses that docs/guarantees.md allows between tabs. Only a player's choice excuses that of a move, and only if it can reach it. */

/** Light clients get checkpoints in turn, so each of them may put the rest this much further behind. */
const turnMs = 500

/** Play that was first shown between these times may be undone. */
export interface Risk {
  readonly fromMs: number
  toMs: number
}

export class Risks {
  readonly all: Array<Risk> = []

  /** A player continues without the others. Either side may lose what followed that player's copy, until they meet. */
  chose(playedAtMs: number, tabs: number) {
    this.all.push({ fromMs: playedAtMs - tabs * turnMs, toMs: Infinity })
  }

  /** Both members of the pair die together. The last second of plain ticks may be lost, but no move. */
  diedTogether() {
    this.all.push({ fromMs: Infinity, toMs: Infinity })
  }

  /** Everybody has played under one host for a while. */
  met(atMs: number) {
    for (const risk of this.all) risk.toMs = Math.min(risk.toMs, atMs)
  }

  covers(shownAtMs: number) {
    return this.all.some(({ fromMs, toMs }) => fromMs <= shownAtMs && shownAtMs <= toMs)
  }
}
