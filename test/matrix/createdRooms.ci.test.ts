/** What players and strangers see of a room that the backend has created. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import type { ClientError } from "../../src/browser/client/index.ts"
import type { PlayerContext } from "../../src/entries/games.ts"
import { definitionWith, gameWith, type State } from "./game.ts"
import { story } from "./ways.ts"

const id = "0b9f6c1e-7a52-4d38-9c44-5e1f2a3b4c5d"
const seats = [{ account: "ada" }, { account: "bo" }]
const hooks = { onAuth: ({ token }: { readonly token: string | null }) => ({ id: token! }) }
const reasonOf = (call: Promise<unknown>) => call.then(() => null, ({ reason }: ClientError) => reason)

const moves = {
  ...definitionWith([]).moves,
  win: (state: State, ctx: PlayerContext) => {
    state.winner = ctx.seat
    ctx.close()
  }
}
const game = gameWith(["sleeping"], { moves, Command: Schema.Literal("gift"), onCommand: () => {} })

for (const way of ["peers", "runners"] as const) {
  it(`a created room admits only its accounts, until it is over: ${way}`, () =>
    story(way, game, hooks, async (running, world) => {
      const enter = (token: string, spectate = false) => running.visit(token, { room: id, token, spectate })
      const attempts = async (token: string) => [await reasonOf(enter(token, true)), await reasonOf(enter(token))]
      await running.backend().create({ id, seats })
      assert.deepEqual(await attempts("cy"), ["locked", "locked"])
      const [bo, ada] = [await enter("bo"), await enter("ada")]
      assert.deepEqual([ada.seat, bo.seat, await reasonOf((ada as ConnectedRoom).sendMove("gift"))], [1, 2, "invalid"])
      assert.deepEqual(await attempts("cy"), ["locked", "locked"])

      const errors: Array<string> = []
      bo.onError(({ reason }) => errors.push(reason))
      await running.backend().remove(id, "bo")
      await ada.moves.note!(1)
      await world.sleep(500)
      assert.deepEqual([errors, bo.view.notes, await attempts("bo")], [["removed"], [], ["removed", "removed"]])

      await running.backend().end(id)
      assert.deepEqual([await reasonOf(ada.moves.note!(2)), ada.match?.stage], ["refused", "over"])
    }, { limitMs: 40_000 }))

  it(`a move closes its room, which no player can open again: ${way}`, () =>
    story(way, game, hooks, async (running, world) => {
      await running.backend().create({ id, seats })
      const ada = await running.visit("ada", { room: id, token: "ada" })
      const errors: Array<string> = []
      ada.onError(({ reason }) => errors.push(reason))
      assert.isNull(await reasonOf(ada.moves.win!()))
      await world.sleep(3_000)
      assert.deepEqual([errors, ada.view.winner, await reasonOf(ada.join())], [["closed"], 1, "no-room"])
    }, { limitMs: 40_000 }))
}

for (const way of ["Raft", "runners", "committed"] as const) {
  const rules = gameWith(way === "committed" ? [way] : [], { moves })
  it(`everybody sees the move that closes an ordinary room: ${way}`, () =>
    story(way, rules, null, async (running, world) => {
      const rooms = [await running.visit("Ada"), await running.visit("Bo"), await running.visit("Cy")]
      const ends: Array<string> = []
      for (const room of rooms) room.onError(({ reason }) => ends.push(`${reason} ${room.view.winner}`))
      assert.isNull(await reasonOf(rooms[0]!.moves.win!()))
      await world.sleep(2_000)
      assert.deepEqual(ends, ["closed 1", "closed 1", "closed 1"])
    }, { limitMs: 40_000 }))
}
