import { Effect } from "effect"
import { setImmediate } from "node:timers/promises"
import { assert, it } from "vitest"
import * as Slots from "../../../../src/layers/hosting/backend/Slots.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"

it.each([[1, 16], [4, 34], [100, 64]])("%i busy rooms take turns in %i slots", async (rooms, slots) => {
  const inTurn = Slots.make()
  const started: Array<string> = []
  const allQueued = Effect.unsafeMakeLatch()
  let [running, most] = [0, 0]
  const call = (room: RoomId) =>
    Effect.gen(function*() {
      started.push(room)
      most = Math.max(most, ++running)
      yield* allQueued.await
      running--
      yield* Effect.fail("down")
    })
  const calls = Array.from({ length: 20 * rooms }, (_, at) => `${Math.floor(at / 20)}` as RoomId)
  const done = Promise.all(calls.map((room) => Effect.runPromise(Effect.ignore(inTurn(room, call(room))))))
  await setImmediate()
  allQueued.unsafeOpen()
  await done
  assert.deepEqual([started.length, most], [calls.length, slots])
  assert.equal(new Set(started.slice(0, rooms + 32)).size, rooms)
})
