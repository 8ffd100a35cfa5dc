import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { inline, Subscribers } from "../../../../src/layers/network/queues/Subscribers.ts"

it.effect("an inline observer is called during publish, until its scope closes", () =>
  Effect.gen(function*() {
    const subscribers = new Subscribers<number>("numbers", 8, "dying")
    const seen: Array<number> = []
    const observer = inline((item: number) => seen.push(item))
    yield* Effect.scoped(Effect.map(subscribers.watch(() => [1], observer), () => {
      subscribers.publish(2)
      assert.deepEqual(seen, [1, 2])
    }))
    subscribers.publish(3)
    // A service that is not built on Subscribers runs it like any other observer.
    yield* observer(4)
    assert.deepEqual(seen, [1, 2, 4])
  }))
