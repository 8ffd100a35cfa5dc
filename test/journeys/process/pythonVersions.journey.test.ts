/** The Python client with the oldest and the newest `websockets` that it supports, which share little code. */
import { once } from "node:events"
import { existsSync } from "node:fs"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { fileURLToPath } from "node:url"
import { assert, describe, it, onTestFinished } from "vitest"
import { WebSocket, WebSocketServer } from "ws"
import { Lan, Run } from "./nodes.ts"
import { client, pythonWith } from "./python.ts"

/** `.ci/run` installs it. */
const newest = fileURLToPath(new URL("../../../.cache/python/bin/python", import.meta.url))
const interpreters = { "the system's": pythonWith("websockets"), "the newest": existsSync(newest) ? newest : null }

const player = `
import sys, hostless
with hostless.connect(sys.argv[1], name="Ada", timeout=30) as room:
    print("seat", room.wait()["seat"])
`

/** Relays a session, and sends each of the node's large messages in two fragments, with a pause between them. */
const slowRelay = async (node: URL): Promise<{ url: string; sessions: () => number }> => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 })
  onTestFinished(() => server.close())
  await once(server, "listening")
  let sessions = 0
  server.on("connection", (outer, { url }) => {
    sessions++
    const inner = new WebSocket(`ws://${node.host}${url}`, { headers: { "hostless-key": node.hash.slice(5) } })
    const opened = once(inner, "open")
    let sent = Promise.resolve()
    let pauses = 0
    outer.on("message", (data) => void opened.then(() => inner.send(String(data))))
    outer.on("close", () => inner.terminate())
    inner.on("close", () => outer.terminate())
    inner.on("message", (data) => {
      const text = String(data)
      sent = sent.then(async () => {
        outer.send(text.slice(0, 10), { fin: false })
        if (text.includes("\"view\"") && pauses++ === 0) await new Promise((resolve) => setTimeout(resolve, 1_500))
        outer.send(text.slice(10))
      })
    })
  })
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/${node.hash}`, sessions: () => sessions }
}

describe.each(Object.entries(interpreters))("the Python client with %s websockets", (_, python) => {
  it.skipIf(python === null)("waits for a slow state, and reaches this machine without its web proxy", async () => {
    const { page } = await new Lan().start({ bots: 0 })
    const relay = await slowRelay(new URL(page))
    let proxied = 0
    const proxy = createServer().on("connect", (_request, socket) => {
      proxied++
      socket.destroy()
    })
    onTestFinished(() => void proxy.close())
    await once(proxy.listen(0, "127.0.0.1"), "listening")
    const address = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
    const proxies = { http_proxy: address, https_proxy: address, no_proxy: "", NO_PROXY: "" }
    const run = new Run(["-c", player, relay.url], { PYTHONPATH: client, ...proxies }, [python!, "-B"], "pipe")
    await run.end(60_000)
    assert.match(run.stdout + run.stderr, /^seat \d+\n$/)
    assert.deepEqual([relay.sessions(), proxied], [1, 0])
  })
})
