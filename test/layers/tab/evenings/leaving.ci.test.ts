import { assert, it } from "vitest"
import { slow } from "../../../setup/slow.ts"
import { stage } from "./Evening.ts"
import { idleCopy, orders, reloadAfterLeaving, returnInTurn } from "./leaving.ts"

const passes = async (seed: number, story: Parameters<typeof stage>[1]): Promise<void> =>
  assert.isNull((await stage({ seed, ordering: "tick" }, story)).finding)

it("a match that was left stays paused until its players are back", () =>
  passes(1, returnInTurn([0, 1, 2], [2, 0, 1], 12_000)))

it("a copy in which only time has passed replaces no moves", () => passes(1, idleCopy("continues", [0, 1])))

it("a player whose last ticks are dropped hears of no rollback if nothing happened in them", () =>
  passes(1, idleCopy("playing", [0, 1])))

it.each([1, 2])(
  "a reload pauses nothing while another player is there (seed %i)",
  (seed) => passes(seed, reloadAfterLeaving)
)

const evenings = orders.flatMap((closing) => orders.map((opening) => [closing, opening] as const))

slow(it.each(evenings.map((both, at) => [...both, at] as const)))(
  "tabs that close in the order %j and open in the order %j change nothing",
  // The longer wait outlasts a match's patience with an absent player.
  (closing, opening, at) => passes(at + 1, returnInTurn(closing, opening, at % 7 === 0 ? 150_000 : 12_000))
)

const meetings = (["waits", "continues", "playing"] as const).flatMap((cy) =>
  [2, 3, 4, 5].map((seed) => [cy, seed] as const)
)

slow(it.each(meetings))(
  "moves survive an older copy (%s, seed %i), whoever is elected",
  (cy, seed) => passes(seed, idleCopy(cy, seed % 2 === 0 ? [1, 0] : [0, 1]))
)
