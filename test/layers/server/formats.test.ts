/** Runners never read stored rooms with other rules. */
import { Effect } from "effect"
import { assert, test } from "vitest"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { bot, fleet, game, until } from "./fleet.ts"

test("each version of a committed game has its own rooms, which wait for it to return", () =>
  VirtualTime.runSync(Effect.gen(function*() {
    const { gateway, runner } = yield* fleet()
    const play = Effect.fnUntraced(function*(version: number) {
      const rules = { ...game, version, ordering: "committed" as const }
      const [host, door] = [yield* runner(rules), yield* gateway(rules)]
      yield* Effect.fork(door.run(bot("north")))
      const { players } = yield* until(
        host.status,
        (now) => now.players.at(-1)?.away === false && now.players.at(-1)!.lastInput > 3
      )
      yield* host.end
      yield* door.kill
      return players
    })
    const [first] = yield* play(1)
    assert.deepStrictEqual((yield* play(2)).map(({ seat }) => seat), [first!.seat])
    const again = yield* play(1)
    assert.isAtLeast(again[0]!.lastInput, first!.lastInput)
    assert.strictEqual(again[0]!.node, first!.node)
  })))
