/** The oracle's record of which states descend from which, after two copies of a node have hosted one epoch. */
import { assert, it } from "vitest"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { Branches } from "../../../src/tools/simulation/oracles/Undone.ts"
import type { SimulatedNode } from "../../../src/tools/simulation/SimulatedNode.ts"
import { reignOf } from "../../core/logs.ts"
import { stateAfter, ticks } from "./staged.ts"

/** The state of the copy that drew this nonce, after this many ticks. */
const branch = (nonce: number, count: number) => ({
  ...stateAfter({ _tag: "reigned", reign: reignOf(2), cause: "silence", nonce }, ...ticks(count)),
  game: { playedBy: nonce }
})

/** A node is seen in each of these states in turn. */
const see = (branches: Branches, ...states: ReadonlyArray<RoomState>) => {
  const node = { room: { state: () => now } } as unknown as SimulatedNode
  let now = stateAfter()
  branches.look(node)
  for (now of states) branches.look(node)
}

it("the histories of two copies have forked", () => {
  const branches = new Branches()
  see(branches, branch(1, 1), branch(1, 2))
  see(branches, branch(2, 1), branch(2, 3))
  assert.isTrue(branches.haveForked(branch(2, 3), branch(1, 1)))
  assert.isFalse(branches.haveForked(branch(2, 3), branch(2, 1)))
})

it("a node that adopts the other history and extends it in one step has left its own", () => {
  const branches = new Branches()
  see(branches, branch(1, 1), branch(2, 5))
  see(branches, branch(2, 1), branch(2, 4))
  assert.isFalse(branches.haveForked(branch(2, 5), branch(2, 4)))
})

it("a migration is not a fork", () => {
  const [branches, old] = [new Branches(), branch(1, 2)]
  const migrated = { ...branch(1, 3), game: "new", migrated: { from: 1, seq: old.seq } }
  see(branches, old)
  see(branches, old, migrated)
  assert.isFalse(branches.haveForked(migrated, old))
})
