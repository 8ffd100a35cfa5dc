/** The rules' side of effects and lobbies, without a node. */
import { assert, it } from "vitest"
import * as QuickMatch from "../../../../src/core/room/QuickMatch.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { type AnyGame, type ContextGame, type LobbyContext, Pong } from "../../../../src/entries/games.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"
import type { MatchRequest } from "../../../../src/protocol/QuickMatch.ts"
import { defineServer } from "../../../../src/server/index.ts"
import * as BotMatch from "../../../../src/tools/simulation/BotMatch.ts"
import { testRoom } from "../../../../src/tools/testkit/index.ts"
import { market, shop } from "./shop.ts"

const reign = { epoch: 1, host: "00000000-0000-4000-8000-000000000000" } as never
const opened = (game: AnyGame, more = {}) =>
  Room.apply(game, null, { _tag: "opened", seq: 1, room: "a", seed: 1, ...more } as never, reign) as Room.RoomState

it("the test kit shows effects, answers them, and follows the lobby and removals", () => {
  const room = testRoom(shop as ContextGame, {
    players: ["Ada", "Bo"],
    options: { size: 3 },
    lobby: [[2, { move: "pick", arg: "red" }]]
  })
  room.join("Cy", { id: "cy", data: { rank: 2 } })
  room.moves(1).buy({ item: 5 })
  assert.deepEqual(room.effects, [{ seat: 1, item: 5, sale: 0 }])
  assert.throws(() => room.answer({ ok: true, value: 0.5 }), /Answer schema/)
  room.answer({ ok: true, value: 50 })
  room.moves(1).kick({ seat: 2 })
  assert.deepInclude(room.view, { log: ["5: 50"], teams: { 2: "red" }, ids: { 1: "undefined/undefined", 3: "cy/2" } })
  assert.deepEqual([room.seats, room.effects], [[1, 3], []])
})

it.each<[(ctx: LobbyContext) => void, RegExp]>([
  [(ctx) => ctx.emit({ item: "x" }), /does not match the game's Effect schema/],
  [(ctx) => {
    for (let sale = 0; sale < 1_025; sale++) ctx.emit({ seat: 1, item: 1, sale })
  }, /more effects at once/],
  [(ctx) => ctx.setOptions({ size: 2 }), /Only the lobby's moves and timers/],
  [(ctx) => ctx.refuse("No."), /Only a move or a command can refuse, not step/]
])("a wrong command names its cause: %#", (mistake, cause) => {
  const game = market("tick", { step: (_state, _inputs, ctx) => mistake(ctx as LobbyContext) })
  const state = opened(game, { salt: "0".repeat(32) })
  assert.throws(() => Room.apply(game, state, Room.numbered({ _tag: "tick", inputs: [] }, state), reign), cause)
})

it("game and defineServer refuse what cannot work", () => {
  assert.throws(() => market("tick", { actionBytesMax: 20_000 }), /from 1 to 15360/)
  assert.throws(() => market("tick", { lobby: { moves: {} } }), /lobby requires players.min/)
  assert.throws(() => defineServer({ onauth: () => {} } as never), /onauth is not a hook/)
  assert.throws(() => defineServer({}), /no hooks/)
})

it("a room that uses none of this has no further fields, and a recorded match needs no handler", () => {
  assert.doesNotHaveAnyKeys(opened(Pong, { options: Pong.match.defaults }), ["outbox", "fillings", "commands"])
  assert.isNotEmpty(BotMatch.record(market("tick"), { seconds: 300 }))
})

it("a repeated request keeps its reservation, which expires, and a stale report changes nothing", () => {
  const options = { size: 2 }
  const ask = (id: string, atMs: number) =>
    ({ _tag: "reserve", id: id.repeat(16), options, except: null, fresh: id as RoomId, atMs }) as const
  const after = (...requests: ReadonlyArray<MatchRequest>) =>
    requests.reduce((all, one) => QuickMatch.matters(shop, all, one) ? QuickMatch.after(shop, all, one) : all, [])
  const roomOf = (...requests: ReadonlyArray<MatchRequest>) => QuickMatch.roomOf(after(...requests), requests.at(-1))
  const report = (seq: number, seated: string, atMs: number) => (
    { _tag: "report", room: "a", options, seq, seated: [...seated].map((id) => id.repeat(16)), isOpen: true, atMs }
  )
  assert.equal(roomOf(ask("a", 0), ask("a", 1), ask("b", 2)), "a")
  assert.equal(roomOf(ask("a", 0), ask("b", 1), report(5, "a", 6_000), ask("c", 9_000)), "c")
  assert.equal(roomOf(ask("a", 0), ask("b", 1), report(5, "a", 6_000), ask("c", 11_000)), "a")
  assert.equal(roomOf(ask("a", 0), report(6, "ab", 1), report(5, "a", 2), ask("c", 3)), "c")
})
