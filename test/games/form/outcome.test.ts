/** What a game says about its standings, and shows before its first match. */
import { assert, it } from "vitest"
import { game, Random, Schema } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"

const players = ["Ada", "Bo"]
const State = Schema.Struct({ n: Schema.Int })
const base = { State, setup: () => ({ n: 0 }) }

it.each([[2, 1, 2], [0, 5, null]])(
  "the first of a ranked list wins, with %i games and %i points",
  (gamesWon, score, winner) => {
    const standings = [{ seat: 2, score, gamesWon }, { seat: 1, score: 5, gamesWon: 0 }]
    const room = testRoom(game({ ...base, scores: () => standings, moves: { end: (_, ctx) => ctx.end() } }), {
      players
    })
    assert.deepEqual(room.outcome, { standings, winner: null, over: false })
    room.moves(1).end()
    assert.equal(room.result!.winner, winner)
  }
)

it("names a round's winner while play continues", () => {
  const room = testRoom(
    game({ ...base, roundWinner: ({ n }) => n || null, moves: { win: (state, { seat }) => state.n = seat } }),
    { players }
  )
  room.moves(2).win()
  assert.deepEqual([room.outcome, room.result], [{ standings: [], winner: 2, over: false }, null])
})

it("shows lobbyView until the first match, whose setup gets a new seed each time", () => {
  const room = testRoom(
    game({
      State,
      players: { min: 2 },
      Options: State,
      defaults: { n: 7 },
      lobbyView: (options) => options,
      setup: ({ seed }) => ({ n: Random.nextInt(Random.make(seed), 1e9)[0] }),
      moves: { end: (_, ctx) => ctx.end() }
    }),
    { players, start: false }
  )
  const seen = [room.view.n]
  for (const _ of [1, 2]) {
    room.start()
    seen.push(room.view.n)
    room.moves(1).end()
  }
  assert.deepEqual([seen[0], new Set(seen).size], [7, 3])
})
