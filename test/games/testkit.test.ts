import { Schema } from "effect"
import { assert, expect, it } from "vitest"
import { game, Gather, move, withoutDraft } from "../../src/entries/games.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { notebook, type Notes, scribbling } from "../layers/hosting/actions/notebook.ts"

const players = ["Ada", "Bo"]

it("applies inputs on the next tick in the order of seats, or at once in a committed game", () => {
  const [ticking, committed] = (["tick", "committed"] as const).map((ordering) =>
    testRoom(notebook(ordering), { players })
  )
  for (const room of [ticking!, committed!]) for (const seat of [2, 1]) room.input(seat, { note: seat })
  assert.deepEqual([ticking!.view, committed!.view], [{}, { inputs: [2, 1] }])
  ticking!.tick()
  assert.deepEqual(ticking!.view, { inputs: [1, 2] })
})

it("applies the actions of players, spectators and bots, and returns refusals", () => {
  const room = testRoom(scribbling("tick"), { players })
  assert.deepEqual([room.moves(1).write({ note: 7 }), room.moves("Cy").write({ note: 1 })], ["7 is unlucky.", null])
  room.addBot(2)
  room.tick(3)
  assert.deepEqual(room.view, { Cy: [1], 2: [1, 2, 3] })
})

it("repeats with the same seed", () => {
  const [first, again, other] = [1, 1, 2].map((seed) => {
    const room = testRoom(Gather, { players, seed })
    room.addBot(1)
    room.tick(300)
    return room.state
  })
  assert.deepEqual(first, again)
  assert.notDeepEqual(first, other)
})

it("throws at the mistakes of a test or of the rules", () => {
  const game = notebook("tick")
  const room = testRoom(game, { players })
  expect(() => room.input(3, { note: 1 })).toThrow("Seat 3 is empty")
  expect(() => room.input(1, { note: 0.5 })).toThrow(/note/)
  expect(() => testRoom(game, { players: [...players, ...players] })).toThrow("All 3 seats are taken")
  const stepping = (step: (notes: Notes) => Notes) => () =>
    testRoom(notebook("tick", { step: withoutDraft(step) })).tick()
  expect(stepping((notes) => Object.assign(notes, { a: [] }))).toThrow(/step has changed state\.a in place/)
  expect(stepping(() => ({ a: [0.5] }))).toThrow(/state after step does not match/)
})

const dayMs = 86_400_000
const Diary = Schema.Array(Schema.String)
const diary = game({
  name: "diary",
  version: 3,
  tickRate: 30,
  players: { min: 1, max: 2 },
  State: Schema.Struct({ lines: Diary }),
  Effect: Schema.Struct({ to: Schema.String }),
  Options: Schema.Struct({ lines: Schema.Int }),
  defaults: { lines: 6 },
  migrations: {
    1: (text) => text.split(" "),
    2: { state: (lines) => ({ lines }), effect: (to) => ({ to }) }
  },
  setup: () => ({ lines: [] }),
  moves: { wait: move(Schema.Number, (_, ms, ctx) => ctx.after(ms, "deadline")) },
  onWake: ({ lines }, sleptMs, ctx) => lines.push(`slept ${sleptMs / dayMs}`) >= 6 && ctx.end(),
  timers: {
    deadline: ({ lines }, ctx) => {
      lines.push("deadline")
      ctx.after(dayMs, "deadline")
    }
  },
  view: ({ lines }) => lines.map((line) => line[0]!.toUpperCase() + line.slice(1))
})

it("wakes at each deadline while it sleeps, until the match is over", () => {
  const room = testRoom(diary, { players })
  room.moves(1).wait(2 * dayMs)
  room.sleep(3.5 * dayMs)
  assert.deepEqual(room.view, ["Slept 2", "Deadline", "Slept 1", "Deadline", "Slept 0.5"])
  assert.equal(room.deadlineInMs, dayMs / 2)
  room.sleep(9 * dayMs)
  assert.deepEqual([room.view.slice(5), room.deadlineInMs], [["Slept 0.5"], null])
})

it("reaches a near deadline in ticks, and refuses impossible times", () => {
  const room = testRoom(diary, { players })
  room.moves(1).wait(1_000)
  room.tick(29)
  assert.deepEqual(room.view, [])
  room.tick()
  room.moves(1).wait(0)
  room.sleep(900)
  assert.deepEqual(room.view, ["Deadline", "Deadline"])
  expect(() => room.moves(1).wait(-1)).toThrow("ctx.after takes from 0 ms up to a year")
  expect(() => room.sleep(NaN)).toThrow("but got NaN")
})

it("continues a saved match through its migrations, with a node's checks", () => {
  const room = testRoom(diary, { players, saved: { version: 1, state: "dear diary", effects: ["Ada"] } })
  assert.deepEqual([room.view, room.seats, room.effects], [["Dear", "Diary"], [1, 2], [{ to: "Ada" }]])
  assert.equal(room.moves(2).wait(5), null)
  for (
    const [saved, problem] of [
      [{ version: 1, state: 7 }, "migrations[1] threw TypeError"],
      [{ version: 2, state: ["a", 7] }, "lines.1"],
      [{ version: 2, state: [""] }, "view, privateView or scores threw"],
      [{ version: 2, state: [], options: { lines: "many" } }, "options do not match"],
      [{ version: 2, state: [], effects: [7] }, "waiting effect"],
      [{ version: 3, state: [] }, "no migration from version 3"]
    ] as const
  ) expect(() => testRoom(diary, { players, saved })).toThrow(problem)
})
