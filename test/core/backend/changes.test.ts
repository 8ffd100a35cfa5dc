import { Schema } from "effect"
import { assert, it } from "vitest"
import { closeRoom, define, emit, refuse } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { scenarios } from "./scenarios.ts"

for (const [title, scenario] of Object.entries(scenarios)) it(title, scenario)

const shop = define({
  name: "shop",
  version: 1,
  tickRate: 1,
  ordering: "tick",
  seats: { min: 1, max: 2 },
  State: Schema.Int,
  Input: Schema.Null,
  Effect: Schema.Int,
  Command: Schema.Struct({ account: Schema.String, coins: Schema.Int }),
  Summary: Schema.Literal("rich", "poor"),
  initial: () => 0,
  join: (total) => total,
  leave: (total) => total,
  step: (total) => total > 9 ? closeRoom(total) : total,
  onCommand: (total, { account, coins }, { players }) =>
    players.some(({ id }) => id === account) ? emit(total + coins, coins) : refuse("Not here."),
  summary: (total) => total > 0 ? "rich" : "poor",
  view: (total) => total,
  outcome: () => ({ standings: [], winner: null, over: false })
})

it("testRoom sends typed commands", () => {
  const room = testRoom(shop)
  const seat = room.join("Ada", { id: "ada" })
  assert.deepEqual(["bo", "ada"].map((account) => room.command({ account, coins: 10 })), ["Not here.", null])
  // @ts-expect-error -- The schema requires a number.
  assert.throws(() => room.command({ account: "ada", coins: "ten" }), /Command schema.*coins/)
  room.tick()
  assert.deepEqual([room.summary(seat), room.effects, room.isClosed], ["rich", [10], true])
})

it("define requires a rule for each schema", () => {
  assert.throws(() => define({ ...shop, onCommand: undefined } as never), /onCommand must be given together/)
  assert.throws(() => define({ ...shop, summary: undefined } as never), /Summary requires summary/)
})
