import { FastCheck as fc } from "effect"
import { assert, it } from "vitest"
import { Deadlines } from "../../src/core/data/Deadlines.ts"

const step = fc.tuple(fc.constantFrom("set", "advance", "delete", "take"), fc.nat(20), fc.nat(100))

it("gives the same keys as a scan of all deadlines, earliest first", () =>
  fc.assert(
    fc.property(fc.array(step, { minLength: 50, maxLength: 200 }), (steps) => {
      const deadlines = new Deadlines<number>()
      const model = new Map<number, number>()
      for (const [kind, key, at] of steps) {
        if (kind === "take") {
          const taken = deadlines.takeDue(at / 4)
          const due = [...model].filter(([, dueAt]) => dueAt <= at / 4)
          assert.sameMembers(taken, due.map(([one]) => one))
          assert.deepEqual(taken.map((one) => model.get(one)), due.map(([, dueAt]) => dueAt).sort((a, b) => a - b))
          for (const one of taken) model.delete(one)
        } else {
          deadlines[kind](key, at)
          if (kind === "delete") model.delete(key)
          else model.set(key, kind === "set" ? at : Math.min(at, model.get(key) ?? Infinity))
        }
        assert.equal(deadlines.next, Math.min(...model.values()))
      }
    }),
    { seed: 1 }
  ))
