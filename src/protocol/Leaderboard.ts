/** A leaderboard as pages and backends read it. `Players.ts` has its schemas. */

export interface LeaderboardEntry {
  /** From 1. Players with the same score share a rank. */
  readonly rank: number
  /** False if the rank is an estimate, as it may be below the first 2,000. */
  readonly isExact: boolean
  /** The name that the backend has set, or else the one with which the player last signed in or took a seat. */
  readonly name: string
  readonly score: number
  /** Whether this is the player who is reading, or the account that a backend has named. */
  readonly isOwn: boolean
}

export interface Leaderboard {
  /** Highest score first. */
  readonly entries: ReadonlyArray<LeaderboardEntry>
  /** Pass it as `after` for the next page. Null on the last one. */
  readonly next: string | null
  /** Set while the players are being ranked again after a deploy. Until then, some scores are by the earlier rules. */
  readonly isRebuilding?: true
}
