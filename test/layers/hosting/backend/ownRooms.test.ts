/** A signed-in player's list of rooms. */
import { Schema } from "effect"
import { assert, it, onTestFinished, vi } from "vitest"
import { listOwnRooms } from "../../../../src/browser/client/index.ts"
import { move } from "../../../../src/entries/games.ts"
import { type AuthRequest, refuse } from "../../../../src/server/index.ts"
import { failureOf, withGuests } from "../../../matrix/guests.ts"
import { slow } from "../../../setup/slow.ts"
import { Note, notebook } from "../actions/notebook.ts"

const dayMs = 86_400_000
const game = notebook("tick", {
  lifetime: { roomMs: 30 * dayMs },
  moves: {
    write: move(Note, (notes, { note }, ctx) => {
      notes.all = [note]
      ctx.after(dayMs, "turn")
    })
  },
  timers: { turn: () => {} },
  Summary: Schema.Struct({ seat: Schema.Int }),
  summary: (_notes, seat) => ({ seat })
})
const onAuth = ({ token }: AuthRequest) => token === null ? refuse("Members only.") : { id: token, name: token }

for (const [way, test] of [["Raft", it], ["runners", slow(it)]] as const) {
  test(`lists an account's rooms on ${way}, and each can be joined`, () =>
    withGuests(way, game, { onAuth }, async (guests, world) => {
      const bo = await guests.join({ token: "bo", room: "den" })
      await guests.join({ token: "bo", room: "hall" })
      const ids: Array<string> = []
      for (const where of [{ unlisted: true }, { room: "den" }, { quickMatch: true }]) {
        const room = await guests.join({ token: "ada", ...where })
        await room.moves.write({ note: ids.push(room.id) })
        room.close()
      }
      await world.sleep(way === "runners" ? 12_000 : 500)
      const rooms = await guests.list({ token: "ada" })
      assert.deepEqual(rooms.map(({ code, id }) => [id, code !== null]), ids.map((id, at) => [id, at === 0]))
      assert.deepEqual(rooms[1]!.players, [{ seat: 1, name: "bo" }, { seat: 2, name: "ada" }])
      assert.deepEqual(rooms.map(({ summary }) => summary), [{ seat: 1 }, { seat: 2 }, { seat: 1 }])
      const open = []
      for (const [at, { deadlineAtMs, id, seat }] of rooms.entries()) {
        assert.closeTo(deadlineAtMs! - Date.now(), dayMs, 30_000)
        const room = await guests.join({ token: "ada", room: id, create: false, entrance: 0 })
        open.push(room)
        assert.deepEqual([room.seat, room.view], [seat, { all: [at + 1] }])
      }
      open[1]!.close()
      await world.sleep(200)
      assert.deepEqual([open.map(({ seat }) => seat), bo.players[1]!.away], [[1, 2, 1], true])
      assert.deepEqual(await guests.list({ token: "cy" }), [])
      assert.equal(await failureOf(guests.list()), "auth: Members only.")

      const stranger = guests.raw()
      stranger.send({ _tag: "find", id: 1, wanted: { _tag: "own" } })
      await world.sleep(100)
      assert.equal(stranger.heard.at(-1)!.result!.reason, "auth")
    }))
}

slow(it)(
  "waits for runners that are restarting",
  () =>
    withGuests("runners", game, { onAuth }, async (guests, world) => {
      const room = await guests.join({ token: "ada", room: "den" })
      room.close()
      await world.sleep(12_000)
      guests.running.kill("A", "B", "C")
      await world.sleep(2_000)
      const [rooms] = await Promise.all([guests.list({ token: "ada" }), guests.running.start("A", "B", "C")])
      assert.deepEqual(rooms.map(({ id }) => id), ["den"])

      guests.running.kill("A", "B", "C")
      await world.sleep(2_000)
      assert.match(await failureOf(guests.list({ token: "ada" })), /^unreachable: The servers cannot list rooms/)
    })
)

slow(it)("says that the list needs accounts", () =>
  withGuests("Raft", game, null, async (guests) => {
    assert.match(await failureOf(guests.list({ token: "ada" })), /^invalid: .* has no onAuth/)
  }))

it("says that the list needs a server", async () => {
  vi.stubGlobal("location", { href: "https://game.example/" })
  vi.stubGlobal("document", { querySelector: () => ({ content: "hostless-0/" }) })
  onTestFinished(() => void vi.unstubAllGlobals())
  assert.match(await failureOf(listOwnRooms({ game })), /^invalid: .* between tabs/)
})
