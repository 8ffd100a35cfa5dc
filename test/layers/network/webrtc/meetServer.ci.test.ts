/** The meeting server and the Nostr driver, over real sockets on loopback. */
import { assert, it } from "@effect/vitest"
import { Effect, Exit, Logger, LogLevel, Queue, Redacted, Scope, TestClock } from "effect"
import { once } from "node:events"
import { mkdtempSync, writeFileSync } from "node:fs"
import { Agent, get as httpGet } from "node:http"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { WebSocket, WebSocketServer } from "ws"
import type { MeetingEvent } from "../../../../src/browser/webrtc/Driver.ts"
import { refusals } from "../../../../src/core/network/MeetRelay.ts"
import * as MeetServer from "../../../../src/layers/http/meet/MeetServer.ts"
import * as WebRtcNode from "../../../../src/layers/network/webrtc/WebRtcNode.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { readFromServer, type ToServer } from "../../../../src/protocol/MeetFrames.ts"
import { sealedBytesMax } from "../../../../src/protocol/Meeting.ts"
import { messageBytesMax } from "../../../../src/protocol/Nostr.ts"

const address = "127.0.0.1"

const member = Effect.fnUntraced(function*(urls: ReadonlyArray<string>) {
  const events = yield* Queue.unbounded<MeetingEvent>()
  const control = (yield* WebRtcNode.nostr(urls))("topic", (event) => events.unsafeOffer(event))
  yield* Effect.addFinalizer(() => Effect.sync(() => control({ _tag: "close" })))
  const next = (until: (event: MeetingEvent) => boolean) => Effect.repeat(Queue.take(events), { until })
  return {
    publish: (bytes: Uint8Array) => control({ _tag: "publish", bytes }),
    control,
    frame: Effect.map(
      next(({ _tag }) => _tag === "frame"),
      (event) => readFromServer((event as { bytes: Uint8Array }).bytes)
    ),
    message: next(({ _tag }) => _tag === "message"),
    state: (state: string) => next((event) => event._tag === "relay" && event.status.state === state)
  }
})

it.scopedLive("carries the largest message through whichever relay works, and reconnects", () =>
  Effect.gen(function*() {
    const first = yield* Scope.make()
    const port = yield* Scope.extend(MeetServer.serve({ address, port: 0 }), first)
    // Plain HTTP cannot answer a TLS handshake.
    const urls = [`wss://${address}:${port}`, `ws://${address}:${port}`]
    const [a, b] = [yield* member(urls), yield* member(urls)]
    const bytes = new Uint8Array(sealedBytesMax).fill(0xfb)
    const exchange = Effect.gen(function*() {
      for (const { state } of [a, b]) yield* state("connected")
      a.publish(bytes)
      assert.deepStrictEqual(yield* b.message, { _tag: "message", bytes })
    })
    yield* exchange
    yield* Scope.close(first, Exit.void)
    yield* MeetServer.serve({ address, port })
    yield* exchange
  }))

it.scopedLive("carries frames, and replaces a connection that has gone silent", () =>
  Effect.gen(function*() {
    const port = yield* MeetServer.serve({ address, port: 0 })
    const sockets: Array<Socket> = []
    const router = createServer((near) => {
      const far = connect(port, address)
      for (const [from, to] of [[near, far], [far, near]] as const) sockets.push(from.on("error", () => {}).pipe(to))
    })
    yield* Effect.addFinalizer(() => Effect.sync(() => router.close() && sockets.forEach((one) => one.destroy())))
    yield* Effect.promise(() => once(router.listen(0, address), "listening"))
    const url = `ws://${address}:${(router.address() as AddressInfo).port}`
    const { control, frame } = yield* member([url])
    const [endpoint, bytes] = ["240.0.0.1:1", new Uint8Array(17 * 1024)]
    const echo = Effect.gen(function*() {
      assert.deepStrictEqual([(yield* frame)![0], (yield* frame)![0]], ["welcome", "witness"])
      for (const message of [["join", endpoint, "0".repeat(32)], ["send", endpoint, bytes]] satisfies Array<ToServer>) {
        control({ _tag: "frame", url, bytes: encodeBody(message, "msgpack") })
      }
      assert.deepStrictEqual(yield* frame, ["frame", endpoint, bytes])
    })
    yield* echo
    for (const socket of sockets) socket.unpipe()
    control({ _tag: "check" })
    yield* echo
  }))

it.scopedLive("sends no frame to another project's relay", () =>
  Effect.gen(function*() {
    const kinds = yield* Queue.unbounded<string>()
    const relay = new WebSocketServer({ host: address, port: 0 }).on(
      "connection",
      (socket) =>
        socket.on("message", (data, isBinary) => {
          const [kind, id] = isBinary ? ["binary"] : JSON.parse(String(data))
          if (kind === "REQ") {
            socket.send(JSON.stringify(["EOSE", id]))
          } else kinds.unsafeOffer(kind)
        })
    )
    yield* Effect.addFinalizer(() => Effect.sync(() => relay.close()))
    yield* Effect.promise(() => once(relay, "listening"))
    const url = `ws://${address}:${(relay.address() as AddressInfo).port}`
    const { control, publish, state } = yield* member([url])
    yield* state("connected")
    control({ _tag: "frame", url, bytes: Uint8Array.of(1) })
    publish(Uint8Array.of(2))
    assert.strictEqual(yield* Queue.take(kinds), "EVENT")
  }))

it.scopedLive("closes a connection that sends too much, and tells a player that it is full", () =>
  Effect.gen(function*() {
    const url = `ws://${address}:${yield* MeetServer.serve({ address, port: 0, connectionsMax: 1 })}`
    const socket = new WebSocket(url)
    yield* Effect.promise(() => once(socket, "open"))
    const { state } = yield* member([url])
    assert.include(JSON.stringify(yield* state("failed")), "the server is full")
    socket.send("x".repeat(messageBytesMax + 1))
    assert.strictEqual((yield* Effect.promise(() => once(socket, "close")))[0], 1009)
    yield* state("connected")
  }).pipe(Logger.withMinimumLogLevel(LogLevel.Error)))

it.scopedLive("counts an IPv6 /48 as one address", () =>
  Effect.gen(function*() {
    const port = yield* MeetServer.serve({ address, port: 0, perAddressMax: 1, proxies: [] })
    const answers = yield* Effect.forEach(
      ["2001:db8:0:1::1", "2001:db8:0:ff00::1", "2001:db8:1::1"],
      (visitor) =>
        Effect.promise(async () => {
          const socket = new WebSocket(`ws://${address}:${port}`, { headers: { "x-forwarded-for": visitor } })
          await once(socket, "open")
          socket.send(JSON.stringify(["REQ", "s", { "#x": ["a"] }]))
          return JSON.parse((await once(socket, "message"))[0])
        })
    )
    assert.deepStrictEqual(answers, [["EOSE", "s"], ["CLOSED", "s", refusals.addressFull], ["EOSE", "s"]])
  }).pipe(Logger.withMinimumLogLevel(LogLevel.Error)))

it.scopedLive("serves a site, credentials and sockets to thirty browsers at one address at once", () =>
  Effect.gen(function*() {
    const directory = mkdtempSync(join(tmpdir(), "hostless-site-"))
    writeFileSync(join(directory, "chunk.js"), "code")
    const turn = { urls: [`turn:${address}`], secret: Redacted.make("secret") }
    const port = yield* MeetServer.serve({ address, port: 0, directory, turn, proxies: [] })
    const headers = { "x-forwarded-for": "198.51.100.1" }
    const visit = async () => {
      const agent = new Agent({ keepAlive: true, maxSockets: 6 })
      const statuses = await Promise.all([...Array(50).fill("/chunk.js"), "/turn"].map(async (path) => {
        const [response] = await once(httpGet({ host: address, port, path, agent, headers }), "response")
        return response.resume().statusCode
      }))
      // A tab of a separate match also listens on its link's topic.
      const answers = await Promise.all(["link", "match"].map(async (topic) => {
        const socket = new WebSocket(`ws://${address}:${port}`, { headers })
        await once(socket, "open")
        socket.send(JSON.stringify(["REQ", "s", { "#x": [topic] }]))
        return JSON.parse((await once(socket, "message"))[0])[0]
      }))
      return [...statuses, ...answers]
    }
    const results = yield* Effect.promise(() => Promise.all(Array.from({ length: 30 }, visit)))
    assert.deepStrictEqual([...new Set(results.flat())], [200, "EOSE"])
  }))

it.scoped("closes a refused client that stays silent, and gives the reason", () =>
  Effect.gen(function*() {
    const port = yield* MeetServer.serve({ address, port: 0, perAddressMax: 1, proxies: [] })
    const open = Effect.promise(async () => {
      const socket = new WebSocket(`ws://${address}:${port}`, { headers: { "x-forwarded-for": "198.51.100.1" } })
      await once(socket, "open")
      return socket
    })
    yield* open
    const closed = once(yield* open, "close")
    yield* TestClock.adjust("2 seconds")
    assert.strictEqual(String((yield* Effect.promise(() => closed))[1]), refusals.addressFull)
  }).pipe(Logger.withMinimumLogLevel(LogLevel.Error)))

it.scopedLive("publishes its limits to pages of any origin", () =>
  Effect.flatMap(MeetServer.serve({ address, port: 0 }), (port) =>
    Effect.promise(async () => {
      const response = await fetch(`http://${address}:${port}/meet`, { headers: { accept: "application/nostr+json" } })
      assert.strictEqual(response.headers.get("access-control-allow-origin"), "*")
      assert.nestedPropertyVal(await response.json(), "limitation.max_message_length", messageBytesMax)
    })))

it.scopedLive("serves a folder, and adds itself to its relays", () =>
  Effect.gen(function*() {
    const directory = mkdtempSync(join(tmpdir(), "hostless-site-"))
    const files = {
      "index.html": "page",
      "a b.js": "code",
      ".hidden.txt": "secret",
      "hostless.json": "{\"relays\":[\"wss://a\"]}"
    }
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text)
    const port = yield* MeetServer.serve({ address, port: 0, directory })
    const get = (path: string) =>
      Effect.promise(async () => {
        const response = await fetch(`http://${address}:${port}/${path}`)
        return response.ok ? await response.text() : response.status
      })
    assert.deepStrictEqual(
      yield* Effect.forEach(["", "a%20b.js", "hostless.json", ".hidden.txt", "..%2f..%2fx.js", "%ff", "%00.js"], get),
      ["page", "code", "{\"relays\":[\"./meet\",\"wss://a\"]}", 404, 404, 404, 404]
    )
  }))
