/** A cluster whose successor cannot write to disk when the host dies. */
import { strict as assert } from "node:assert"
import { readdirSync } from "node:fs"
import { describe, test } from "vitest"
import { disks, mayMount } from "./broken.ts"
import { stopwatch } from "./machine.ts"
import { agreed, Lan, now, settled, split, untilAll } from "./nodes.ts"

const outlivesDisk = async (code: keyof typeof disks): Promise<void> => {
  const lan = new Lan()
  const nodes = await Promise.all([1, 2, 3].map(async () => {
    const disk = disks[code]()
    return { disk, node: await lan.start({ args: ["--data-dir", disk.directory], env: disk.env }) }
  }))
  const before = await untilAll("the highest to host", nodes.map(({ node }) => node), settled)
  const { host } = split(nodes.map(({ node }) => node), before)
  const [, next, last] = before.map(({ peerId }, i) => ({ peerId, ...nodes[i]! }))
    .sort((a, b) => a.peerId < b.peerId ? 1 : -1)
  next!.disk.breaks(next!.node)
  const watching = stopwatch()
  const began = now()
  host.signal("SIGKILL")
  const [after] = await untilAll("the last one to host", [last!.node], (status) => status.host === last!.peerId, {
    everyMs: 60
  })
  const tookMs = now() - began
  watching.within("until somebody hosts", tookMs, 2_000)
  assert.equal((await next!.node.end(20_000)).code, 1)
  const told = `^hostless: Node stopped: the election failed: .*identity\\.json cannot be written \\(${code}`
  assert.match(next!.node.stderr, new RegExp(told, "m"))
  assert.equal(after!.counters.regressions, 0)
  // Once the disk is repaired, the node returns with its old identity.
  next!.disk.isMended()
  assert.deepEqual(readdirSync(next!.disk.directory).filter((name) => name.endsWith(".tmp")), [])
  const again = await lan.start({ args: ["--data-dir", next!.disk.directory] })
  const [back] = await untilAll("the next to be back", [again, last!.node], agreed)
  assert.equal(back!.peerId, next!.peerId)
}

describe("the successor exits, and the others keep playing, when its disk reports", () => {
  for (const code of Object.keys(disks) as ReadonlyArray<keyof typeof disks>) {
    test.skipIf(!mayMount)(code, () => outlivesDisk(code))
  }
})
