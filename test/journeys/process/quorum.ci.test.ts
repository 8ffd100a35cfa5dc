/** With --quorum, a host needs a majority of the last reign's members. Two of three continue, but one of two waits. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { slow } from "../../setup/slow.ts"
import { agreed, eventually, Lan, settled, sleep, split, untilAll, watch } from "./nodes.ts"

const quorum = { args: ["--quorum"] }

describe("with a quorum", () => {
  test("two of three nodes continue, and the last one waits", async () => {
    const lan = new Lan()
    const nodes = await lan.startAll(3, quorum)
    const statuses = await untilAll("the highest to host", nodes, settled)
    const { host, hostStatus, others } = split(nodes, statuses)
    const playing = await untilAll(
      "bots at play",
      nodes,
      (status, all) =>
        settled(status, all) && status.players.length === 3 && status.players.some((player) => player.score > 0)
        // Members are added one at a time.
        && status.election.voters.length === 3
    )
    const before = playing[0]!.clock
    const eyes = others.map((node) => watch(node))
    host.signal("SIGKILL")
    const two = await untilAll(
      "the two to go on",
      others,
      (status, all) => agreed(status, all) && status.host !== hostStatus.peerId && status.clock > before
    )
    await sleep(500)
    for (const eye of eyes) assert.deepEqual((await eye.stop()).regressions, [])

    const { host: second, others: [last] } = split(others, two)
    second.signal("SIGKILL")
    const waiting = await eventually("the last one to have no host", async () => {
      const status = await last!.tryStatus()
      return status !== null && status.role === "electing" && status.host === null ? status : null
    })
    await sleep(1_500)
    const later = await last!.status()
    assert.equal(later.role, "electing")
    assert.equal(later.clock, waiting.clock, "no tick without a majority")
    assert.equal(later.epoch, waiting.epoch, "no reign without a majority")
  })

  slow(test)("one of two nodes waits, and resumes when the other returns", async () => {
    const lan = new Lan()
    const nodes = await lan.startAll(2, quorum)
    const statuses = await untilAll(
      "the highest to host",
      nodes,
      (status, all) => settled(status, all) && status.clock > 30 && status.election.voters.length === 2
    )
    const { host, others } = split(nodes, statuses)
    // A paused host counts as a member again when it returns, but a killed one never does.
    host.signal("SIGSTOP")
    const [waiting] = await untilAll("the other to notice", others, (status) => status.role === "electing")
    await sleep(1_000)
    const still = await others[0]!.status()
    assert.equal(still.role, "electing")
    assert.equal(still.clock, waiting!.clock)
    host.signal("SIGCONT")
    const after = await untilAll(
      "both to play on",
      nodes,
      (status, all) => agreed(status, all) && status.clock > waiting!.clock + 30
    )
    for (const status of after) assert.equal(status.counters.inputsDisputed, 0)
  })
})
