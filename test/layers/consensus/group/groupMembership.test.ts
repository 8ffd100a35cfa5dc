import { assert, it } from "vitest"
import { GroupMembership } from "../../../../src/layers/consensus/group/GroupMembership.ts"
import type { RaftNode } from "../../../../src/layers/consensus/raft/RaftNode.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

it("a node reports that it is a learner only once it would still know that after a restart", () => {
  const configuration = { voters: [idOf(1)], outgoing: [], learners: [idOf(2)] }
  const stageWith = (keptCommit: number) => {
    const keptConfiguration = keptCommit < 5 ? null : { index: 5, configuration }
    const node = { raft: { self: idOf(2), configuration, configurationIndex: 5, commit: 5, keptConfiguration } }
    const unused = undefined as never
    return new GroupMembership(unused, 0, unused, node as unknown as RaftNode, unused, false, () => true, unused).stage
  }
  assert.deepStrictEqual([stageWith(4), stageWith(5)], ["welcomed", "learner"])
})
