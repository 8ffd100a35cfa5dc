/** The browser scene for Pong: glowing paddles on a dark court. */
import type Phaser from "phaser"
import {
  defineScene,
  type Direction,
  type Frame,
  type MountedScene,
  type Stage
} from "../../../../browser/scene/Scene.ts"
import { type Board, boardOf, isAcross, type Side } from "../../../games/pong/Board.ts"
import type { PongInput, PongView } from "../../../games/pong/Schemas.ts"
import { dark } from "../../theme.ts"
import { mountDrawing } from "../mountDrawing.ts"
import { aspectOf, isPortrait } from "../portrait.ts"
import { Court } from "./Court.ts"
import { pongDescription } from "./description.ts"
import type { PongFrame } from "./look.ts"

const { height, width } = boardOf(2)

const uprightBoard: Board = { width: height, height: width }

/**
 * A two-player match turned for an upright phone, with the player's own paddle at the bottom. Up in the game is always
 * left on the screen, so a paddle's position and direction along its side keep their values.
 */
const upright = (frame: Frame<PongView>): Frame<PongView> => {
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

/** Projects a direction onto a side. */
const moveOf = ({ dx, dy }: Direction, side: Side): PongInput["move"] => isAcross(side) ? dy : dx

const mount = (stage: Stage<PongInput>): MountedScene<PongView> => {
  let board: Board = boardOf(2)
  let scene: Phaser.Scene | null = null
  let court: Court | null = null
  let side: Side | null = null
  let wanted: PongInput["move"] = 0
  let phase: PongView["phase"] | null = null
  let isAway = false
  const drawing = mountDrawing<PongView>(stage, dark.page, (ready) => {
    scene = ready
    court = new Court(ready, stage, board)
    return {
      update: (frame) => court?.update(frame),
      restyle: () => court?.restyle()
    }
  })
  const steer = (direction: Direction): void => {
    const move = side === null ? 0 : moveOf(direction, side)
    if (side === null || move === wanted) return
    wanted = move
    stage.input.set({ move })
  }
  const endDirections = stage.input.onDirection(steer)
  /**
   * Resends the current direction when the host may have a different one: after getting a side, at the start of a new
   * match, and after an absence during which a bot may have moved the paddle.
   */
  const take = ({ players, seat, view }: PongFrame): void => {
    const own = seat === null ? undefined : view.paddles[seat]
    const wasAway = isAway
    isAway = seat !== null && players.get(seat)?.away === true
    const fresh = (own?.side ?? null) !== side || (phase === "over" && view.phase !== "over") || (wasAway && !isAway)
    phase = view.phase
    if (!fresh) return
    side = own?.side ?? null
    wanted = own?.move ?? 0
    steer(stage.input.direction)
  }
  return {
    ...drawing,
    update: (given) => {
      const isUpright = given.view.seats === 2 && scene !== null && isPortrait(scene.scale)
      const frame = isUpright ? upright(given) : given
      take(frame)
      board = isUpright ? uprightBoard : boardOf(frame.view.seats)
      if (court !== null && scene !== null && court.board !== board) {
        for (const child of scene.children.list.slice()) child.destroy()
        court = new Court(scene, stage, board)
      }
      drawing.update(frame)
    },
    destroy: () => {
      endDirections()
      drawing.destroy()
    }
  }
}

export const pongScene = defineScene<PongInput, PongView>({
  ...pongDescription,
  aspect: ({ seats }) => aspectOf(boardOf(seats)),
  mount
})
