import { assert, describe, it } from "@effect/vitest"
import { z } from "zod"
import { isTimer } from "../../../src/core/room/context/TimerKeys.ts"
import { game, move } from "../../../src/entries/games.ts"
import { timersMax, TimerTable } from "../../../src/games/form/TimerTable.ts"
import type { Timer } from "../../../src/protocol/RuleEnvelope.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { fc } from "../../setup/chance.ts"

const Farm = game({
  State: z.object({ ripe: z.number() }),
  setup: () => ({ ripe: 0 }),
  timers: {
    ripen: (state, ctx) => {
      state.ripe++
      ctx.after(60_000, "ripen", { key: ctx.key })
    }
  },
  moves: {
    sow: move(z.tuple([z.number(), z.number()]), (_, [from, until], ctx) => {
      for (let plot = from; plot < until; plot++) ctx.after(1_000, "ripen", { key: plot })
    })
  }
})

describe("many timers", () => {
  it("are set by one move, and fire and restart in one tick, up to the limit", () => {
    const room = testRoom(Farm, { players: ["Ada"] })
    room.moves(1).sow([0, timersMax])
    assert.include(room.moves(1).sow([timersMax - 1, timersMax + 1]), "at most 50000 timers")
    room.moves(1).sow([0, 1])
    room.sleep(1_100)
    assert.equal(room.view.ripe, timersMax)
    assert.isNull(room.timeLeft("ripen", timersMax))
  })

  it("have the order of a list into which each is inserted after those that are not later", async () => {
    const change = fc.record({
      kind: fc.constantFrom("set", "set", "set", "set", "delete", "delete", "clear"),
      name: fc.constantFrom("a", "a 1"),
      key: fc.constantFrom(null, 1, "1", "null", "", 2),
      atMs: fc.nat(3)
    })
    const rule = fc.record({ changes: fc.array(change, { maxLength: 6 }), refuses: fc.boolean(), isLast: fc.boolean() })
    await fc.assert(fc.property(fc.array(rule), (rules) => {
      let expected: ReadonlyArray<Timer> = []
      let table = new TimerTable([])
      for (const { changes, isLast, refuses } of rules) {
        let list = expected
        for (const { kind, ...timer } of changes) {
          assert.strictEqual(table.get(timer.name, timer.key), list.find((one) => isTimer(one, timer.name, timer.key)))
          list = kind === "clear" ? [] : list.filter((one) => !isTimer(one, timer.name, timer.key))
          if (kind === "set") list = list.toSpliced(list.findLastIndex(({ atMs }) => atMs <= timer.atMs) + 1, 0, timer)
          if (kind === "set") table.set(timer)
          else if (kind === "clear") table.clear()
          else table.delete(timer.name, timer.key)
          assert.equal(table.size, list.length)
        }
        if (refuses) table.rollBack()
        else {
          table.commit()
          expected = list
        }
        if (isLast) table = new TimerTable(table.list())
      }
      assert.deepEqual(table.list(), expected)
    }))
  })
})
