/** The description of Pong that the browser and the terminal share. */
import type { SceneDescription } from "../../../../browser/scene/Scene.ts"
import { boardOf } from "../../../games/pong/Board.ts"
import { internetLagMs } from "../../../games/pong/LateHits.ts"
import { Pong } from "../../../games/pong/Pong.ts"
import type { PongInput, PongView } from "../../../games/pong/Schemas.ts"
import { words } from "../../words/words.ts"
import { paddleDepth, placeAt } from "./look.ts"

/** The scoreboard shows pips for matches of up to this many points. */
const marksMax = 10

export const pongDescription: SceneDescription<PongInput, PongView> = {
  game: Pong,
  aspect: ({ seats }) => {
    const { height, width } = boardOf(seats)
    return width / height
  },
  scoreMax: ({ points }) => points > 1 && points <= marksMax ? points : null,
  goal: ({ points }) => words.pong.goal(points),
  keys: ({ seats }) => seats === 2 ? words.pong.keysOfTwo : words.pong.keys,
  roomOptions: {
    defaults: { seats: 2, points: 5, absence: "bot" },
    choices: [
      { option: "seats", label: words.pong.players, choices: [2, 3, 4].map((value) => ({ label: `${value}`, value })) },
      {
        option: "points",
        label: words.pong.points,
        choices: [3, 5, 7, 11].map((value) => ({ label: `${value}`, value }))
      },
      {
        option: "absence",
        label: words.pong.absence,
        choices: [{ label: words.pong.botPlays, value: "bot" }, { label: words.pong.forfeits, value: "forfeit" }]
      },
      {
        option: "lagMs",
        label: words.pong.lag,
        choices: [{ label: words.pong.lagOn, value: internetLagMs }, { label: words.pong.lagOff, value: 0 }]
      }
    ]
  },
  snapBeyond: 150,
  predicts: "everything",
  // Six ticks. Up to that, prediction can correct itself by slowing down, so the ball never flies backwards.
  aheadMsMax: 100,
  track: ({ ball, paddles, seats }) => {
    const board = boardOf(seats)
    const points: Record<string, readonly [number, number]> = { ball: [ball.x, ball.y] }
    for (const seat of Object.keys(paddles)) {
      const { at, side } = paddles[seat]!
      points[seat] = placeAt(side, board, paddleDepth, at)
    }
    return points
  },
  standings: ({ scores, winner }) =>
    Object.keys(scores).map((seat) => ({
      seat: Number(seat),
      score: scores[seat]!,
      gamesWon: Number(seat) === winner ? 1 : 0
    }))
}
