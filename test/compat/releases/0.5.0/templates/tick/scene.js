/** Draws the game. This file runs in the browser and sees only what the game's `view` returns. */
import { makeBoard } from "./scene/board.js"

/** @type {import("hostless/scene").SceneModule} */
export default {
  game: { name: "my-tick" },
  goal: "Be the first to reach the coin.",
  aspect: ({ field }) => field.width / field.height,
  standings: ({ players }) =>
    Object.entries(players).map(([seat, { score }]) => ({ seat: Number(seat), score, gamesWon: 0 })),
  // These positions are interpolated between ticks and passed as `points`. A jump beyond `snapBeyond` is not smoothed.
  track: ({ players }) => Object.fromEntries(Object.entries(players).map(([seat, { x, y }]) => [seat, [x, y]])),
  snapBeyond: 4,
  mount: (stage) => {
    const board = makeBoard(stage)
    const end = stage.input.onDirection(stage.input.set)
    let lastScore
    return {
      update: ({ players, points, seat: own, view }) => {
        board.clear(view.field.width)
        board.disc(view.coin.x + 0.5, view.coin.y + 0.5, 0.35, stage.theme().gold)
        for (const { color, name, seat } of players.values()) {
          if (points[seat] === undefined) continue
          const [x, y] = points[seat]
          if (seat === own) board.disc(x + 0.5, y + 0.5, 0.6, stage.theme().ink)
          board.disc(x + 0.5, y + 0.5, 0.5, color)
          board.label(x + 0.5, y - 0.3, name)
        }
        const score = view.players[own]?.score
        if (score > lastScore) stage.sound.play("pickUp")
        lastScore = score
      },
      destroy: () => {
        end()
        board.canvas.remove()
      }
    }
  }
}
