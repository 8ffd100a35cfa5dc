/** A `--quorum` cluster of the previous release is killed, and continues as the working copy with nothing lost. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { previousVersion, whyNoPrevious } from "../../compat/previous.ts"
import { sleep } from "./nodes.ts"
import { continues, killAll, type Member, oldCluster, untilPlaying } from "./upgrading.ts"

/** Kills the node with the highest id, and the others once they have played on without it. */
const withUnequalLogs = async (): Promise<ReadonlyArray<Member>> => {
  const members = await oldCluster()
  await members[0]!.node.kill()
  await untilPlaying(members.slice(1))
  await killAll(members)
  return members
}

const why = whyNoPrevious()
if (why !== null) console.log(`The upgrade tests are skipped: ${why}.`)

describe.skipIf(why !== null)(`a quorum cluster of ${previousVersion} continues`, () => {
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
})
