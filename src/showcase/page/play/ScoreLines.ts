/** The rows of the scoreboard. */
import type { ScenePlayer, Standing } from "../../../browser/scene/Scene.ts"

export interface ScoreLine extends ScenePlayer {
  /** Null for a player who has no score, for example before a match starts. */
  readonly score: number | null
  readonly gamesWon: number
  readonly own: boolean
}

/** One row for every seated player, best first. */
export const scoreLines = (
  players: ReadonlyArray<ScenePlayer>,
  standings: ReadonlyArray<Standing>,
  ownSeat: number | null
): ReadonlyArray<ScoreLine> =>
  players.map((player): ScoreLine => {
    const standing = standings.find(({ seat }) => seat === player.seat)
    return {
      ...player,
      score: standing?.score ?? null,
      gamesWon: standing?.gamesWon ?? 0,
      own: player.seat === ownSeat
    }
  }).sort((a, b) => b.gamesWon - a.gamesWon || (b.score ?? 0) - (a.score ?? 0) || a.seat - b.seat)
