/** A two-player match turned for an upright phone, with the player's own paddle at the bottom. */
import { type Board, boardOf, type Side } from "../../../../games/pong/Board.ts"
import type { PongView } from "../../../../games/pong/Schemas.ts"
import type { Frame } from "../../../Scene.ts"

const { height, width } = boardOf(2)

export const uprightBoard: Board = { width: height, height: width }

/** Up in the game is always left on the screen, so a paddle's position and direction along its side keep their values. */
export const upright = (frame: Frame<PongView>): Frame<PongView> => {
  const { points, seat, view } = frame
  const bottom: Side = seat !== null && view.paddles[seat]?.side === "left" ? "left" : "right"
  const sideOf = (side: Side): Side => side === bottom ? "bottom" : "top"
  const down = (x: number): number => bottom === "left" ? width - x : x
  const { vx, vy, x, y } = view.ball
  return {
    ...frame,
    points: Object.fromEntries(Object.entries(points).map(([name, [x, y]]) => [name, [y!, down(x!)]])),
    view: {
      ...view,
      ball: { x: y, y: down(x), vx: vy, vy: bottom === "left" ? -vx : vx },
      goal: view.goal && { ...view.goal, side: sideOf(view.goal.side) },
      paddles: Object.fromEntries(
        Object.entries(view.paddles).map(([key, paddle]) => [key, { ...paddle, side: sideOf(paddle.side) }])
      )
    }
  }
}
