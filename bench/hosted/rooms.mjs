/** The game rules that the other servers share with hostless, so that only the hosting differs. */
import { gatherPlay } from "../../dist/showcase/games/gather/Rules.js"
import { pongPlay } from "../../dist/showcase/games/pong/Rules.js"

const game = { gather: gatherPlay, pong: pongPlay }[process.argv[2]]
const seats = Number(process.argv[3])
export const hz = Number(process.argv[4])

export class Match {
  state = game.initial(1, game === pongPlay ? { seats, points: 99 } : undefined)
  /** The last input number of each seat. */
  applied = new Map()
  #inputs = []

  get hasInputs() {
    return this.#inputs.length > 0
  }

  join() {
    const seat = this.applied.size + 1
    this.applied.set(seat, 0)
    this.state = game.join(this.state, seat)
    return seat
  }

  input(seat, [number, input]) {
    this.applied.set(seat, number)
    this.#inputs.push({ seat, input })
  }

  /**
   * Runs one tick, then calls `place(id, x, y, score)` for every object that clients draw. A player's id is its seat.
   */
  tick(place) {
    this.state = game.step(this.state, this.#inputs.splice(0))
    const { ball, gatherables, paddles, players, scoreboard, scores } = this.state
    for (let seat = 1; seat <= this.applied.size; seat++) {
      if (ball) place(seat, paddles[seat].at, 0, scores[seat])
      else place(seat, players[seat].x, players[seat].y, scoreboard[seat].score)
    }
    if (ball) place(seats + 1, ball.x, ball.y, 0)
    else gatherables.forEach(({ x, y }, at) => place(seats + 1 + at, x, y, 0))
  }
}
