/** A match between players who are never there together, as docs/long-matches.md describes it. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import { define } from "../../src/games/index.ts"
import { story } from "./Servers.ts"

const State = Schema.Struct({ seats: Schema.Array(Schema.Int) })
const game = define({
  name: "apart",
  version: 1,
  tickRate: 2,
  ordering: "tick",
  seats: { min: 1, max: 2 },
  lifetime: { roomMs: 86_400_000 },
  match: {
    Options: Schema.Struct({}),
    defaults: {},
    players: () => ({ min: 1, max: 2 }),
    absence: () => "forfeit",
    pauseWhenAway: false,
    lateJoin: true
  },
  State,
  Input: Schema.Null,
  initial: (): typeof State.Type => ({ seats: [] }),
  join: ({ seats }, seat) => ({ seats: [...seats, seat] }),
  leave: (state) => state,
  step: (state) => state,
  view: (state) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
})

it("one player starts the match, and the other joins it once it has slept", () =>
  story({ game, signsIn: true }, async (servers, world) => {
    await servers.start(1)
    const ada = await servers.join("ada", { room: "den" })
    ada.setReady()
    assert.isTrue(await world.until(() => ada.match?.stage === "playing", 10_000))
    ada.close()
    await servers.asleep("den")
    const bo = await servers.join("bo", { room: "den" })
    assert.deepEqual([bo.match?.stage, bo.match?.players, bo.view], ["playing", [1, 2], { seats: [1, 2] }])
  }))
