/**
 * A process that floods one port with one kind of traffic until it is killed. Its argument is a `Flood` as JSON. It
 * reports the number sent so far to its parent.
 */
import { randomBytes } from "node:crypto"
import { createSocket } from "node:dgram"
import { connect, type Socket } from "node:net"
import { constants, setPriority } from "node:os"
import { encode, encodeData } from "../../src/core/network/udp/Packet.ts"
import { encodeBody, encodeFrame } from "../../src/protocol/Frame.ts"
import type { Flood } from "./Flood.ts"

const { from, host, key, kind, perSecond, port } = JSON.parse(process.argv[2]!) as Flood

const everyMs = 4
/** The number of streams written to concurrently. */
const streams = 8
/** The number of idle connections to hold open. */
const heldMax = 1_000

/** A real flood comes from other machines, so give the players priority here. */
setPriority(constants.priority.PRIORITY_LOW)
let sent = 0
setInterval(() => process.send!(sent), 100)

const word = (): number => randomBytes(4).readUInt32BE()
const id = () => ({ dialer: word(), acceptor: word() })

const datagrams: Readonly<Record<string, () => Uint8Array>> = {
  "datagrams of nothing": () => randomBytes(64),
  "datagrams as large as may be": () => randomBytes(1_200),
  "hellos": () => encode({ _tag: "hello", dialer: word(), cookie: null }),
  "forged cookies": () => encode({ _tag: "hello", dialer: word(), cookie: randomBytes(16) }),
  "data of no connection": () => encodeData(id(), 1, 0, randomBytes(100))
}

const asking = (path: string, more = ""): string => `GET ${path} HTTP/1.1\r\nHost: ${host}:${port}\r\n${more}\r\n`
const upgrading = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: "
  + "AAAAAAAAAAAAAAAAAAAAAA==\r\n"
const upgradingWithKey = `${upgrading}hostless-key: ${key}\r\n`
/** A WebSocket client frame with an all-zero mask. */
const message = (body: Uint8Array): Uint8Array =>
  Buffer.concat([Buffer.from([0x82, 0x80 | body.length, 0, 0, 0, 0]), body])

/** The opening bytes, and a function that returns the bytes to repeat. */
const streamed: Readonly<Record<string, readonly [first: string, again: () => string | Uint8Array]>> = {
  "bytes of nothing": ["", () => randomBytes(64)],
  "requests": ["", () => asking("/alive")],
  "requests for the status": ["", () => asking("/api/status")],
  "WebSockets without the key": ["", () => asking("/session", upgrading)],
  "pings of a screen": [
    asking("/session", upgradingWithKey),
    () => message(encodeBody({ _tag: "ping", at: 1 }, "msgpack"))
  ],
  "nonsense of a screen": [asking("/session", upgradingWithKey), () => message(randomBytes(20))],
  "lines": ["", () => "{\"x\":1}\n"],
  "WebSockets of a relay": [asking("/", upgrading), () => message(Buffer.from("{\"x\":1}"))],
  "frames that are no handshake": ["", () => encodeFrame(["handshake", { _tag: "hello" }], "msgpack")]
}

/** Calls a function at the given rate per second. */
const steadily = (send: () => void): void => {
  const began = performance.now()
  let done = 0
  setInterval(() => {
    const due = Math.floor(((performance.now() - began) / 1_000) * perSecond)
    // Skip missed calls instead of catching up.
    done = Math.max(done, due - perSecond / 20)
    for (; done < due; done++) send()
  }, everyMs)
}

const dial = (): Socket =>
  connect({ host, port, localAddress: from, noDelay: true }).on("error", () => {}).on("connect", () => void sent++)

const speak = (first: string, again: () => string | Uint8Array): void => {
  const all: Array<Socket> = []
  let turn = 0
  const open = (at: number): void => {
    const socket = dial().on("close", () => open(at)).resume()
    if (first !== "") socket.write(first)
    all[at] = socket
  }
  for (let at = 0; at < streams; at++) open(at)
  steadily(() => {
    const socket = all[turn++ % streams]!
    if (socket.destroyed || socket.writableLength >= 65_536) return
    socket.write(again())
    sent++
  })
}

const hold = (): void => {
  const open = (): void => void dial().on("close", () => setTimeout(open, 1_000)).resume()
  for (let count = 0; count < heldMax; count++) open()
}

const make = datagrams[kind]
if (make !== undefined) {
  const socket = createSocket("udp4")
  socket.bind(0, from, () => steadily(() => socket.send(make(), port, host, () => void sent++)))
} else if (kind === "connections that say nothing") hold()
else if (kind === "connections that end at once") {
  steadily(() =>
    dial().on("connect", function(this: Socket) {
      this.destroy()
    })
  )
} else speak(...streamed[kind]!)
