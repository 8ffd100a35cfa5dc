/** `predictMoves`, in virtual time. */
import { Schema } from "effect"
import { assert, describe, it, vi } from "vitest"
import type { ClientError } from "../../../../src/browser/client/index.ts"
import { game, move } from "../../../../src/entries/games.ts"
import { atTable, type Table, textOf } from "./table.ts"

/** Players append letters to a text, and each privately counts their own. Applying a letter twice would show. */
const Letters = game({
  name: "letters",
  players: { max: 4 },
  State: Schema.Struct({ ticks: Schema.Int, letters: Schema.Array(Schema.Tuple(Schema.Int, Schema.String)) }),
  View: Schema.Struct({ ticks: Schema.Int, text: Schema.String }),
  PrivateView: Schema.Int,
  setup: () => ({ ticks: 0, letters: [] }),
  step: (state) => void state.ticks++,
  moves: {
    append: move(Schema.String, ({ letters }, letter, ctx) => {
      if (letter === "x") return ctx.refuse("No x.")
      letters.push([ctx.seat, letter])
    })
  },
  view: ({ letters, ticks }) => ({ ticks, text: letters.map(([, letter]) => letter).join("") }),
  privateView: ({ letters }, seat) => letters.filter(([by]) => by === seat).length,
  predictMoves: {
    append: (seen, letter) => {
      if (letter === "!") throw new Error("unpredictable")
      seen.view.text += letter
      seen.privateView++
    }
  }
})

const isResult = (body: Uint8Array) => textOf(body).includes("action-result")

const playing = async (table: Table, resultMs: number, othersMs: number) => {
  const { room, wire } = await table.join(2)
  wire.delayMsOf = (body) => isResult(body) ? resultMs : othersMs
  const seen: Array<string> = []
  room.onView(({ text }) => seen.at(-1) === `${text} ${room.privateView}` || seen.push(`${text} ${room.privateView}`))
  return { room, seen, wire }
}

const story = (title: string, tell: Parameters<typeof atTable>[1]) => it(title, atTable(Letters, tell))

describe.each([["the result", 100, 200], ["the view", 200, 100]])(
  "if %s arrives first",
  (_name, resultMs, othersMs) => {
    story("actions show at once, in order, and once", async (table, world) => {
      const { room, seen, wire } = await playing(table, resultMs, othersMs)
      const sent = [room.moves.append("a"), room.moves.append("b")]
      assert.deepEqual([room.view.text, room.privateView, room.frame().view.text], ["ab", 2, "ab"])
      await world.sleep(250)
      await Promise.all([...sent, room.moves.append("c")])
      await world.sleep(500)
      assert.deepEqual(seen, [" 0", "a 1", "ab 2", "abc 3"])
      assert.isTrue(wire.received.some(isResult))
    })

    story("a refused action is taken back before its promise rejects, and later ones stay", async (table) => {
      const { room, seen } = await playing(table, resultMs, othersMs)
      const refused = room.moves.append("x").catch(({ message }: ClientError) => [message, room.view.text])
      await room.moves.append("a")
      assert.deepEqual(await refused, ["No x.", "a"])
      assert.deepEqual(seen, [" 0", "x 1", "xa 2", "a 1"])
    })

    story("an action stays through another player's move and the loss of the client's node", async (table, world) => {
      const { room, seen } = await playing(table, resultMs, othersMs)
      const other = await table.join(0)
      await world.sleep(500)
      await other.room.moves.append("o")
      const sent = room.moves.append("a")
      await world.sleep(60)
      table.running.kill("C")
      await sent
      await world.sleep(1_000)
      assert.deepEqual(seen, [" 0", "a 1", "oa 1"])
    })
  }
)

story("the view keeps ticking under a pending action", async (table, world) => {
  const { room } = await playing(table, 400, 400)
  await world.sleep(1_000)
  const { ticks } = room.view
  const sent = room.moves.append("a")
  await world.sleep(300)
  assert.deepEqual(room.view, { ticks: ticks + 6, text: "a" })
  await sent
})

story("an action that cannot be predicted appears when it is confirmed", async (table) => {
  const logged = vi.spyOn(console, "error").mockImplementation(() => {})
  const { room, seen } = await playing(table, 100, 100)
  await Promise.all([room.moves.append("!"), room.moves.append("a"), room.moves.append(7 as never).catch(() => {})])
  assert.deepEqual(seen, [" 0", "a 1", "!a 2"])
  assert.deepEqual(logged.mock.calls.map(([, error]) => String(error)), ["Error: unpredictable"])
  logged.mockRestore()
})
