/** Successive rooms with the same name in a committed log. */
import { assert, it } from "vitest"
import * as Room from "../../src/core/room/Room.ts"
import type { CommittedRequest } from "../../src/protocol/Committed.ts"
import { mainRoom } from "../../src/protocol/Ids.ts"
import { CommittedRooms } from "../../src/upgrade/committed/CommittedRooms.ts"
import { tallyOf } from "../layers/node/mesh/tally.ts"
import { reignOf } from "./logs.ts"

const failing = tallyOf({
  step: (_: unknown, inputs: ReadonlyArray<unknown>) => {
    if (inputs.length > 0) throw new Error("no rule for that")
  }
})

const fold = (rooms: CommittedRooms, ...wishes: ReadonlyArray<unknown>) =>
  rooms.apply({ node: reignOf(1).host, wishes: wishes as ReadonlyArray<CommittedRequest> })

const make = () => {
  const ended: Array<string> = []
  const rooms = new CommittedRooms(failing, () => true, {
    applied: () => {},
    reigned: () => {},
    ended: ({ why }) => ended.push(why)
  })
  return { ended, rooms, state: () => rooms.rooms.get(mainRoom)! }
}

it("a reopened room continues the numbering and reports its predecessor, including through a snapshot", () => {
  const first = make()
  const { ended, rooms, state } = first
  fold(
    rooms,
    { _tag: "reigns", reign: reignOf(1), cause: "start" },
    { _tag: "open", room: mainRoom, seed: 1 },
    { _tag: "take", room: mainRoom, tokenHash: "1".repeat(64), profile: { name: "Ada", color: "#123456" } }
  )
  const before = state()
  fold(rooms, { _tag: "inputs", room: mainRoom, inputs: [[1, 1, { add: 1 }]] })
  assert.deepStrictEqual([ended, rooms.rooms.size], [["rules"], 0])

  const other = make()
  other.rooms.restore(rooms.snapshot())
  for (const { rooms, state } of [first, other]) {
    fold(rooms, { _tag: "open", room: mainRoom, seed: 2 })
    assert.strictEqual(state().seq, before.seq + 2)
    assert.deepStrictEqual(state().predecessor, { seed: 1, why: "rules" })
    assert.isTrue(Room.follows(state(), before))
  }
  assert.strictEqual(Room.hash(other.state()), Room.hash(state()))
})
