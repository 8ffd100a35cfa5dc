// @duration 115 s
/** The nodes of a `--quorum` cluster are upgraded from the previous release one by one. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { previousVersion, whyNoPrevious } from "../compat/previous.ts"
import { acknowledgements } from "./botLog.ts"
import { sleep, statusesOf } from "./nodes.ts"
import { continues, type Member, nodesOf, oldCluster, untilPlaying } from "./upgrading.ts"

/** Longer than a node waits before it founds a cluster of its own. */
const watchMs = 4_000

/** Fails if the two sides play at once under different hosts. Either may wait. */
const neverTwoHosts = async (upgraded: ReadonlyArray<Member>, old: ReadonlyArray<Member>): Promise<void> => {
  const counts = () =>
    [upgraded, old].map((side) => side.reduce((sum, { botLog }) => sum + acknowledgements(botLog), 0))
  const before = counts()
  await sleep(watchMs)
  const haveBothPlayed = counts().every((count, side) => count > before[side]!)
  const hosts = (await statusesOf(nodesOf([...upgraded, ...old]))).filter((status) => status?.role === "host")
  assert.ok(!haveBothPlayed || hosts.length < 2, `two hosts: ${JSON.stringify(hosts)}`)
}

const why = whyNoPrevious()
if (why !== null) console.log(`The upgrade tests are skipped: ${why}.`)

describe.skipIf(why !== null)(`a rolling upgrade from ${previousVersion} never has two hosts and loses nothing`, () => {
  // A node that quits stops being a member, so the last old node plays alone. One that is killed stays a member.
  for (const signal of ["SIGTERM", "SIGKILL"] as const) {
    test(`when the nodes are stopped with ${signal}`, async () => {
      const { members } = await oldCluster()
      for (const [at, member] of members.entries()) {
        member.node.signal(signal)
        await member.node.end()
        const old = members.slice(at + 1)
        if (old.length === 0) return continues(members, [member])
        await member.start()
        if (old.length === 2 || signal === "SIGTERM") await untilPlaying(old)
        await neverTwoHosts(members.slice(0, at + 1), old)
      }
    })
  }
})
