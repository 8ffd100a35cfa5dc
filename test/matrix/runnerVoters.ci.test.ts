/** The voters of the runners' Raft storage have deliberate membership. */
import { assert, test } from "vitest"
import { KnownVoters } from "../../src/layers/cluster/voters/KnownVoters.ts"
import type { Running } from "./harness/Running.ts"
import { audited, type Story } from "./ways.ts"

const voters = ["A", "B", "C"]
const run = (story: Story) => audited("Raft runners", story, { limitMs: 120_000, nodes: [...voters, "gateway 1"] })
const statusOf = (running: Running, node: string) => running.service(node, KnownVoters).status()
const idsOf = (running: Running, node: string) => statusOf(running, node)!.members.map(({ id, role }) => [id, role])

test.each(voters)(
  "three runners are stopped cleanly, and the two other than %s continue the match",
  (absent) =>
    run(async ({ ledger, running }) => {
      const [before, rest] = [idsOf(running, "A"), voters.filter((node) => node !== absent)]
      await ledger.play()
      await ledger.during(async () => {
        for (const node of voters) await running.stop(node)
        await running.start(...rest)
        await running.settle()
      })
      assert.sameDeepMembers(idsOf(running, rest[0]!), before)
    })
)

test("a wiped runner that starts first waits, says for whom, and joins the stored cluster", () =>
  run(async ({ ledger, logs, running, world }) => {
    const { cluster } = statusOf(running, "A")!
    await ledger.play()
    await running.stop(...voters)
    running.wipe("A")
    await running.start("A")
    await world.sleep(10_000)
    assert.isNull(statusOf(running, "A"))
    assert.isTrue(logs.some((line) => line.includes("waiting for a cluster")))
    await running.start("B", "C")
    await running.settle()
    assert.deepInclude(statusOf(running, "A"), { cluster, survives: 1 })
  }))

test("each runner is wiped as soon as the previous replacement votes", () =>
  run(async ({ ledger, running, world }) => {
    await ledger.during(async () => {
      for (const node of ["A", "B", "C", "C", "B", "A"]) {
        running.wipe(node)
        await running.start(node)
        const known = running.service(node, KnownVoters)
        while (known.own?.log == null || known.waitsFor() !== null) await world.sleep(1)
      }
      await running.settle()
    })
    assert.deepInclude(statusOf(running, "A"), { isChanging: false, survives: 1 })
  }))
