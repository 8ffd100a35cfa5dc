/** The single executable on a bare Debian: its games, its other commands and its cache. */
import { strict as assert } from "node:assert"
import { chmodSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { bareDebian, canInstallDebian } from "./bareDebian.ts"
import { complete, quietly, root } from "./commands.ts"
import { agreed, Lan, settled, split, untilAll } from "./nodes.ts"

describe.skipIf(!canInstallDebian)("the one file (skipped without root and debootstrap)", () => {
  const { asNobody, debian, hostless, launcher, play, played } = bareDebian()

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
    const again = await lan.start({
      ...play("raftian"),
      command: ["play", "raftian", "--headless", "--data-dir", "log"]
    })
    await untilAll("the same room", [again], ({ clock, players }) => clock >= before!.clock && players.length === 2)
  })

  test("starts its own child processes", async () => {
    assert.match(await hostless("simulate --seed 1 --nodes 3 --duration 5s"), /No promise was broken/)
    assert.match(await hostless("bench hosted --rooms 1 --seconds 1 --json"), /cpuCores/)
  })

  test("creates a game, plays it without a second copy of Effect, and reports the line of an error", async () => {
    await hostless("new coins --template tick")
    const game = join(debian, "tmp/coins")
    await complete(game, "npm", ...quietly)
    const node = await new Lan().start({
      ...play("coins/game.js"),
      launcher: ["unshare", ...launcher.slice(1, -1), "NODE_DEBUG=esm", "/hostless"]
    })
    await played([node])
    // The program lends the rules its own Effect.
    assert.match(node.stderr, /file:\S*\/coins\/\S*game\S*js/)
    assert.doesNotMatch(node.stderr, /fiberRuntime/)
    writeFileSync(join(game, "broken.js"), "\n\nexport default )")
    await assert.rejects(hostless("play coins/broken.js --ip 127.0.0.1"), /line 3/)
  })

  test("repairs its cache, runs nothing that others could have written, and needs no home directory", async () => {
    const version = await hostless("--version")
    const caches = join(debian, "tmp/ada/.cache/hostless")
    const cache = join(caches, readdirSync(caches)[0]!)
    rmSync(join(cache, "dist"), { recursive: true })
    assert.equal(await hostless("--version"), version)
    chmodSync(cache, 0o777)
    writeFileSync(join(cache, "v8.js"), "process.exit(7)".padEnd(statSync(join(cache, "v8.js")).size))
    assert.equal(await hostless("--version"), version)
    assert.equal(await complete(root, ...asNobody("/nowhere"), "--version"), version)
  })
})
