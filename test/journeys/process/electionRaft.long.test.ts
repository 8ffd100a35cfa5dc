/**
 * With --election raft, the Raft leader hosts. When it is killed, two of three real nodes continue with the same score,
 * but a single one waits.
 */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { agreed, allVote, eventually, Lan, run, sleep, split, untilAll, watch } from "./nodes.ts"

/** On a busy machine, a newcomer needs longer to find the others, and would begin a game of its own. */
const raft = { args: ["--election", "raft"], env: { HOSTLESS_LISTEN_MS: "3000" } }

describe("with --election raft", () => {
  test("a host killed with -9 is replaced with the same clock and scores, and the last of three waits", async () => {
    const lan = new Lan()
    const nodes = await lan.startAll(3, raft)
    const statuses = await untilAll(
      "bots at play",
      nodes,
      (status, all) =>
        allVote(status, all) && status.players.length === 3 && status.players.some((player) => player.score > 0)
    )
    const { host, hostStatus, others } = split(nodes, statuses)
    const eyes = others.map((node) => watch(node))
    await sleep(300)
    const before = (await others[0]!.status()).clock
    host.signal("SIGKILL")
    const after = await untilAll(
      "another host",
      others,
      (status, all) => agreed(status, all) && status.epoch! > hostStatus.epoch! && status.clock > before,
      { everyMs: 60 }
    )
    await sleep(1_000)
    for (const [i, eye] of eyes.entries()) {
      const { regressions, seen } = await eye.stop()
      assert.deepEqual(regressions, [], others[i]!.name)
      const status = seen.at(-1)!.status
      assert.ok(status.clock > before + 30)
      assert.equal(status.counters.inputsDisputed, 0)
      assert.equal(status.counters.regressions, 0)
    }
    for (const status of after) {
      assert.ok(status.election.term! > hostStatus.election.term!)
    }
    const text = await run(["status", "--url", others[0]!.url])
    assert.match(text.stdout, /by Raft: term \d+, 3 voters/)

    const { host: second, others: [last] } = split(others, after)
    second.signal("SIGKILL")
    await untilAll("the last one to wait", [last!], ({ host, role }) => role === "electing" && host === null)
    const { clock } = await last!.status()
    await sleep(1_000)
    assert.equal((await last!.status()).clock, clock, "no tick without a majority")

    // Newcomers wait with it, until a person decides that the others are gone for good.
    const newcomers = await lan.startAll(2, raft)
    await eventually(
      "the reason",
      async () => newcomers.every(({ stderr }) => /lacks its majority/.test(stderr)) || null
    )
    for (const newcomer of newcomers) assert.equal((await newcomer.status()).epoch, null)
    const careful = await run(["recover", "--url", last!.url])
    assert.equal(careful.code, 1)
    assert.match(careful.stderr, /This stops waiting for .*\. Add --yes/)
    const decided = await run(["recover", "--yes", "--url", last!.url])
    assert.equal(decided.code, 0, decided.stderr)
    const all = await untilAll("one game", [last!, ...newcomers], allVote)
    for (const status of all) assert.ok(status.clock > clock, "from where the last one was")
    assert.equal((await run(["recover", "--yes", "--url", last!.url])).code, 1, "nobody is waited for")
  })

  test("a host that shuts down hands over, and the rest keep playing down to the last one", async () => {
    const lan = new Lan()
    let nodes = await lan.startAll(3, raft)
    while (nodes.length > 1) {
      const statuses = await untilAll("all to vote", nodes, allVote)
      const { host, hostStatus, others } = split(nodes, statuses)
      host.signal("SIGTERM")
      await untilAll(
        "another host",
        others,
        (status, all) => allVote(status, all) && status.epoch! > hostStatus.epoch! && status.clock > hostStatus.clock
      )
      assert.equal((await host.end()).code, 0)
      nodes = others
    }
    const { clock } = await nodes[0]!.status()
    await untilAll("the last one to play on", nodes, (status) => status.clock > clock + 60)
  })
})
