/** Many players behind one router connect at once, as they do after a failover. */
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import { test } from "vitest"
import { node, program, Run } from "./nodes.ts"

/** Loopback is exempt from quotas, so the test needs a network namespace with other addresses. */
const namespaces = spawnSync("unshare", ["-n", "ip", "link", "set", "lo", "up"]).status === 0
const network = `ip link set lo up && ip address add 10.99.0.1/24 dev lo && exec "$0" "$@"`

/** Opens 100 connections, then makes a request on each, the newest first. Prints how many were answered. */
const crowd = `
  import { once } from "node:events"
  import { connect } from "node:net"
  const requests = []
  while (requests.length < 100) {
    const socket = connect({ host: "10.99.0.1", port: 8080, localAddress: "10.99.0.2" }).on("error", () => {})
    const answer = new Promise((done) => socket.on("data", () => done(1)).on("close", () => done(0)))
    await once(socket, "connect")
    requests.unshift(() => (socket.write("GET /alive HTTP/1.0\\r\\n\\r\\n"), answer))
  }
  const first = await requests.shift()()
  console.log((await Promise.all(requests.map((request) => request()))).reduce((sum, one) => sum + one, first))`

test.skipIf(!namespaces).each([
  [["screens=100"], 100],
  [["screens=100", "idle=20"], 20]
])("with the quotas %j, %i simultaneous connections are served", async (quotas, served) => {
  const serve = ["serve", "--ip", "10.99.0.1", "--share", "--http-port", "8080"]
  const flags = quotas.flatMap((quota) => ["--per-address", quota])
  const server = new Run([...serve, ...flags], {}, ["unshare", "-n", "sh", "-c", network, node, program])
  await server.firstLine()
  const inside = ["nsenter", "--target", String(server.child.pid), "--net", node] as const
  assert.equal(await new Run(["--input-type=module", "--eval", crowd], {}, inside).firstLine(), `${served}`)
})
