/** A room whose rows take longer to reach the storage than any other request may. */
import { Clock, Effect, Fiber, Layer, Schema } from "effect"
import { assert, it } from "vitest"
import { Store } from "../../../src/core/cluster/Store.ts"
import { move } from "../../../src/entries/games.ts"
import { isLargeRow } from "../../../src/protocol/JournalLimits.ts"
import type { JournalRow } from "../../../src/protocol/Registry.ts"
import { ClusterStorage } from "../../../src/services/cluster/ClusterStorage.ts"
import { storageOver } from "../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { fleet, settle } from "./fleet.ts"
import { lettersOf, Play, stay, viewOf, visit } from "./letters.ts"
import { logTo } from "./signals/play.ts"

const transferMs = 5_000

/** Each point adds a kilobyte. */
const canvas = lettersOf(1, {
  State: Schema.Struct({ drawing: Schema.String }),
  setup: () => ({ drawing: "" }),
  join: () => {},
  moves: {
    play: move(Play, (state: { drawing: string }, { points }) => void (state.drawing += "x".repeat(points * 1_000)))
  },
  view: ({ drawing }: { drawing: string }) => ({ points: drawing.length / 1_000 })
})

const overSlowLink = () => {
  const storage = storageOver(new Store(), (answer) => Effect.delay(Effect.sync(answer), 1))
  let transfers = 0
  const carry = (rows: ReadonlyArray<JournalRow>): Effect.Effect<void> =>
    rows.some(isLargeRow)
      ? Effect.acquireUseRelease(
        Effect.sync(() => transfers++),
        () => Effect.sleep(transferMs),
        () => Effect.sync(() => transfers--)
      )
      : Effect.void
  return Layer.succeed(ClusterStorage, {
    ...storage,
    isTransferring: () => transfers > 0,
    append: (group, rows) => Effect.zipRight(carry(rows), storage.append(group, rows)),
    journal: (group, room) => Effect.tap(storage.journal(group, room), carry)
  })
}

it("a large room holds up no other, is named in the log, and opens again", () => {
  const log: Array<string> = []
  VirtualTime.runSync(
    Effect.gen(function*() {
      const storage = overSlowLink()
      const machines = yield* fleet(() => storage)
      const first = yield* machines.runner(canvas)
      const gateway = yield* machines.gateway(canvas)
      yield* settle([first])
      const startMs = yield* Clock.currentTimeMillis
      const tookMs = Effect.map(Clock.currentTimeMillis, (nowMs) => nowMs - startMs)
      const drawing = yield* Effect.fork(gateway.run(stay("large", "Ada", 500)))
      yield* Effect.sleep(1_000)
      yield* gateway.run(visit("small", "Bo", { points: 1 }))
      assert.isBelow(yield* tookMs, 2_000)
      yield* Fiber.join(drawing)
      assert.isAbove(yield* tookMs, transferMs)
      yield* first.kill
      yield* gateway.kill
      yield* settle([yield* machines.runner(canvas)])
      assert.deepEqual(yield* (yield* machines.gateway(canvas)).run(viewOf("large")), { points: 500 })
    }).pipe(Effect.scoped, logTo(log))
  )
  const slow = log.flatMap((line) => /"slow room".* room=(\w+)/.exec(line)?.[1] ?? [])
  assert.deepEqual(slow, ["large", "large"])
  assert.notInclude(log.join("\n"), "storage problem")
})
