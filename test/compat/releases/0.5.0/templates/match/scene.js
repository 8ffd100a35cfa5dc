/** Draws the game. This file runs in the browser and sees only what the game's `view` returns. */
import { makeBoard } from "./scene/board.js"

/** @type {import("hostless/scene").SceneModule} */
export default {
  game: { name: "my-match" },
  goal: "Push the others off the ice.",
  aspect: 1,
  roomOptions: {
    defaults: { seats: 2 },
    choices: [{ option: "seats", label: "Players", choices: [2, 3, 4].map((value) => ({ label: `${value}`, value })) }]
  },
  winner: ({ winner }) => winner,
  standings: ({ players }) =>
    Object.entries(players).map(([seat, { score }]) => ({ seat: Number(seat), score, gamesWon: 0 })),
  // These positions are interpolated between ticks and passed as `points`. A jump beyond `snapBeyond` is not smoothed.
  track: ({ players }) => Object.fromEntries(Object.entries(players).map(([seat, { x, y }]) => [seat, [x, y]])),
  snapBeyond: 25,
  mount: (stage) => {
    const board = makeBoard(stage)
    const end = stage.input.onDirection(stage.input.set)
    let lastIce
    return {
      update: ({ players, points, seat: own, view: { ice, rules } }) => {
        const middle = rules.ice + rules.body
        board.clear(2 * middle)
        board.disc(middle, middle, ice, "#7cc4f055")
        for (const { color, name, seat } of players.values()) {
          if (points[seat] === undefined) continue
          const [x, y] = points[seat].map((value) => middle + value)
          if (seat === own) board.disc(x, y, rules.body + 1, stage.theme().ink)
          board.disc(x, y, rules.body, color)
          board.label(x, y - rules.body - 4, name)
        }
        if (ice > lastIce) stage.sound.play("fall")
        lastIce = ice
      },
      destroy: () => {
        end()
        board.canvas.remove()
      }
    }
  }
}
