/** Draws the game. This file runs in the browser and sees only what the game's `view` returns. */
import { makeBoard } from "./scene/board.js"

/** @type {import("hostless/scene").SceneModule} */
export default {
  game: { name: "my-committed", ordering: "committed" },
  goal: "Get four in a row.",
  keys: "Click a column, or press its number.",
  hands: "pointing",
  aspect: ({ rules }) => rules.columns / (rules.rows + 1),
  standings: ({ scores }) =>
    Object.entries(scores).map(([seat, score]) => ({ seat: Number(seat), score, gamesWon: 0 })),
  mount: (stage) => {
    const board = makeBoard(stage)
    let [width, said] = [0, ""]
    const drop = (column) => {
      if (column >= 0 && column < width) stage.input.set({ column })
    }
    const onKey = ({ key }) => drop(Number(key) - 1)
    addEventListener("keydown", onKey)
    board.canvas.addEventListener(
      "click",
      ({ offsetX }) => drop(Math.floor(width * offsetX / board.canvas.clientWidth))
    )
    return {
      update: ({ players, seat, view: { columns, over, rules, turn, winner } }) => {
        width = rules.columns
        board.clear(width)
        for (const [x, discs] of columns.entries()) {
          for (let y = 0; y < rules.rows; y++) {
            board.disc(x + 0.5, rules.rows - y + 0.1, 0.42, players.get(discs[y])?.color ?? `${stage.theme().quiet}33`)
          }
          board.label(x + 0.5, rules.rows + 0.87, `${x + 1}`)
        }
        const name = players.get(over ? winner : turn)?.name ?? "Nobody"
        const news = over
          ? `${name} has won. Click for another round.`
          : seat !== null && turn === seat
          ? "Your turn"
          : `${name}'s turn`
        board.label(width / 2, 0.45, news)
        if (news !== said) stage.announce(said = news)
      },
      destroy: () => {
        removeEventListener("keydown", onKey)
        board.canvas.remove()
      }
    }
  }
}
