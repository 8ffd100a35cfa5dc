/** TURN credentials, relay-only mode, and the tunnel for TURN over TCP. */
import { afterEach, assert, it, vi } from "@effect/vitest"
import { Effect } from "effect"
import { createSocket } from "node:dgram"
import { once } from "node:events"
import { type AddressInfo, createServer } from "node:net"
import type { IceServer, MeetingEvent, RtcCommand, RtcDriver, RtcEvent } from "../../../../src/browser/webrtc/Driver.ts"
import * as IceServers from "../../../../src/browser/webrtc/IceServers.ts"
import * as RelayOnly from "../../../../src/browser/webrtc/RelayOnly.ts"
import { parse } from "../../../../src/browser/webrtc/TurnCredentials.ts"
import * as NodeIceServers from "../../../../src/layers/network/webrtc/NodeIceServers.ts"
import { splitter } from "../../../../src/layers/network/webrtc/TurnTunnel.ts"

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const server = { urls: ["turn:a.example"], username: "u", credential: "p" }

it.each([
  [[server], 600],
  [{ iceServers: [server, { urls: "turn:no.login" }, { urls: "https://wrong" }, null] }, 600],
  [{ iceServers: server, ttl: 60 }, 60],
  [{ ice_servers: [{ ...server, urls: undefined, url: "turn:a.example" }], ttl: "30" }, 30],
  [{ username: "u", password: "p", ttl: 90, uris: server.urls }, 90]
])("reads credentials from %j", (answer, seconds) => {
  assert.deepInclude(parse(answer, 0), { iceServers: [server], ttlMs: 1_000 * seconds })
})

it("takes the expiry from the user name, and refuses an answer without a TURN server", () => {
  assert.equal(parse([{ ...server, username: "2000000060:ada" }], 2e12).ttlMs, 60_000)
  for (const answer of [null, 7, [], { error: "no" }, [{ urls: "stun:a.example" }]]) {
    assert.throws(() => parse(answer, 0), /names no TURN server/)
  }
})

it("waits for credentials, retries a failure, and renews them before they expire", async () => {
  vi.useFakeTimers()
  const asked: Array<string> = []
  vi.stubGlobal("fetch", async (url: string) =>
    asked.push(url) === 2
      ? { ok: false, status: 503 }
      : Response.json({ iceServers: [{ ...server, username: `u${asked.length}` }], ttl: 60 }))
  const used: Array<ReadonlyArray<IceServer>> = []
  const events: Array<MeetingEvent> = []
  const ice = IceServers.make(
    { relays: [], turnCredentials: "turn" },
    "https://site.example/game/",
    (servers) => () => {
      used.push(servers)
      return () => {}
    }
  )
  const control = ice.meeting("topic", (event) => events.push(event))
  ice.rtc("offer", () => {})
  await vi.advanceTimersByTimeAsync(35_000)
  ice.rtc("offer", () => {})
  control({ _tag: "close" })
  await vi.advanceTimersByTimeAsync(100_000)
  assert.deepEqual(asked, Array(3).fill("https://site.example/game/turn"))
  assert.deepEqual(used.map(([one]) => one?.username), ["u1", "u3"])
  assert.deepEqual(
    events.map((event) =>
      event._tag === "ice" && (event.status.credentials!.detail ?? event.status.credentials!.state)
    ),
    ["fetching", "ready", "the server answered 503", "ready"]
  )
})

it("keeps renewing credentials for a node that has joined a new topic before it leaves the old one", async () => {
  vi.useFakeTimers()
  let asked = 0
  vi.stubGlobal("fetch", async () => Response.json({ iceServers: [{ ...server, username: `u${++asked}` }], ttl: 60 }))
  const ice = IceServers.make(
    { relays: [], turnCredentials: "https://site.example/turn" },
    undefined,
    () => () => () => {}
  )
  const old = ice.meeting("old", () => {})
  const next = ice.meeting("new", () => {})
  old({ _tag: "close" })
  await vi.advanceTimersByTimeAsync(1_000)
  const before = asked
  await vi.advanceTimersByTimeAsync(60_000)
  next({ _tag: "close" })
  assert.equal(asked, before + 2)
})

it("in relay-only mode, shows the peer only the TURN server, and probes nothing else", () => {
  const commands: Array<RtcCommand> = []
  const events: Array<RtcEvent> = []
  let emit!: (event: RtcEvent) => void
  const library: RtcDriver = (_role, given) => {
    emit = given
    return (command) => commands.push(command)
  }
  const control = RelayOnly.confined(RelayOnly.hiding(library))("offer", (event) => events.push(event))
  const lineOf = (address: string, type: string): string => `candidate:77 1 udp 5 ${address} 9 typ ${type}`
  const [own, turn, peer] = ["192.0.2.1", "203.0.113.1", "198.51.100.1"]
  control({ _tag: "description", sdp: `v=0\r\na=${lineOf(peer, "host")}\r\n` })
  for (const candidate of [lineOf(peer, "host"), lineOf(peer, "relay"), lineOf(turn, "relay")]) {
    control({ _tag: "candidate", candidate })
  }
  emit({ _tag: "description", sdp: `c=IN IP4 ${own}\r\na=${lineOf(own, "host")}\r\n` })
  for (
    const candidate of [lineOf(own, "host"), lineOf(own, "srflx"), `${lineOf(turn, "relay")} raddr ${own} rport 4`]
  ) {
    emit({ _tag: "candidate", candidate })
  }
  assert.deepEqual(events, [
    { _tag: "description", sdp: "c=IN IP4 0.0.0.0\r\n" },
    { _tag: "candidate", candidate: `candidate:1 1 udp 5 ${turn} 9 typ relay raddr 0.0.0.0 rport 0` }
  ])
  assert.deepEqual(commands, [
    { _tag: "description", sdp: "v=0\r\n" },
    { _tag: "candidate", candidate: lineOf(turn, "relay") }
  ])
})

const channelData = Buffer.of(0x40, 0, 0, 1, 7)
const padded = Buffer.concat([channelData], 8)

it("splits a TURN stream into its messages, wherever it is cut", () => {
  const stun = Buffer.concat([Buffer.of(0, 1, 0, 4)], 24)
  const messages: Array<Buffer> = []
  const feed = splitter((message) => messages.push(message))
  for (const byte of Buffer.concat([padded, stun, padded])) feed(Buffer.of(byte))
  assert.deepEqual(messages, [channelData, stun, channelData])
})

it.scopedLive("gives the library one TURN server over UDP, and one through a tunnel to TCP", () =>
  Effect.flatMap(NodeIceServers.make(undefined, assert.fail as never), (convert) =>
    Effect.promise(async () => {
      const received: Array<Buffer> = []
      const echo = createServer((socket) =>
        socket.on("data", (data: Buffer) => received.push(data) && socket.end(data))
      )
      await once(echo.listen(0, "127.0.0.1"), "listening")
      const tcp = `turn:127.0.0.1:${(echo.address() as AddressInfo).port}?transport=tcp`
      const [stun, udp, tunnel, ...more] = await convert([
        { urls: "stun:127.0.0.1" },
        { ...server, urls: ["turn:[::1]", "turn:127.0.0.1:53", tcp] }
      ])
      assert.deepEqual(
        [stun, udp, more],
        ["stun:127.0.0.1", { hostname: "::1", port: 3_478, username: "u", password: "p", relayType: "TurnUdp" }, []]
      )
      const socket = createSocket("udp4")
      socket.send(channelData, (tunnel as { port: number }).port, "127.0.0.1")
      assert.deepEqual([(await once(socket, "message"))[0], ...received], [channelData, padded])
      socket.close()
      echo.close()
    })))
