/** Kinds of invalid traffic, and raw clients that send it to a node's ports. */
import { randomUUID } from "node:crypto"
import * as Net from "node:net"
import { shapeHash } from "../../../src/core/data/Shape.ts"
import { sealed } from "../../../src/layers/network/health/HeartbeatIntake.ts"
import { Handshake } from "../../../src/layers/network/links/LinkProtocol.ts"
import { decodeMessage } from "../../../src/layers/network/links/LinkProtocol.ts"
import { protocolVersion } from "../../../src/protocol/Discovery.ts"
import {
  bodyBytesMax,
  encodeBody,
  encodeFrame,
  FrameSplitter,
  strangerBodyBytesMax
} from "../../../src/protocol/Frame.ts"
import type { HandshakeMessage, Introduction } from "../../../src/protocol/Handshake.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"
import { encodeMessage } from "../../../src/protocol/LinkBody.ts"
import type { ReignRef } from "../../../src/protocol/Reign.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"

/** xorshift32, so that failures are reproducible. */
let state = 0x2545f491
export const random = (below: number): number => {
  state ^= state << 13
  state ^= state >>> 17
  state ^= state << 5
  return (state >>> 0) % below
}

export const randomBytes = (length: number): Uint8Array => Uint8Array.from({ length }, () => random(256))

/** A node's link address and identity. */
export interface Target {
  readonly address: string
  readonly port: number
  readonly cluster: string
  readonly peerId: PeerId
}

const hex = (): string => Buffer.from(randomBytes(16)).toString("hex")

/** A plausible cluster member, with the lowest id so that it never tries to host. */
export const introduction = (target: Target, address: string): Introduction => ({
  version: protocolVersion,
  cluster: target.cluster,
  game: Gather.name,
  gameVersion: Gather.version,
  gameShape: shapeHash([Gather.State, Gather.Input]),
  election: "bully",
  quorum: false,
  peerId: `00000000${randomUUID().slice(8)}` as PeerId,
  incarnation: 0,
  process: hex(),
  name: "stranger",
  address,
  beatPort: null,
  clientPort: null,
  page: null,
  preempts: false,
  nonce: hex()
})

export const framed = (body: Uint8Array): Uint8Array => {
  const frame = Buffer.alloc(4 + body.length)
  frame.writeUInt32BE(body.length)
  frame.set(body, 4)
  return frame
}

/** Arrays nested deeper than any message, and than a parser's stack allows. */
export const nested = (format: "msgpack" | "json", depth: number): Uint8Array =>
  Buffer.concat([Buffer.of(format === "msgpack" ? 0 : 1), Buffer.alloc(depth, format === "msgpack" ? 0x91 : "[")])

const oversized = (max: number): Uint8Array => {
  const frame = Buffer.alloc(16)
  frame.writeUInt32BE(max + 1 + random(0xffffffff - max - 1))
  return frame
}

const hello = (me: Introduction): Uint8Array => encodeMessage("handshake", { _tag: "hello", me }, "msgpack")

/** The kinds of garbage sent to the link port before closing. */
export const streams = (target: Target): { readonly [kind: string]: () => Uint8Array } => {
  const me = introduction(target, "127.0.0.1")
  return {
    "random bytes": () => randomBytes(1 + random(600)),
    "truncated frames": () => {
      const whole = hello(me)
      return whole.subarray(0, 1 + random(whole.length - 1))
    },
    "oversized lengths": () => oversized(strangerBodyBytesMax),
    "wrong version": () => hello({ ...me, version: protocolVersion + 1 + random(1000) }),
    "wrong cluster": () => hello({ ...me, cluster: `other-${random(1_000_000)}` }),
    "frames before the handshake": () =>
      encodeMessage("replication", {
        _tag: "shown",
        reign: { epoch: 1, host: me.peerId } as ReignRef,
        logs: [{ room: "main" as never, seq: 1 as never }]
      }, "msgpack"),
    "deep nesting": () => framed(nested(random(2) === 0 ? "msgpack" : "json", 2_000 + random(10_000)))
  }
}

/** Connects from a chosen loopback address, so that ports do not run out. Errors and closes are ignored. */
export const connect = (to: { readonly address: string; readonly port: number }, from: string): Promise<Net.Socket> =>
  new Promise((done, failed) => {
    const socket = Net.connect({ host: to.address, port: to.port, localAddress: from, noDelay: true })
    socket.once("error", failed)
    socket.once("connect", () => {
      socket.off("error", failed)
      socket.on("error", () => {})
      done(socket)
    })
  })

/** Sends bytes, half-closes, and waits for the other side to close, discarding its reply. */
export const throwAt = async (
  to: { readonly address: string; readonly port: number },
  from: string,
  bytes: Uint8Array | string
): Promise<void> => {
  const socket = await connect(to, from)
  await new Promise<void>((done) => {
    socket.once("close", () => done())
    socket.resume()
    socket.end(bytes)
  })
}

/** Sends bytes, and resets the connection without reading the reply. */
export const resetAt = async (
  to: { readonly address: string; readonly port: number },
  from: string,
  bytes: Uint8Array | string
): Promise<void> => {
  const socket = await connect(to, from)
  await new Promise<void>((done) => void socket.write(bytes, () => done()))
  // Vary the timing, so that the other side has sometimes started to reply and sometimes read nothing.
  if (random(2) === 0) await new Promise((done) => void setTimeout(done, random(3)))
  await new Promise<void>((done) => {
    socket.once("close", () => done())
    socket.resetAndDestroy()
  })
}

/** The data sent to the link port before a reset. */
export const linkStages = (target: Target): ReadonlyArray<() => Uint8Array> => {
  const me = introduction(target, "127.0.0.1")
  return [() => Buffer.of(0), () => hello(me).subarray(0, 40), () => hello(me)]
}

/** The same for HTTP and WebSockets: partial requests, and one request for each kind of response. */
export const webStages = (host: string, key: string): ReadonlyArray<() => string> => {
  const get = (path: string, more = "") => `GET ${path} HTTP/1.1\r\nHost: ${host}\r\n${more}\r\n`
  const upgrade = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
  const opened = `${upgrade}Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n`
  return [
    () => "G",
    () => get("/").slice(0, -2),
    () => get("/"),
    () => get("/session", opened),
    () => get("/session", `${upgrade}hostless-key: ${key}\r\n`),
    () => get("/session", `${opened}hostless-key: ${key}\r\n`),
    () => `${get("/session", `${opened}hostless-key: ${key}\r\n`)}\x82\x7f`
  ]
}

/** An established link with a valid handshake. */
export interface StrangeLink {
  readonly me: Introduction
  readonly node: Introduction
  readonly socket: Net.Socket
  /** Whether the node has closed it. */
  readonly closed: () => boolean
  readonly send: (bytes: Uint8Array) => void
}

/** Dials a node as a peer would. Data after the handshake is read and dropped, unless `reads` is false. */
export const link = async (
  target: Target,
  from: string,
  reads = true,
  says: Partial<Introduction> = {}
): Promise<StrangeLink> => {
  const socket = await connect(target, from)
  const me = { ...introduction(target, from), ...says }
  const handshake = new Handshake("dialer", me, () => null)
  const splitter = new FrameSplitter(bodyBytesMax)
  const say = (message: HandshakeMessage) => socket.write(encodeMessage("handshake", message, "msgpack"))
  let closed = false
  socket.once("close", () => {
    closed = true
  })
  const node = await new Promise<Introduction>((done, failed) => {
    socket.once("close", () => failed(new Error("closed during the handshake")))
    const onData = (chunk: Buffer) => {
      for (const body of splitter.push(chunk)) {
        const incoming = decodeMessage(body)
        if (typeof incoming === "string" || incoming.conversation !== "handshake") continue
        const step = handshake.receive(incoming.message)
        if (step._tag !== "up") return failed(new Error(`the handshake failed: ${JSON.stringify(step)}`))
        if (step.say !== null) say(step.say)
        socket.off("data", onData)
        if (reads) socket.resume()
        else socket.pause()
        return done(step.other)
      }
    }
    socket.on("data", onData)
    say(handshake.hello())
  })
  return { me, node, socket, closed: () => closed, send: (bytes) => void socket.write(bytes) }
}

/** Sends valid heartbeats with echoes over the link until it closes. */
export const beatOn = ({ closed, me, node, send }: StrangeLink): void => {
  let number = 0
  const timer = setInterval(() => {
    if (closed()) return clearInterval(timer)
    number += 1
    const beat = {
      hostless: protocolVersion,
      cluster: me.cluster,
      from: me.peerId,
      to: node.peerId,
      number,
      echo: number,
      echoAgeMs: 0,
      passed: 0,
      reign: null
    } as const
    send(encodeMessage("beat", beat, "msgpack"))
  }, 50)
}

/** A peer's frames from past reigns, which must have no effect. */
export const oldReigns = (peer: StrangeLink): { readonly [kind: string]: () => Uint8Array } => {
  const room = "main" as never
  const reign = { epoch: 0, host: peer.me.peerId } as ReignRef
  const seq = () => (1 + random(100_000)) as never
  return {
    events: () =>
      encodeMessage("replication", {
        _tag: "events",
        reign,
        logs: [{ room, after: null, events: [{ _tag: "tick", seq: seq(), inputs: [] }], shown: seq(), digest: null }]
      }, "msgpack"),
    shown: () => encodeMessage("replication", { _tag: "shown", reign, logs: [{ room, seq: seq() }] }, "msgpack")
  }
}

/** Messages that would stop a cluster if they were trusted. */
export const beyondCounts = ({ peerId }: Target): ReadonlyArray<Uint8Array> => {
  const most = { epoch: Number.MAX_SAFE_INTEGER as never, host: peerId as never }
  const reign = { ...most, members: [], root: most }
  return [
    encodeMessage("bully", { _tag: "refused", claimed: most, reign, hostLive: false } as never, "msgpack"),
    encodeMessage("bully", { _tag: "coordinator", reign, cause: "start", over: [] } as never, "msgpack"),
    encodeMessage("sync", { _tag: "sync-request", reign: most } as never, "msgpack")
  ]
}

/** A complete frame of a valid conversation, whose message fails its schema. */
export const nonsense = (): Uint8Array => {
  const names = ["bully", "sync", "progress", "replication", "input", "beat", "nothing"]
  return encodeFrame([names[random(names.length)], { _tag: "events", reign: random(10), room: "?" }], "msgpack")
}

/** Kinds of invalid client messages. */
export const screenBodies: { readonly [kind: string]: () => Uint8Array | string } = {
  "random bytes": () => randomBytes(1 + random(600)),
  "text": () => "{\"_tag\":\"ping\",\"at\":1}",
  "truncated messages": () => {
    const whole = encodeBody(
      { _tag: "join", version: protocolVersion, subscription: 1, room: "main", seat: null },
      "msgpack"
    )
    return whole.subarray(0, 1 + random(whole.length - 1))
  },
  "wrong shapes": () => encodeBody({ _tag: "inputs", epoch: -1, inputs: [[random(10), {}]] }, "msgpack"),
  "deep nesting": () => nested(random(2) === 0 ? "msgpack" : "json", 1_000 + random(5_000))
}

const announcement = (target: Target, more: object): Uint8Array =>
  Buffer.from(JSON.stringify({
    hostless: protocolVersion,
    kind: "announce",
    cluster: target.cluster,
    game: Gather.name,
    peerId: "ffffffff-0000-4000-8000-000000000000",
    name: "stranger",
    address: "127.250.250.250",
    port: 1,
    ...more
  }))

/** Kinds of invalid announcements. */
export const announcements = (target: Target): { readonly [kind: string]: () => Uint8Array } => ({
  "random bytes": () => randomBytes(1 + random(1_400)),
  "truncated announcements": () => {
    const whole = announcement(target, {})
    return whole.subarray(0, 1 + random(whole.length - 1))
  },
  "oversized announcements": () => announcement(target, { name: "x".repeat(1_200 + random(5_000)) }),
  "announcements of another version": () => announcement(target, { hostless: protocolVersion + 1 + random(100) }),
  "deep nesting": () => Buffer.alloc(1_000, "[")
})

/** Announcements of clusters and nodes that do not exist. */
export const lies = (target: Target): () => Uint8Array => {
  let number = 0
  return () => {
    number += 1
    const peerId = `ffffffff-${(number & 0xffff).toString(16).padStart(4, "0")}-4000-8000-000000000000`
    return announcement(
      target,
      number % 2 === 0 ? { peerId, cluster: `lie-${number}` } : { peerId, port: 1 + number % 60_000 }
    )
  }
}

/** Kinds of invalid heartbeats for the target. */
export const beats = (target: Target): { readonly [kind: string]: () => Uint8Array } => {
  const beat = (more: object): Uint8Array =>
    sealed(encodeBody({
      hostless: protocolVersion,
      cluster: target.cluster,
      from: "00000000-0000-4000-8000-000000000000",
      to: target.peerId,
      number: 1,
      echo: 0,
      echoAgeMs: 0,
      passed: 0,
      reign: null,
      ...more
    }, "msgpack"))
  return {
    "random bytes": () => randomBytes(1 + random(600)),
    "truncated beats": () => {
      const whole = beat({})
      return whole.subarray(0, 1 + random(whole.length - 1))
    },
    "oversized beats": () => beat({ mac: "x".repeat(600) }),
    "beats of another version": () => beat({ hostless: protocolVersion + 1 }),
    "beats of another cluster": () => beat({ cluster: "other" }),
    "beats for somebody else": () => beat({ to: "00000000-0000-4000-8000-000000000001" }),
    "deep nesting": () => sealed(nested(random(2) === 0 ? "msgpack" : "json", 400))
  }
}
