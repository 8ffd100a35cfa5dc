/** The meeting server and the Nostr driver, over real sockets on loopback. */
import { assert, it } from "@effect/vitest"
import { Effect, Exit, Queue, Scope } from "effect"
import { once } from "node:events"
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { WebSocket } from "ws"
import * as MeetServer from "../../../src/layers/meet/MeetServer.ts"
import * as WebRtcNode from "../../../src/layers/webrtc/WebRtcNode.ts"
import { sealedBytesMax } from "../../../src/protocol/Meeting.ts"
import { messageBytesMax } from "../../../src/protocol/Nostr.ts"
import type { MeetingEvent } from "../../../src/webrtc/Driver.ts"

const address = "127.0.0.1"

const member = Effect.fnUntraced(function*(urls: ReadonlyArray<string>) {
  const events = yield* Queue.unbounded<MeetingEvent>()
  const control = (yield* WebRtcNode.nostr(urls))("topic", (event) => events.unsafeOffer(event))
  yield* Effect.addFinalizer(() => Effect.sync(() => control({ _tag: "close" })))
  const next = (until: (event: MeetingEvent) => boolean) => Effect.repeat(Queue.take(events), { until })
  return {
    publish: (bytes: Uint8Array) => control({ _tag: "publish", bytes }),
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

it.scopedLive("closes a connection that sends too much, and refuses too many", () =>
  Effect.flatMap(MeetServer.serve({ address, port: 0, connectionsMax: 1 }), (port) =>
    Effect.promise(async () => {
      const socket = new WebSocket(`ws://${address}:${port}`)
      await once(socket, "open")
      const [refusal] = await once(new WebSocket(`ws://${address}:${port}`), "error")
      assert.include(refusal.message, "429")
      socket.send("x".repeat(messageBytesMax + 1))
      assert.strictEqual((await once(socket, "close"))[0], 1009)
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
