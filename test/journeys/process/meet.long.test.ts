/** A real `hostless meet` serves one room within 256 MB while other addresses press against all of its limits at once. */
import { strict as assert } from "node:assert"
import { randomBytes } from "node:crypto"
import { readFileSync, writeFileSync } from "node:fs"
import { get } from "node:http"
import { connect, type Socket } from "node:net"
import { join } from "node:path"
import { onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { framesSubscription } from "../../../src/browser/webrtc/Driver.ts"
import { refusals } from "../../../src/core/network/MeetRelay.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import { readFromServer } from "../../../src/protocol/MeetFrames.ts"
import { eventually, Lan, Run, sleep, temporaryDirectory } from "./nodes.ts"

const megabytesMax = 256
const rounds = 40
const room = "the room"

const hex = (bytes: number): string => randomBytes(bytes).toString("hex")
const times = <A>(length: number, make: (n: number) => A): Array<A> => Array.from({ length }, (_, n) => make(n))

/** A client of the meeting server that subscribes to a topic and claims an endpoint. */
class Member {
  readonly socket: WebSocket
  readonly reasons = new Set<string>()
  /** The content of short events and frames. */
  readonly heard = new Set<string>()
  /** Resolves once it has joined or has been disconnected. */
  readonly settled: Promise<unknown>

  constructor(server: URL, localAddress: string, readonly topic: string, readonly endpoint: string) {
    this.socket = new WebSocket(`ws://${server.host}/meet`, { localAddress }).on("error", () => {})
    this.socket.on("open", () => this.say("REQ", framesSubscription, { "#x": [topic] }))
    this.settled = new Promise((done) =>
      this.socket.on("close", done).on("message", (data: Buffer, isBinary) => {
        if (data.length > 1_000) return
        const [type, ...rest] = isBinary ? readFromServer(data)! : JSON.parse(String(data))
        if (type === "welcome") done(this.socket.send(encodeBody(["join", endpoint, hex(16)], "msgpack")))
        else if (type === "frame") this.heard.add(Buffer.from(rest[1]).toString())
        else if (type === "EVENT") this.heard.add(rest[1].content)
        else if (type === "CLOSED" || rest[1] === false) this.reasons.add(rest.at(-1))
      })
    )
  }

  signal(content: string): void {
    const tags = [["x", this.topic]]
    this.say("EVENT", { id: hex(32), pubkey: hex(32), sig: hex(64), created_at: 1, kind: 20_001, tags, content })
  }

  frame(to: string, content: string): void {
    this.send(encodeBody(["send", to, Buffer.from(content)], "msgpack"))
  }

  say(...message: ReadonlyArray<unknown>): void {
    this.send(JSON.stringify(message))
  }

  private send(data: string | Uint8Array): void {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(data)
  }
}

test.skipIf(process.platform !== "linux")("serves a room and its newcomer in 256 MB, under every load", async () => {
  const lan = new Lan()
  const site = temporaryDirectory()
  writeFileSync(join(site, "index.html"), "the page")
  writeFileSync(join(site, "large.png"), Buffer.alloc(64 * 2 ** 20))
  // With --trust-proxy, loopback addresses get the limits of remote ones.
  const meet = new Run(["meet", site, "--ip", lan.nextAddress(), "--port", "0", "--trust-proxy"])
  const server = new URL(await meet.firstLine())

  // Like a container's limit, this ends the process as soon as its peak exceeds the cap.
  let peak = 0
  const enforceCap = (): void => {
    if (!meet.running || peak > megabytesMax) return
    peak = Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${meet.child.pid}/status`, "utf8"))?.[1]) / 1_024
    if (peak > megabytesMax) meet.signal("SIGKILL")
  }
  const cap = setInterval(enforceCap, 100)
  const [members, sockets]: [Array<Member>, Array<Socket>] = [[], []]
  onTestFinished(() => {
    clearInterval(cap)
    for (const { socket } of members) socket.terminate()
    for (const socket of sockets) socket.destroy()
  })
  const until = (what: string, holds: () => boolean) =>
    eventually(what, async () => {
      assert.ok(meet.running, `the server ended at ${Math.round(peak)} MB\n${meet.stderr}`)
      return holds() || null
    }, { everyMs: 20 })
  const enter = async (count: number, topic: string, endpoint: string, address = lan.nextAddress()) => {
    const group = times(count, () => new Member(server, address, topic, endpoint))
    members.push(...group)
    await Promise.all(group.map(({ settled }) => settled))
    return group
  }
  const player = async (n: number): Promise<Member> => {
    const one = (await enter(1, room, `240.0.0.${n}:1`))[0]!
    one.frame(one.endpoint, "joined")
    await until(`player ${n} to join`, () => one.heard.has("joined"))
    return one
  }
  const neverRead = (localAddress: string, requests: string): void => {
    const socket = connect({ host: server.hostname, port: Number(server.port), localAddress }).on("error", () => {})
    sockets.push(socket.pause())
    socket.write(requests)
  }

  const players = [await player(1), await player(2)]

  // Three addresses take the room's places. Others fill rooms of their own with readers that never read.
  const squatters = (await Promise.all(times(3, () => enter(70, room, "240.0.0.9:1")))).flat()
  const deaf = (await Promise.all(times(4, (n) => enter(30, `loud ${n}`, "240.0.0.9:1")))).flat()
  const loud = (await Promise.all(times(4, (n) => enter(2, `loud ${n}`, "240.0.0.8:1")))).flat()
  for (const { socket } of [...squatters, ...deaf]) socket.pause()
  loud[0]!.say("REQ", "filters", ...times(500, () => ({ "#x": ["a"] })))
  const [silent, pipelining] = [lan.nextAddress(), lan.nextAddress()]
  const downloading = times(4, () => lan.nextAddress())
  const request = "GET /large.png HTTP/1.1\r\nHost: a\r\n\r\n"

  for (let round = 0; round < rounds; round++) {
    times(60, () => neverRead(silent, ""))
    if (round % 5 === 0) neverRead(pipelining, request.repeat(800))
    for (const address of downloading) neverRead(address, request)
    for (const one of loud) {
      one.signal("a".repeat(7_600))
      times(5, () => one.frame("240.0.0.9:1", "a".repeat(17_000)))
    }
    if (round === 0.75 * rounds) {
      const localAddress = lan.nextAddress()
      const status = await new Promise((done, failed) =>
        get(server, { localAddress, agent: false }, (response) => done(response.resume().statusCode))
          .on("error", failed)
      )
      assert.equal(status, 200)
      players.push(await player(3))
    }
    // Each player must hear the previous one's signal and frame in every round.
    const next = (n: number): Member => players[(n + 1) % players.length]!
    players.forEach((one, n) => {
      one.signal(`signal ${round} ${n}`)
      one.frame(next(n).endpoint, `frame ${round}`)
    })
    await until(
      `round ${round}`,
      () => players.every((_, n) => next(n).heard.has(`signal ${round} ${n}`) && next(n).heard.has(`frame ${round}`))
    )
    await sleep(200)
  }

  enforceCap()
  assert.ok(meet.running && peak <= megabytesMax, `${peak} MB`)
  assert.deepEqual(players.flatMap(({ reasons }) => Array.from(reasons)), [])
  const given = new Set([...squatters, ...loud].flatMap(({ reasons }) => Array.from(reasons)))
  for (const reason of [refusals.roomShare, refusals.filters]) assert.ok(given.has(reason), reason)
}, 600_000)
