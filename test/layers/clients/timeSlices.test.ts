import { setImmediate } from "node:timers/promises"
import { assert, it } from "vitest"
import { TimeSlices } from "../../../src/layers/clients/json/TimeSlices.ts"

it("runs tasks in order, and waits for a timer after every 10 ms of them", async () => {
  let nowMs = 0
  const timers: Array<() => void> = []
  const slices = new TimeSlices({ nowMs: () => nowMs, after: (_, run) => timers.push(run) && (() => {}) as never })
  const done: Array<number> = []
  const add = (number: number) =>
    slices.add(() => {
      nowMs += 4
      done.push(number)
      if (number === 1) add(6)
    })
  for (const number of [1, 2, 3, 4, 5]) add(number)
  await setImmediate()
  assert.deepEqual(done, [1, 2, 3])
  timers.shift()!()
  await setImmediate()
  assert.deepEqual(done, [1, 2, 3, 4, 5, 6])
  add(7)
  timers.shift()!()
  assert.deepEqual([done.at(-1), timers], [7, []])
})
