// @duration 150 s
/** Runs the output of `npm run package` on a bare Debian, without Node or git, as a non-root user. */
import { strict as assert } from "node:assert"
import { chmodSync, copyFileSync, existsSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, test } from "vitest"
import { complete, isRootWith, quietly, root, sharedDirectory } from "./commands.ts"
import { agreed, figure, Lan, type Launcher, settled, split, untilAll } from "./nodes.ts"

describe.skipIf(!isRootWith("debootstrap", "unshare"))("the one file (skipped without root and debootstrap)", () => {
  const directory = sharedDirectory()
  const debian = join(directory, "debian")
  /** Its mounts are private, and disappear with it. */
  const asNobody = (home: string): Launcher => [
    "unshare",
    "--mount-proc",
    `--root=${debian}`,
    "--wd=/tmp",
    "--setuid=65534",
    "--setgid=65534",
    "env",
    "-i",
    `HOME=${home}`,
    "GAME_QUIET=1",
    "/hostless"
  ]
  const launcher = asNobody("/tmp/ada")
  const hostless = (line: string) => complete(root, ...launcher, ...line.split(" "))
  const play = (line: string) => ({ launcher, command: ["play", ...line.split(" "), "--headless", "--bots", "2"] })
  const played = (nodes: Lan["nodes"]) =>
    untilAll("bots at play", nodes, ({ players }) => players.some(({ lastInput }) => lastInput > 0))

  beforeAll(async () => {
    await Promise.all([
      complete(root, "debootstrap", "--variant=minbase", "bookworm", debian),
      complete(root, "node", "bin/package.js", "--out", directory)
    ])
    copyFileSync(join(directory, `hostless-linux-${process.arch}`), join(debian, "hostless"))
    assert.ok(!existsSync(join(debian, "usr/bin/node")))
  }, 900_000)

  test.each(["gather", "pong", "raftian"])("plays %s, and serves its page", async (game) => {
    const node = await new Lan().start(play(game))
    figure("from its start to its page", node.upAt - node.startedAt, "ms")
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

  test("starts its own child processes", async () => {
    assert.match(await hostless("simulate --seed 1 --nodes 3 --duration 5s"), /No promise was broken/)
    assert.match(await hostless("bench hosted --rooms 1 --seconds 1 --json"), /cpuCores/)
  })

  test("creates a game, plays it with the project's Effect, and reports the line of an error", async () => {
    await hostless("new coins")
    const game = join(debian, "tmp/coins")
    await complete(game, "npm", ...quietly)
    const node = await new Lan().start({
      ...play("coins/game.js"),
      launcher: ["unshare", ...launcher.slice(1, -1), "NODE_DEBUG=esm", "/hostless"]
    })
    await played([node])
    assert.deepEqual([...new Set(node.stderr.match(/file:\S*(?:fiberRuntime|\/effect-[\w-]+)\.js/g))], [
      "file:///tmp/coins/node_modules/effect/dist/esm/internal/fiberRuntime.js"
    ])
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
