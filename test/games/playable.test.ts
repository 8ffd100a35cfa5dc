/** Rules that would lose stored play or reveal hidden state. `game` accepts them, and whatever starts new play refuses them. */
import { createServer } from "node:http"
import { assert, expect, it } from "vitest"
import { ownState } from "../../src/core/room/context/OwnState.ts"
import { playProblem } from "../../src/core/room/Playable.ts"
import * as Room from "../../src/core/room/Room.ts"
import { type AnyGame, type Context, game, Schema } from "../../src/entries/games.ts"
import { attach } from "../../src/server/attach/index.ts"
import { games } from "../../src/showcase/games/BuiltIn.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { reignOf } from "../core/logs.ts"
import type { Definition } from "../setup/definition.ts"

const gameWith = (changes: Definition): AnyGame =>
  game({ State: Schema.Struct({ x: Schema.Int }), setup: () => ({ x: 0 }), ...changes } as never)
const same = (old: unknown) => old

it.each<[Definition, RegExp]>([
  [{ version: 2 }, /add migrations: \{ 1: .* add startsAfreshAt: 2\.$/],
  [{ version: 2, migrations: {} }, /no migration from version 1/],
  [{ version: 2, lifetime: { roomMs: 60_000 } }, /no migration from version 1/],
  [{ version: 3, startsAfreshAt: 2 }, /add migrations: \{ 2: .* add startsAfreshAt: 3\.$/],
  [{ version: 3, migrations: { 2: same } }, /add migrations: \{ 1: .* add startsAfreshAt: 2\.$/],
  [{ prediction: true, view: same }, /remove prediction\. .* remove view/],
  [{ prediction: { inputDelayTicks: 1 }, view: same }, /including what view leaves out/]
])("testRoom and attach refuse %o", async (changes, message) => {
  const rules = gameWith(changes)
  assert.throws(() => testRoom(rules), message)
  await expect(attach(createServer(), { game: rules, dataDir: "unused" })).rejects.toThrow(message)
})

it.each<Definition>([
  { version: 2, startsAfreshAt: 2 },
  { version: 2, migrations: { 1: same } },
  { version: 3, startsAfreshAt: 2, migrations: { 2: same } },
  { prediction: false, view: same }
])("testRoom accepts %o", (changes) => {
  assert.deepEqual(testRoom(gameWith(changes), { players: ["Ada"] }).state, { x: 0 })
})

it("the built-in games can be played", () => {
  assert.isEmpty(Object.values(games).flatMap((one) => playProblem(one) ?? []))
})

const whispering = gameWith({
  prediction: true,
  Event: Schema.String,
  join: (state: { x: number }, ctx: Context & { readonly seat: number }) => {
    state.x++
    ctx.announce("psst", { to: ctx.seat })
  }
})

it("an event for one seat fails under prediction", () => {
  assert.throws(() => testRoom(whispering, { players: ["Ada"] }), /every client computes every event/)
})

it("a log of 0.6.0 with such an event still applies", () => {
  const reign = reignOf(1)
  const profile = { name: "Ada", color: "#ff0000" }
  const state = [
    { _tag: "opened", room: "table", seed: 1 },
    { _tag: "seated", seat: 1, tokenHash: "a".repeat(64), profile, node: reign.host }
  ].reduce<Room.RoomState | null>(
    (now, draft) => Room.apply(whispering, now, Room.numbered(draft as never, now), reign) as Room.RoomState,
    null
  )!
  assert.deepEqual([ownState(state.game), state.seatEvents?.[1]?.last], [{ x: 1 }, 1])
})
