/** Fuzzes the page's port over real connections, with raw HTTP requests and WebSocket messages. */
import { Effect, Exit, Scope } from "effect"
import { strict as assert } from "node:assert"
import { connect } from "node:net"
import { setTimeout as after } from "node:timers/promises"
import { protocolVersion } from "../../src/protocol/Discovery.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { mainRoom } from "../../src/protocol/Ids.ts"
import { ClientMessage } from "../../src/protocol/Session.ts"
import * as GatewayHouse from "../layers/http/page/gatewayHouse.ts"
import { listenForFaults } from "./faults.ts"
import { valuesOf } from "./messages.ts"
import { bodiesOf, streamOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const scope = Effect.runSync(Scope.make())
let house: Promise<GatewayHouse.House> | null = null

/** `$host` and `$key` are substituted when sending, because they change with each start. */
const request = (method: string, path: string, headers: ReadonlyArray<string> = [], body = ""): Uint8Array =>
  Buffer.from([`${method} ${path} HTTP/1.1`, "Host: $host", ...headers, "", body].join("\r\n"))

const upgrade = request("GET", "/session", [
  "Connection: Upgrade",
  "Upgrade: websocket",
  "Sec-WebSocket-Version: 13",
  "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
  "hostless-key: $key"
])

const paths = ["/", "/api/page", "/game", "/api/door", "/alive", "/api/status", "/metrics", "/qr.svg", "/scene.js"]
  .concat(["/scene/a.js", "/index.html", "/%41", "/%", "//x:80", "/../.."])
const posted = ["/move", "/arrive", "/api/share", "/api/recover", "/api/moderate"]

/** An unfragmented binary client frame with an all-zero mask (RFC 6455, section 5.2). */
const framed = (body: Uint8Array): Uint8Array => {
  const length = body.length < 126
    ? Buffer.of(0x80 | body.length)
    : Buffer.of(0x80 | 126, body.length >> 8, body.length)
  return Buffer.concat([Buffer.of(0x82), length, Buffer.alloc(4), body])
}

/** How long to wait for a response, in milliseconds. An incomplete request gets none. */
const patienceMs = 20
/** Per-address limits are not under test here. */
let asked = 0

const joining = encodeBody({
  _tag: "join",
  version: protocolVersion,
  subscription: 1,
  room: mainRoom,
  seat: { token: "1".repeat(32), sender: "2".repeat(32), profile: { name: "Ada", color: "#123456" } }
}, "msgpack")

export const page: Target = {
  name: "page",
  seeds: () => {
    const key = ["hostless-key: $key", "Accept-Encoding: gzip"]
    const bodies = [{ room: mainRoom, measure: { _tag: "lock", on: true } }, { to: "http://$host/" }, {}]
      .map((body) => JSON.stringify(body))
    const posts = posted.flatMap((path) =>
      bodies.map((body) =>
        request("POST", path, [...key, "Content-Type: application/json", `Content-Length: ${body.length}`], body)
      )
    )
    const screens = valuesOf(ClientMessage, 40).map((message) => encodeBody(message, "msgpack"))
    return [
      ...paths.flatMap((path) => [request("GET", path), request("GET", path, key)]).map((one) => streamOf([one])),
      ...posts.map((one) => streamOf([one])),
      ...screens.map((one) => streamOf([upgrade, joining, one])),
      streamOf([upgrade, joining, ...screens])
    ]
  },
  run: async (input) => {
    const { key, port } = await (house ??= Effect.runPromise(Scope.extend(GatewayHouse.house(), scope)))
    const [first = Buffer.alloc(0), ...rest] = bodiesOf(input)
    const text = Buffer.from(first).toString("latin1").replaceAll("$host", `127.0.0.1:${port}`).replaceAll("$key", key)
    const isScreen = /websocket/i.test(text)
    const faults = listenForFaults()
    try {
      asked += 1
      const socket = connect({ port, host: "127.0.0.1", localAddress: `127.0.${1 + asked % 200}.1` })
      let answer = ""
      const answered = new Promise<void>((resolve) => {
        socket.on("data", (data) => {
          if (answer.length < 4_096) answer += data.toString("latin1")
          resolve()
        })
        socket.on("close", () => resolve())
      })
      const closed = new Promise((resolve) => socket.on("close", resolve).on("error", () => {}))
      socket.write(Buffer.concat([Buffer.from(text, "latin1"), ...isScreen ? rest.map(framed) : rest]))
      await Promise.race([answered, after(patienceMs)])
      // Give the server time to handle the accompanying messages.
      for (let turns = 0; turns < 5; turns++) await new Promise((resolve) => setImmediate(resolve))
      socket.destroy()
      await closed
      assert.doesNotMatch(answer, /^HTTP\/1\.1 500/, answer)
    } finally {
      faults.stop()
    }
    assert.deepEqual(faults.told, [])
  },
  close: async () => {
    if (house !== null) await Effect.runPromise(Scope.close(scope, Exit.void))
  }
}
