/** The single executable plays games on a bare Debian. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { bareDebian, canInstallDebian } from "./bareDebian.ts"
import { agreed, Lan, settled, split, untilAll } from "./nodes.ts"

describe.skipIf(!canInstallDebian)("the one file (skipped without root and debootstrap)", () => {
  const { hostless, launcher, play, played } = bareDebian()

  test.each(["gather", "pong", "raftian"])("plays %s, and serves its page", async (game) => {
    const node = await new Lan().start(play(game))
    const [, script] = /src="(.*?\.js)"/.exec(await (await fetch(node.page)).text())!
    assert.equal((await fetch(new URL(script!, node.page))).status, 200)
    await played([node])
    node.signal("SIGTERM")
    assert.deepEqual([await node.end(), node.stderr], [{ code: 0, signal: null }, ""])
  })

  test("continues when another node is killed, and verifies the resulting replay", async () => {
    const lan = new Lan()
    const nodes = await Promise.all([0, 1].map((at) => lan.start(play(`gather --data-dir data${at}`))))
    const { host, hostStatus, others } = split(nodes, await untilAll("a host", nodes, settled))
    await host.kill()
    await untilAll("a takeover", others, (status, all) => agreed(status, all) && status.clock > hostStatus.clock + 120)
    others[0]!.signal("SIGTERM")
    await others[0]!.end()
    await hostless(`replay export --data-dir data${nodes.indexOf(others[0]!)} --out match.hostless-replay`)
    await hostless("replay verify match.hostless-replay")
  })

  test("restarts from its Raft log", async () => {
    const lan = new Lan()
    const node = await lan.start(play("raftian --data-dir log"))
    const [before] = await played([node])
    await node.kill()
    const again = await lan.start({ launcher, command: ["play", "raftian", "--headless", "--data-dir", "log"] })
    await untilAll("the same room", [again], ({ clock, players }) => clock >= before!.clock && players.length === 2)
  })
})
