import { assert, it } from "vitest"
import { Membership } from "../../../src/core/cluster/Membership.ts"
import { empty } from "../../../src/core/cluster/Registry.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import type { Lock, Member } from "../../../src/protocol/Registry.ts"

const [self, other] = [1, 2].map((number) =>
  ({ number, peerId: peerIdOf(number), process: `${number}`, isDraining: false, challenged: 0 }) as Member
) as [Member, Member]

it("with --journal-sync 100ms, the journal stands in for a missing standby unless the runner is alone", () => {
  const membership = new Membership(self, 60_000, new Map())
  const needsJournal = (nowMs: number, members: ReadonlyArray<Member>, standby = 0) => {
    membership.learn({ ...empty, members }, nowMs)
    return membership.needsJournal({ owner: 1, standby } as Lock, nowMs)
  }
  assert.isFalse(needsJournal(1, [self]))
  assert.isTrue(needsJournal(2, [self, other]))
  assert.isFalse(needsJournal(3, [self, other], 2))
  assert.isTrue(needsJournal(4, [self, { ...other, isDraining: true }], 2))
  assert.isFalse(needsJournal(5, [self]))
})
