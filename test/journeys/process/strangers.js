/**
 * `strangers.js PORTS`: remote clients that hold a node's ports open. It runs in the node's network namespace, where
 * all of 10.99.0.0/16 is local but not loopback. Prints as JSON what they could hold, and whether others still got in.
 */
import { request } from "node:http"
import { connect } from "node:net"
import { join } from "node:path"
import { setTimeout } from "node:timers/promises"
import { pathToFileURL } from "node:url"

const built = (/** @type {string} */ path) =>
  import(pathToFileURL(join(import.meta.dirname, "../../../dist", path)).href)

/**
 * @type {{ page: number, key: string, links: number, clients: number, relay: number }}
 */
const ports = JSON.parse(process.argv[2] ?? "")
const node = "10.99.0.1"
const mob = "10.99.0.2"
const other = "10.99.0.3"

/** @typedef {{ openMs: () => number | null, text: () => string }} Held */

/** A connection that sends this and then stays silent. @returns {Held} */
const hold = (/** @type {string} */ from, /** @type {number} */ port, first = "") => {
  const began = performance.now()
  /** @type {number | null} */
  let endedMs = null
  let text = ""
  const socket = connect({ host: from.startsWith("127.") ? "127.0.0.1" : node, port, localAddress: from })
  socket.on("connect", () => first !== "" && socket.write(first))
  socket.on("data", (chunk) => text += chunk.toString("latin1"))
  socket.on("error", () => {})
  socket.on("close", () => {
    endedMs = performance.now() - began
  })
  return { openMs: () => endedMs, text: () => text }
}

const many = (/** @type {number} */ count, /** @type {() => Held} */ one) => Array.from({ length: count }, one)
const isOpen = (/** @type {Held} */ { openMs }) => openMs() === null
const open = (/** @type {ReadonlyArray<Held>} */ held) => held.filter(isOpen).length

const host = `Host: ${node}:${ports.page}\r\n`
const upgrade = (/** @type {string} */ at) =>
  `GET /session HTTP/1.1\r\nHost: ${at}:${ports.page}\r\nhostless-key: ${ports.key}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n`
  + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n"
const letIn = (/** @type {ReadonlyArray<Held>} */ held) => held.filter(({ text }) => text().includes(" 101 ")).length

/** Waits until each connection has a reply or is closed. The node closes an unanswered one after its timeout. */
const decided = async (/** @type {ReadonlyArray<Held>} */ held) => {
  while (held.some((one) => isOpen(one) && !one.text().includes("\r\n"))) await setTimeout(20)
}

/** How long a page takes to answer, in milliseconds. @returns {Promise<number>} */
const answered = (/** @type {string} */ from) =>
  new Promise((resolve, reject) => {
    const began = performance.now()
    const at = from.startsWith("127.") ? "127.0.0.1" : node
    const asked = request(
      { host: at, port: ports.page, path: "/alive", localAddress: from, agent: false },
      (response) => {
        response.resume()
        resolve(response.statusCode === 204 ? performance.now() - began : Infinity)
      }
    )
    asked.on("error", reject)
    asked.end()
  })

/** The number of UDP connections that one address gets. */
const udpAccepted = async (/** @type {string} */ from, /** @type {number} */ count) => {
  const { createSocket } = await import("node:dgram")
  const { encode, parse } = await built("core/network/udp/Packet.js")
  const socket = createSocket("udp4")
  const accepted = new Set()
  socket.on("message", (datagram) => {
    const packet = parse(datagram)
    if (packet?._tag === "retry") {
      socket.send(encode({ _tag: "hello", dialer: packet.dialer, cookie: packet.cookie }), ports.clients, node)
    } else if (packet?._tag === "accept") accepted.add(packet.id.dialer)
  })
  await new Promise((bound) => socket.bind(0, from, () => bound(null)))
  for (let dialer = 1; dialer <= count; dialer++) {
    socket.send(encode({ _tag: "hello", dialer, cookie: null }), ports.clients, node)
    if (dialer % 20 === 0) await setTimeout(10)
  }
  // The node may be briefly busy, but any further replies follow at once.
  for (let tries = 0; accepted.size < Math.min(count, 32) && tries < 75; tries++) await setTimeout(20)
  await setTimeout(50)
  socket.close()
  return accepted.size
}

const half = {
  nothing: hold(other, ports.page),
  headers: hold(other, ports.page, `GET / HTTP/1.1\r\n${host}`),
  body: hold(other, ports.page, `POST /api/share HTTP/1.1\r\n${host}Content-Length: 100\r\n\r\n{`),
  idle: hold(other, ports.page, `GET /alive HTTP/1.1\r\n${host}\r\n`),
  upgrade: hold(other, ports.relay, "GET / HTTP/1.1\r\nUpgrade: websocket\r\n"),
  handshake: hold(other, ports.links),
  length: hold(other, ports.links, "\0\0\0\x40")
}
const silent = many(400, () => hold(mob, ports.page))
const links = many(200, () => hold(mob, ports.links))
const clients = many(200, () => hold(mob, ports.relay, "\n"))
const udp = { mob: await udpAccepted(mob, 100), other: await udpAccepted(other, 1) }
// Long before the idle timeout would close them.
const heldUntil = performance.now() + 2_500
while ((open(silent) > 16 || open(links) > 16 || open(clients) > 64) && performance.now() < heldUntil) {
  await setTimeout(20)
}
const held = { page: open(silent), links: open(links), relay: open(clients) }
const screens = many(40, () => hold(mob, ports.page, upgrade(node)))
await decided(screens)
const crowd = Array.from({ length: 30 }, (_, i) => many(16, () => hold(`10.99.1.${i + 1}`, ports.page, upgrade(node))))
  .flat()
await decided(crowd)
// Those in the margin for players with a seat are turned away once they have claimed none.
const isKept = (/** @type {Held} */ { text }) => !text().includes("busy")
const keptUntil = performance.now() + 7_000
while (letIn(crowd.filter(isKept)) > 240 && performance.now() < keptUntil) await setTimeout(20)
const own = [
  hold("127.0.0.1", ports.page, upgrade("127.0.0.1")),
  hold(
    "127.0.0.1",
    ports.relay,
    "GET / HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
      + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n"
  )
]
await decided(own)
const answers = { stranger: await answered("10.99.0.4"), own: await answered("127.0.0.1") }
const deadline = performance.now() + 7_000
while (Object.values(half).some(isOpen) && performance.now() < deadline) await setTimeout(20)
process.stdout.write(JSON.stringify({
  half: Object.fromEntries(Object.entries(half).map(([name, { openMs }]) => [name, openMs()])),
  held,
  udp,
  screens: letIn(screens),
  crowd: letIn(crowd.filter(isKept)),
  own: letIn(own),
  answers
}))
process.exit()
