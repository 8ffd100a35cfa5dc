/** A failed component stops its own node with a message, while the others keep playing. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { preloaded } from "./broken.ts"
import { relaxed, stopwatch } from "./machine.ts"
import { agreed, Lan, now, settled, sleep, split, temporaryDirectory, untilAll } from "./nodes.ts"

describe("a node with a failed component", () => {
  test("exits at once if its storage thread dies, even with nothing to write", async () => {
    const lan = new Lan()
    const env = preloaded(`
import { createRequire, syncBuiltinESMExports } from "node:module"
const threads = createRequire(import.meta.url)("node:worker_threads")
threads.Worker = class extends threads.Worker {
  constructor(...options) {
    super(...options)
    process.on("SIGUSR2", () => void this.terminate())
  }
}
syncBuiltinESMExports()`)
    const command = ["play", "raftian", "--headless", "--data-dir", temporaryDirectory()]
    const node = await lan.start({ env, command })
    await untilAll("a host", [node], agreed)
    const watching = stopwatch()
    const began = now()
    node.signal("SIGUSR2")
    assert.equal((await node.end()).code, 1)
    watching.within("until it has ended", now() - began, 1_000)
    // A write that is still under way fails first.
    assert.match(
      node.stderr,
      /^hostless: Node stopped: (?:storage thread|Raft log) failed: .*The storage thread for .* has exited\.$/m
    )
  })

  test("hands over and exits with code 1 on an uncaught exception", async () => {
    const lan = new Lan()
    const env = {
      ...relaxed(),
      ...preloaded("process.on('SIGUSR2', () => { throw new Error('a test has broken it') })")
    }
    const nodes = [await lan.start({ env }), await lan.start({ env })]
    const before = await untilAll(
      "bots at play",
      nodes,
      (status, all) => settled(status, all) && status.players.length === 2
    )
    const { host, hostStatus, others } = split(nodes, before)
    await sleep(300)
    host.signal("SIGUSR2")
    assert.equal((await host.end(20_000)).code, 1)
    assert.match(host.stderr, /^hostless: Node stopped: the program failed: a test has broken it$/m)
    const [after] = await untilAll("another host", others, (status) => status.host === status.peerId)
    const { cause } = after!.reigns.find(({ epoch }) => epoch > hostStatus.epoch!)!
    assert.equal(cause, "handover")
    assert.equal(after!.counters.regressions, 0)
  })
})
