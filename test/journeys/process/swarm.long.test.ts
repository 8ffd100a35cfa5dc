/** The `swarm` template with a full room, and with the default limits and quotas. */
import { strict as assert } from "node:assert"
import { test } from "vitest"
import type { Report } from "../../../src/programs/measure/load/Report.ts"
import { soaked } from "../../setup/soak.ts"
import { figure, run } from "./nodes.ts"
import { outliveHost, serveSwarm } from "./swarm.ts"

test.each((["the host", "all servers"] as const).slice(0, soaked(1, 2)))(
  "100 clients of %s see only what is near, and keep their seats through a killed host",
  (at) => outliveHost({ servers: 3, clients: 100, at, ticks: 200, isTimed: true })
)

test("hostless load fills one room with 100 players", async () => {
  const { file, host } = await serveSwarm(1)
  const plan = ["--players", "100", "--seconds", "10", "--json"]
  const { code, stderr, stdout } = await run(["load", file, "--url", host.page, ...plan])
  assert.equal(code, 0, stderr + stdout)
  const { bytesPerSecond, latencyMs, players, rooms }: Report = JSON.parse(stdout)
  assert.deepEqual([players.seated, rooms], [100, 1])
  figure("a player receives", bytesPerSecond.received.p50!, "bytes per second")
  figure("an input takes", latencyMs.input.p50!)
})
