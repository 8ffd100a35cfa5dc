import { Schema } from "effect"
import { assert, it } from "vitest"
import { game } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { scenarios } from "./scenarios.ts"

for (const [title, scenario] of Object.entries(scenarios)) it(title, scenario)

const shop = game({
  tickRate: 1,
  State: Schema.Struct({ total: Schema.Int }),
  Effect: Schema.Int,
  Command: Schema.Struct({ account: Schema.String, coins: Schema.Int }),
  Summary: Schema.Literal("rich", "poor"),
  setup: () => ({ total: 0 }),
  step: ({ total }, _, ctx) => total > 9 && ctx.close(),
  onCommand: (state, { account, coins }, ctx) => {
    if (!ctx.players.some(({ seat }) => ctx.account(seat)?.id === account)) ctx.refuse("Not here.")
    state.total += coins
    ctx.emit(coins)
  },
  summary: ({ total }) => total > 0 ? "rich" : "poor"
})

it("testRoom sends typed commands", () => {
  const room = testRoom(shop)
  const seat = room.join("Ada", { id: "ada" })
  assert.deepEqual(["bo", "ada"].map((account) => room.command({ account, coins: 10 })), ["Not here.", null])
  // @ts-expect-error -- The schema requires a number.
  assert.throws(() => room.command({ account: "ada", coins: "ten" }), /Command schema.*coins/)
  assert.equal(room.summary(seat), "rich")
  room.tick()
  assert.deepEqual([room.effects, room.isClosed], [[10], true])
})

it("game requires a rule for each schema", () => {
  assert.throws(() => game({ ...shop.definition, onCommand: undefined } as never), /Command requires onCommand/)
  assert.throws(() => game({ ...shop.definition, summary: undefined } as never), /Summary requires summary/)
})
