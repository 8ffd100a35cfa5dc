import { assert, it } from "vitest"
import { OwnedShard } from "../../src/core/cluster/OwnedShard.ts"
import type { Epoch } from "../../src/protocol/Ids.ts"

// Found by `npm run bench -- shards --seed 700163`.
it("a late acknowledgement of a dropped copy does not make a runner the standby", () => {
  const lock = { epoch: 1 as Epoch, turn: 1, owner: 1, standby: 2, cause: "start" } as const
  const shard = new OwnedShard(0, lock, new Map())
  assert.equal(shard.towards(3, false), "copy")
  shard.locked({ ...lock, turn: 2, standby: 0 }, (number) => number !== 2)
  assert.equal(shard.towards(3, false), "copy")
  shard.confirm(3, 0, 1, 0)
  assert.isNull(shard.towards(3, false))
  shard.confirm(3, 0, 2, 0)
  assert.deepEqual(shard.towards(3, false), { shard: 0, turn: 2, standby: 3 })
})

it("a shard without new steps is waiting only until its standby has confirmed the latest copy", () => {
  const shard = new OwnedShard(0, { epoch: 1 as Epoch, turn: 1, owner: 1, standby: 2, cause: "start" }, new Map())
  shard.send(0, () => {})
  assert.isTrue(shard.isWaiting)
  shard.confirm(2, 0, 1, 0)
  assert.isFalse(shard.isWaiting)
  shard.copyAgain()
  assert.isTrue(shard.isWaiting)
})
