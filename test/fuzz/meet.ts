/** Fuzz targets for `hostless meet`: its two protocols in memory, and its port over real connections. */
import { Effect, Exit, Logger, LogLevel, Scope } from "effect"
import { strict as assert } from "node:assert"
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { connect } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { setTimeout as after } from "node:timers/promises"
import { framesSubscription } from "../../src/browser/webrtc/Driver.ts"
import * as MeetServer from "../../src/layers/http/meet/MeetServer.ts"
import * as MeetSessions from "../../src/layers/http/meet/MeetSessions.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { readFromServer } from "../../src/protocol/MeetFrames.ts"
import { listenForFaults } from "./faults.ts"
import { bodiesOf, streamOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const text = (...message: ReadonlyArray<unknown>): Uint8Array => encodeBody(message, "json")
const binary = (...message: ReadonlyArray<unknown>): Uint8Array => encodeBody(message, "msgpack")
const [jsonFormat] = text()

const hex = (digits: number): string => "0".repeat(digits)
const event = {
  id: hex(64),
  pubkey: hex(64),
  sig: hex(128),
  created_at: 1,
  kind: 20_001,
  tags: [["x", "a"]],
  content: ""
}
const joining = (endpoint: string, token = hex(32)): ReadonlyArray<Uint8Array> => [
  text("REQ", framesSubscription, { kinds: [20_001], "#x": ["a"] }),
  binary("join", endpoint, token)
]
const talking = [
  text("EVENT", event),
  binary("send", "240.0.0.1:1", new Uint8Array(48)),
  text("REQ", "s", { "#x": ["a", "b"] }, { "#x": ["c"], kinds: [1] }, {}),
  text("CLOSE", framesSubscription)
]

const limits = { perSecondMax: 2, roomBytes: 1_000, totalBytes: 4_000, signalBytes: 16_000 }
const replies = new Set(["EVENT", "OK", "EOSE", "CLOSED", "NOTICE"])
const prefixed = /^(?:rate-limited|blocked|unsupported|invalid|duplicate): /

/** A body of one byte switches to another client, of three at two addresses, and lets time pass. */
const runSessions = (input: Uint8Array): void => {
  let nowMs = 0
  const sessions = MeetSessions.make(limits, () => nowMs, () => {})
  const client = (address: string) => {
    const one = { got: [] as Array<unknown>, isClosed: false }
    const send = (message: string | Uint8Array): void => {
      assert.ok(!one.isClosed, "a message follows the close")
      const [type, ...rest] = typeof message === "string" ? JSON.parse(message) : readFromServer(message)!
      if (typeof message === "string") assert.ok(replies.has(type))
      if (type === "CLOSED" || type === "NOTICE" || rest[1] === false) assert.match(rest.at(-1), prefixed)
      one.got.push(type)
    }
    const close = (reason: string): void => {
      assert.ok(prefixed.test(reason) && Buffer.byteLength(reason) <= 123, reason)
      one.isClosed = true
    }
    return Object.assign(one, { session: sessions.open({ send, close, isBehind: () => false }, address) })
  }
  const feed = ({ session }: ReturnType<typeof client>, body: Uint8Array): void =>
    body[0] === jsonFormat ? session.receive(body.subarray(1), false) : session.receive(body, true)

  const topic = "a topic that no input names"
  const bystander = client("bystander")
  feed(bystander, text("REQ", framesSubscription, { "#x": [topic] }))
  feed(bystander, binary("join", "240.0.0.1:1", hex(32)))
  const clients = ["a", "a", "b"].map(client)
  let [current] = clients
  for (const body of bodiesOf(input)) {
    if (body.length === 1) {
      current = clients[body[0]! % clients.length]
      nowMs += body[0]!
      current!.session.ping()
    } else if (!current!.isClosed) {
      assert.ok(Array.isArray(JSON.parse(MeetSessions.refusalOf(body.subarray(1), "reason"))))
      feed(current!, body)
    }
  }
  feed(bystander, text("EVENT", { ...event, tags: [["x", topic]] }))
  feed(bystander, binary("send", "240.0.0.1:1", new Uint8Array(1)))
  assert.deepEqual(bystander.got, ["EOSE", "welcome", "witness", "EVENT", "OK", "frame"], "another room was affected")
  nowMs += 10_000
  sessions.report()
  for (const { session } of clients) session.close()
}

export const meetingServer: Target = {
  name: "meeting server",
  seeds: () => {
    const members = [0, 1, 2].flatMap((n) => [Uint8Array.of(n), ...joining("240.0.0.1:1", `${n % 2}`.repeat(32))])
    return [
      streamOf([...joining("240.0.0.1:1"), ...talking]),
      streamOf([...members, ...talking]),
      ...talking.map((one) => streamOf([...members, ...Array<Uint8Array>(45).fill(one)]))
    ]
  },
  run: runSessions
}

const secret = "not for visitors"
const scope = Effect.runSync(Scope.make())
let started: Promise<number> | null = null

const start = Effect.gen(function*() {
  const root = mkdtempSync(join(tmpdir(), "hostless-fuzz-"))
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(root, { recursive: true })))
  const directory = join(root, "site")
  mkdirSync(join(directory, "assets"), { recursive: true })
  for (const name of ["index.html", "assets/a-12345678.js", "hostless.json"]) writeFileSync(join(directory, name), "{}")
  for (const name of ["../a.txt", ".a.txt"]) writeFileSync(join(directory, name), secret)
  symlinkSync("..", join(directory, "up"))
  return yield* MeetServer.serve({ address: "127.0.0.1", port: 0, directory, proxies: [], perAddressMax: 1 })
}).pipe(Scope.extend(scope), Logger.withMinimumLogLevel(LogLevel.Error))

const request = (path: string, ...headers: ReadonlyArray<string>): Uint8Array =>
  Buffer.from([`GET ${path} HTTP/1.1`, "Host: a", ...headers, "", ""].join("\r\n"))

const upgrade = ["Connection: Upgrade", "Upgrade: websocket", "Sec-WebSocket-Version: 13"]
  .concat("Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==")

/** A body in a known format becomes a client frame with an all-zero mask. Any other is sent as it is. */
const framed = (body: Uint8Array): Uint8Array => {
  if (body[0]! >= 0x80) return body
  const [opcode, payload] = body[0] === jsonFormat ? [0x81, body.subarray(1)] : [0x82, body]
  const { length } = payload
  return Buffer.concat([
    Buffer.of(opcode, ...length < 126 ? [0x80 | length] : [0xfe, length >> 8, length], 0, 0, 0, 0),
    payload
  ])
}

/** How long to wait for a response. An incomplete request gets none. */
const patienceMs = 5
let asked = 0

export const meetingPort: Target = {
  name: "meeting port",
  seeds: () => {
    const paths = [
      "/",
      "/hostless.json",
      "/assets/a-12345678.js",
      "/up/a.txt",
      "/.a.txt",
      "/%2e%2e%2fa.txt",
      "/%",
      "//x:80"
    ]
    const controls = [0x89, 0x8a, 0x88].map((opcode) => Uint8Array.of(opcode, 0x80, 0, 0, 0, 0))
    const visitors = ["X-Forwarded-For: 192.0.2.1, 2001:db8::1", "Forwarded: for=\"[::ffff:192.0.2.1]:1\""]
    return [
      ...paths.map((path) => streamOf([request(path)])),
      ...["Accept-Encoding: gzip", "Accept: application/nostr+json"].map((one) => streamOf([request("/", one)])),
      ...visitors.map((one) => streamOf([request("/meet", ...upgrade, one), ...joining("240.0.0.1:1"), ...talking])),
      streamOf([request("/meet", ...upgrade), ...controls])
    ]
  },
  run: async (input) => {
    const port = await (started ??= Effect.runPromise(start))
    const [first = Buffer.alloc(0), ...rest] = bodiesOf(input)
    const faults = listenForFaults()
    try {
      const socket = connect({ port, host: "127.0.0.1", localAddress: `127.0.${1 + ++asked % 200}.1` })
      let answer = ""
      socket.on("data", (data) => answer += data.toString("latin1")).on("error", () => {})
      const closed = new Promise((resolve) => socket.once("close", resolve))
      const answered = new Promise((resolve) => socket.once("data", resolve))
      socket.write(Buffer.concat([first, ...rest.map(framed)]))
      await Promise.race([answered, closed, after(patienceMs)])
      for (let turns = 0; turns < 5; turns++) await new Promise((resolve) => setImmediate(resolve))
      socket.destroy()
      await closed
      assert.doesNotMatch(answer, /^HTTP\/1\.1 500/, answer)
      assert.ok(!answer.startsWith("HTTP/1.1 200") || !answer.includes(secret), answer)
    } finally {
      faults.stop()
    }
    assert.deepEqual(faults.told, [])
  },
  close: () => Effect.runPromise(Scope.close(scope, Exit.void))
}
