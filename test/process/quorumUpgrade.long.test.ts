/** A `--quorum` cluster of 0.3.0 is killed, and continues as the working copy with nothing lost. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { whyNoPrevious } from "../compat/previous.ts"
import { eventually, sleep } from "./nodes.ts"
import { continues, killAll, type Member, oldCluster, untilPlaying } from "./upgrading.ts"

/** Kills the node with the highest id, and the others once they have played on without it. */
const withUnequalLogs = async (): Promise<ReadonlyArray<Member>> => {
  const { members } = await oldCluster()
  await members[0]!.node.kill()
  await untilPlaying(members.slice(1))
  await killAll(members)
  return members
}

const why = whyNoPrevious("0.3.0")
if (why !== null) console.log(`The upgrade tests are skipped: ${why}.`)

describe.skipIf(why !== null)(`a quorum cluster of 0.3.0 continues`, () => {
  test("after all were killed with unequal logs", async () => {
    const members = await withUnequalLogs()
    await continues(members, members, members.slice(0, 1))
  })

  test("with only two returning, and not while the one with the short log is alone", async () => {
    const [behind, ahead, absent] = await withUnequalLogs()
    await behind!.start()
    const { clock } = await behind!.node.status()
    await sleep(5_000)
    const alone = await behind!.node.status()
    assert.deepEqual([alone.role, alone.clock], ["electing", clock])
    await continues([behind!, ahead!, absent!], [ahead!], [behind!])
  })

  test("after the host was killed as it added a member", async () => {
    const { members, previous } = await oldCluster(2)
    const [host, , newcomer] = members
    await newcomer!.start(previous)
    const isChanging = async () => members.some(({ stored }) => stored?.members.length === 3) || null
    await eventually("the first node to store three members", isChanging, { everyMs: 1, timeoutMs: 60_000 })
    await host!.node.kill()
    await killAll(members)
    await continues(members, members)
  })
})
