/** What the embedded storage gives up when it is full, and what it says first. */
import { Effect, Logger } from "effect"
import { assert, it } from "vitest"
import { empty } from "../../../src/core/cluster/Registry.ts"
import { Store } from "../../../src/core/cluster/Store.ts"
import { makePressureCheck } from "../../../src/layers/cluster/voters/VoterLog.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import type { Epoch, RoomId, Seq } from "../../../src/protocol/Ids.ts"
import type { Lock } from "../../../src/protocol/Registry.ts"

const group = "game"
const epoch = 1 as Epoch
const padding = new Uint8Array(2 ** 18)

const storage = () => {
  const store = new Store({ ...empty, locks: { [group]: [{ epoch } as Lock] } })
  const logs: Array<string> = []
  let nowMs = 0
  const look = makePressureCheck(() => nowMs += 10_000)
  const logger = Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => void logs.push(String(message))))
  /** Each room takes a quarter of a megabyte. */
  const add = (stage: "over" | "playing", count: number): void => {
    for (let at = 0; at < count; at++) {
      const bytes = encodeBody({ ended: false, nextSeat: 3, match: { stage }, padding }, "msgpack")
      const room = `${stage}-${nowMs}` as RoomId
      assert.isTrue(store.append(group, [{ room, shard: 0, epoch, seq: 1 as Seq, isSnapshot: true, bytes }]))
      Effect.runSync(Effect.provide(look(store) ?? Effect.void, logger))
    }
  }
  return { add, logs, count: (stage: string) => [...store.journals.keys()].filter((key) => key.includes(stage)).length }
}

it("finished rooms are evicted before older unfinished ones, without a warning", () => {
  const { add, count, logs } = storage()
  add("playing", 40)
  add("over", 200)
  assert.deepEqual([count("playing"), logs], [40, []])
  assert.isBelow(count("over"), 90)
})

it("a warning comes 8 MB before an unfinished room is evicted, and an error when one is", () => {
  const { add, count, logs } = storage()
  add("playing", 97)
  assert.match(logs.join(), /^Unfinished rooms take over 24 MB/)
  add("playing", 30)
  assert.deepEqual([count("playing"), logs.length], [127, 1])
  add("playing", 1)
  assert.match(logs[1]!, /has evicted unfinished rooms/)
})
