/** A game like Gather, as a user would write it: eight runners collect sixteen coins, and the rules change the state in place. */
const size = 1_000
const reach = 15

/** @type {(at: number, direction: number) => number} */
const moved = (at, direction) => (at + 3 * direction + size) % size

/** @param {typeof import("../../../src/entries/games.ts")} library The build's `hostless/games`. */
export const gameOf = ({ game, Schema }) => {
  const Coordinate = Schema.Int.pipe(Schema.between(0, size - 1))
  const Input = Schema.Struct({ dx: Schema.Literal(-1, 0, 1), dy: Schema.Literal(-1, 0, 1) })
  const Coin = Schema.Struct({ x: Coordinate, y: Coordinate })
  const Runner = Schema.Struct({ ...Coin.fields, ...Input.fields, score: Schema.Int })
  return game({
    name: "runners",
    tickRate: 60,
    State: Schema.Struct({ runners: Schema.Array(Runner), coins: Schema.Array(Coin) }),
    Input,
    setup: () => ({
      runners: Array.from({ length: 8 }, (_, at) => ({ x: 120 * at, y: 500, dx: 0, dy: 0, score: 0 })),
      coins: Array.from({ length: 16 }, (_, at) => ({ x: 60 * at, y: 383 * at % size }))
    }),
    step: ({ coins, runners }, inputs, ctx) => {
      for (const { input, seat } of inputs) Object.assign(runners[seat - 1] ?? {}, input)
      for (const runner of runners) {
        runner.x = moved(runner.x, runner.dx)
        runner.y = moved(runner.y, runner.dy)
        for (const coin of coins) {
          if (Math.abs(coin.x - runner.x) >= reach || Math.abs(coin.y - runner.y) >= reach) continue
          runner.score++
          coin.x = ctx.random.int(0, size - 1)
          coin.y = ctx.random.int(0, size - 1)
        }
      }
    },
    ahead: ({ coins, runners }) => ({
      runners: runners.map(({ dx, dy, score, x, y }) => ({ x: moved(x, dx), y: moved(y, dy), dx, dy, score })),
      coins
    })
  })
}
