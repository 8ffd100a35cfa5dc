/** The nodes of a `--quorum` cluster are upgraded from 0.3.0 one by one. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { whyNoPrevious } from "../compat/previous.ts"
import { acknowledgements } from "./botLog.ts"
import { eventually, sleep, statusesOf } from "./nodes.ts"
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

/** The first tick that a waiting node holds after the one from its journal. */
const nextClockOf = async ({ node }: Member): Promise<number> => {
  const stored = (await node.status()).clock
  const next = async () =>
    (await statusesOf([node])).find((status) => status !== null && status.clock !== stored) ?? null
  return (await eventually("the match to resume", next, { everyMs: 200, timeoutMs: 300_000 })).clock
}

const why = whyNoPrevious("0.3.0")
if (why !== null) console.log(`The upgrade tests are skipped: ${why}.`)

describe.skipIf(why !== null)(`a rolling upgrade from 0.3.0 never has two hosts and loses nothing`, () => {
  // A node that quits stops being a member, so the last old node plays alone. One that is killed stays a member.
  for (const signal of ["SIGTERM", "SIGKILL"] as const) {
    test(`when the nodes are stopped with ${signal}`, async () => {
      const { members } = await oldCluster()
      const [first, second, third] = members as [Member, Member, Member]
      const isClean = signal === "SIGTERM"
      /** Stops the first of the old nodes, and returns a tick that they have shown. */
      const stop = async (...old: ReadonlyArray<Member>): Promise<number> => {
        const { clock } = await old[0]!.node.status()
        if (isClean || old.length > 1) await untilPlaying(old)
        old[0]!.node.signal(signal)
        await old[0]!.node.end()
        return clock
      }

      await stop(first, second, third)
      await first.start()
      const resumed = nextClockOf(first)
      await neverTwoHosts([first], [second, third])

      const shownByTwo = await stop(second, third)
      await second.start()
      // The second node's seat cannot expire, because nobody has played since it was killed.
      if (!isClean) await untilPlaying([first, second])
      await neverTwoHosts([first, second], [third])

      const shownByOne = await stop(third)
      await continues(members, [third], isClean ? members : [first, third])
      const shown = isClean ? shownByOne : shownByTwo
      assert.ok(await resumed >= shown, `the match resumed at tick ${await resumed}, but ${shown} was shown`)
    })
  }
})
