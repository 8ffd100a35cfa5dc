/** `hostless drain` on `serve --storage`, which is a runner and a gateway in one process. */
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/connect.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, RealNode, Run, run, temporaryDirectory, untilAll } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

test.skipIf(!hasPostgres)("a server hands its rooms to another, and the last one waits for its player", async () => {
  const { url } = await postgres()
  const lan = new Lan()
  const [addresses, key] = [[lan.nextAddress(), lan.nextAddress()], "0123456789abcdef0123456789abcdef"]
  const homes = addresses.map(() => ({ XDG_STATE_HOME: temporaryDirectory() }))
  const args = ["serve", "--game", "gather", "--cluster", lan.cluster, "--discovery-port", `${lan.discoveryPort}`]
  const [last, first] = await Promise.all(
    addresses.map((address, at) =>
      new RealNode(address, address, [...args, "--ip", address, "--http-port", "0"], {
        ...relaxed(),
        ...homes[at],
        GAME_KEY: key,
        GAME_STORAGE: url
      }).up()
    )
  )
  await untilAll("two runners", [first, last], ({ sharding }) => sharding!.isReady && sharding!.runners.length === 2)
  const player = await connect({ game: Gather, url: last.url, key, name: "Ada", WebSocket: WebSocket as never })
  onTestFinished(player.close)

  const { stderr, stdout } = await run(["drain", "--url", first.page])
  assert.include(stdout, "is drained", stderr)
  const { runner, runners } = (await first.status()).sharding!
  assert.deepInclude(runners.find(({ peerId }) => peerId === runner), { isDraining: true, owns: 0 })
  assert.equal((await fetch(new URL("/ready", first.url))).status, 503)

  // Without --url, it finds the only server of its user.
  const draining = new Run(["drain"], homes[0])
  await eventually("progress", async () => draining.stderr.includes("still on this server") || null)
  assert.equal(draining.stdout, "")
  player.leave()
  await draining.end(60_000)
  assert.include(draining.stdout, "is drained")
})
