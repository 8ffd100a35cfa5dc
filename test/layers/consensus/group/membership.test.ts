/** Which vote requests a node answers before its log shows that it is a member. */
import { assert, it } from "vitest"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { GroupMembership } from "../../../../src/layers/consensus/group/GroupMembership.ts"

/** A node that has entered its group in term 4 with an empty log, and is asked for its vote in term 5. */
const answers = (welcomedAt: number, lastTerm: number) => {
  const raft = { self: "c", term: 4, configuration: initial([]), configurationIndex: 0, keptConfiguration: null }
  const none = null as never
  const { accepts } = new GroupMembership(none, welcomedAt, none, { raft } as never, none, false, none, none)
  raft.term = 5
  return accepts({ _tag: "pre-vote", term: 5, lastIndex: 58, lastTerm })
}

it("a node that gave up a forked log votes for the log that replaced it, and for no older one", () => {
  assert.deepStrictEqual([answers(-1, 4), answers(-1, 3)], [true, false])
})

it("a newcomer votes for nobody", () => assert.isFalse(answers(12, 4)))
