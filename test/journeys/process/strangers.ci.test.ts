/** Remote clients hold as many connections as they can on each port, and others still get in. */
import assert from "node:assert/strict"
import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"
import { test } from "vitest"
import { node, program, Run } from "./nodes.ts"

/** The test is skipped if this account cannot create network namespaces. */
const namespaces = spawnSync("unshare", ["-n", "ip", "link", "set", "lo", "up"]).status === 0

const script = fileURLToPath(new URL("strangers.js", import.meta.url))
const at = "10.99.0.1"

test.skipIf(!namespaces)(
  "clients that hold all the connections they can block no port, and partial requests time out",
  async () => {
    const server = new Run(
      [
        "-n",
        "sh",
        "-c",
        `ip link set lo up && ip address add ${at}/16 dev lo && exec "$0" "$@"`,
        node,
        program,
        "serve",
        "--ip",
        at,
        "--share",
        "--max-screens",
        "256",
        "--transport",
        "tcp",
        "--http-port",
        "8080",
        "--control-port",
        "43234",
        "--client-port",
        "50020"
      ],
      {},
      ["unshare"]
    )
    const page = await server.firstLine()
    const inside = ["nsenter", "--target", String(server.child.pid), "--net", node] as const
    const relay = new Run([program, "relay", "--host", "0.0.0.0", "--port", "32100"], {}, inside)
    await relay.firstLine()
    const ports = {
      page: 8080,
      key: /key=([0-9a-f]+)/.exec(page)![1],
      links: 43234,
      clients: 50020,
      relay: 32100
    }
    const strangers = new Run([script, JSON.stringify(ports)], {}, inside)
    assert.equal((await strangers.end()).code, 0, strangers.stderr)
    const found = JSON.parse(strangers.stdout)
    // Their timeout is 5 s.
    for (const [kind, ms] of Object.entries(found.half)) {
      assert.ok(ms !== null && Number(ms) < 6_900, `${kind}: ${ms}`)
    }
    assert.deepEqual(found.held, { page: 16, links: 16, relay: 64 })
    assert.deepEqual(found.udp, { mob: 32, other: 1 })
    assert.deepEqual([found.screens, found.crowd, found.own], [16, 240, 2])
    // This must hold however busy the machine is.
    assert.ok(found.answers.stranger < 5_000 && found.answers.own < 5_000, JSON.stringify(found.answers))
    assert.ok(server.running && relay.running)
    // One log line per kind, however many there were.
    assert.ok(server.stderr.split("\n").length < 10, server.stderr)
  }
)
