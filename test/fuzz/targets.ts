/**
 * Every parser of untrusted input. Each target feeds it a stream of frames, and throws only on a bug, not on a
 * rejection.
 */
import { Effect, Layer } from "effect"
import { strict as assert } from "node:assert"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import * as Screen from "../../src/core/client/session/State.ts"
import { step as screenStep } from "../../src/core/client/session/Step.ts"
import * as Random from "../../src/core/data/Random.ts"
import { invariants as bullyInvariants } from "../../src/core/election/bully/Invariants.ts"
import * as Bully from "../../src/core/election/bully/State.ts"
import { step as bullyStep } from "../../src/core/election/bully/Step.ts"
import { sourceOf } from "../../src/core/network/admission/Source.ts"
import { Hub } from "../../src/core/network/eventrelay/Hub.ts"
import { parse as parseChunks } from "../../src/core/network/udp/Chunks.ts"
import { Connection } from "../../src/core/network/udp/Connection.ts"
import {
  chunksBytesMax,
  encode as encodePacket,
  encodeData,
  parse as parsePacket
} from "../../src/core/network/udp/Packet.ts"
import { initial } from "../../src/core/raft/Configuration.ts"
import { fresh } from "../../src/core/raft/Entry.ts"
import { Raft } from "../../src/core/raft/Raft.ts"
import { fromWire } from "../../src/layers/consensus/raft/RaftWire.ts"
import { SnapshotReceiving } from "../../src/layers/consensus/raft/SnapshotTransfer.ts"
import { StorageDatabase } from "../../src/layers/consensus/storage/StorageDatabase.ts"
import { Refusal } from "../../src/layers/consensus/storage/StorageRefusal.ts"
import { configurationOf, entryOf, type Row, snapshotOf } from "../../src/layers/consensus/storage/StorageRows.ts"
import { stateOf } from "../../src/layers/consensus/storage/StorageState.ts"
import * as DiscoveryTable from "../../src/layers/network/discovery/DiscoveryTable.ts"
import * as HeartbeatIntake from "../../src/layers/network/health/HeartbeatIntake.ts"
import * as NodeIdentityFixed from "../../src/layers/network/identity/NodeIdentityFixed.ts"
import type { LinkEnd, Wire } from "../../src/layers/network/links/Link.ts"
import { LinkMesh } from "../../src/layers/network/links/LinkMesh.ts"
import { decodeMessage } from "../../src/layers/network/links/LinkProtocol.ts"
import * as MessageQueuesBounded from "../../src/layers/network/queues/MessageQueuesBounded.ts"
import { BullyMessage } from "../../src/protocol/Bully.ts"
import { Command, Outcomes } from "../../src/protocol/Committed.ts"
import { conversations } from "../../src/protocol/Conversation.ts"
import { Announcement, protocolVersion, Prove, Seek } from "../../src/protocol/Discovery.ts"
import { type ClientId, Hello, lineBytesMax, Send } from "../../src/protocol/EventRelay.ts"
import { decodeBody, encodeFrame, FrameError } from "../../src/protocol/Frame.ts"
import type { HandshakeMessage } from "../../src/protocol/Handshake.ts"
import { Heartbeat } from "../../src/protocol/Heartbeat.ts"
import { mainRoom } from "../../src/protocol/Ids.ts"
import { LineSplitter, tooLong } from "../../src/protocol/LineSplitter.ts"
import { RaftMessage } from "../../src/protocol/Raft.ts"
import { bodyReader } from "../../src/protocol/Reading.ts"
import { ClientMessage, NodeMessage } from "../../src/protocol/Session.ts"
import { guard } from "../../src/protocol/Validation.ts"
import { RoomView } from "../../src/protocol/View.ts"
import { readFromNode } from "../../src/protocol/ViewBits.ts"
import { MessageQueues } from "../../src/services/MessageQueues.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { idOf, introductionOf, nonce } from "../../src/tools/transportkit/LinkNodes.ts"
import { inDirectory } from "../layers/consensus/raft/inDirectory.ts"
import { layOut } from "../layers/consensus/raft/recordedDisk.ts"
import { someHistory } from "../layers/consensus/raft/storageModel.ts"
import { endpoint } from "./endpoint.ts"
import { listenForFaults } from "./faults.ts"
import { meetingPort, meetingServer } from "./meet.ts"
import { streamsOf, valuesOf } from "./messages.ts"
import { bodiesOf, streamOf } from "./Mutation.ts"
import { page } from "./page.ts"
import { committed, followed } from "./rooms.ts"
import { sealed } from "./sealed.ts"
import { sealedDatagrams } from "./sealedDatagrams.ts"
import { sealedEndpoint } from "./sealedEndpoint.ts"
import type { Target } from "./Target.ts"
import { codec, viewStream } from "./views.ts"
import { dataChannels } from "./webrtc.ts"

/** A frame's decoded data, or null. */
const dataOf = (body: Uint8Array): unknown => {
  try {
    return decodeBody(body)
  } catch (error) {
    if (error instanceof FrameError) return null
    throw error
  }
}

const everyMessage = (): ReadonlyArray<Uint8Array> =>
  Object.entries(conversations).flatMap(([name, { schema }]) => streamsOf(schema, (message) => [name, message]))

// ------------------------------------------------------------------------------------------------------------ links

const queues = Effect.runSync(Effect.scoped(Effect.provide(MessageQueues, MessageQueuesBounded.layer)))

/** Sends all of this to a node over one connection. */
const tellLink = (role: "acceptor" | "dialer", input: Uint8Array): void => {
  const faults = listenForFaults()
  try {
    const { address: _, nonce: __, ...me } = introductionOf(1)
    let now = 0n
    const wire = (end: LinkEnd): Wire => ({
      remote: "somebody",
      ends: { here: "10.0.0.1", there: "10.0.0.2" },
      wake: () => void end.outbox.takeAll(),
      end: () => {},
      destroy: () => {}
    })
    const mesh: LinkMesh = new LinkMesh(
      { place: { address: "10.0.0.1", port: 1 }, format: "msgpack", nonce: () => nonce },
      me,
      { ...queues, offer: () => "accepted" },
      () => now += 1_000_000n,
      () => {},
      (...begun) => mesh.begin(...begun)
    )
    const link = mesh.begin(role, null, wire, null)
    // Split into chunks, as a real stream would be.
    for (let at = 0, piece = 1; at < input.length; at += piece, piece = piece * 7 % 1_009) {
      link.receive(input.subarray(at, at + piece))
    }
    link.ended("closed", "")
    mesh.close()
  } finally {
    faults.stop()
  }
  assert.deepEqual(faults.told, [])
}

const shaken = (role: "acceptor" | "dialer"): Uint8Array => {
  const me = introductionOf(2)
  const said: ReadonlyArray<HandshakeMessage> = role === "acceptor"
    ? [{ _tag: "hello", me }, { _tag: "confirm", nonce }]
    : [{ _tag: "welcome", me, nonce }]
  return Buffer.concat(said.map((message) => encodeFrame(["handshake", message], "msgpack")))
}

const links = (role: "acceptor" | "dialer"): Target => ({
  name: `links of ${role === "acceptor" ? "an acceptor" : "a dialer"}`,
  seeds: () => [shaken(role), ...everyMessage().map((messages) => Buffer.concat([shaken(role), messages]))],
  run: (input) => tellLink(role, input)
})

// -------------------------------------------------------------------------------------------------------- datagrams

const id = { dialer: 1, acceptor: 2 }

const datagrams: Target = {
  name: "datagrams",
  seeds: () => {
    const [here, there] = [new Connection({ id, role: "dialer" }, 0), new Connection({ id, role: "acceptor" }, 0)]
    const said: Array<Uint8Array> = []
    here.write(new Uint8Array(5_000))
    here.post(1, new Uint8Array(2_000))
    for (let ms = 1; ms < 200; ms += 5) {
      for (const [from, to] of [[here, there], [there, here]] as const) {
        from.tick(ms)
        for (let datagram = from.transmit(ms); datagram !== null; datagram = from.transmit(ms)) {
          const packet = parsePacket(datagram)
          if (packet?._tag !== "data") continue
          if (from === here && ms % 3 > 0) said.push(Uint8Array.from(packet.body))
          to.receive(packet, ms)
        }
      }
      if (ms === 101) here.finish()
    }
    return [streamOf(said.slice(0, 20)), ...said.slice(0, 20).map((one) => streamOf([one]))]
  },
  run: (input) => {
    parsePacket(input)
    parsePacket(encodePacket({ _tag: "reset", id }))
    const connection = new Connection({ id, role: "acceptor" }, 0)
    connection.write(new Uint8Array(4_000))
    let ms = 0
    for (const body of bodiesOf(input)) {
      ms += 1 + (body[0] ?? 0)
      parseChunks(body)
      const packet = parsePacket(encodeData(id, ms, 0, body.subarray(0, chunksBytesMax)))
      assert.equal(packet?._tag, "data")
      if (packet?._tag === "data") connection.receive(packet, ms)
      connection.tick(ms)
      let sent = 0
      while (connection.transmit(ms) !== null) assert.ok(++sent < 1_000, "it sends without end")
    }
  }
}

// -------------------------------------------------------------------------------------------------------- discovery

const mac = (bytes: Uint8Array): Uint8Array => Uint8Array.from({ length: 32 }, (_, i) => bytes[i % bytes.length]! + i)

const discovery: Target = {
  name: "discovery",
  seeds: () => {
    const ours = (call: unknown) => ({ ...call as object, cluster: "test", game: "none" })
    return [Announcement, Seek, Prove].flatMap((schema) => streamsOf(schema, ours, "json"))
  },
  run: (input) => {
    let ms = 0
    const me = { cluster: "test", game: "none", peerId: idOf(1), name: "me", clientPort: 1 }
    const table = new DiscoveryTable.DiscoveryTable(me, () => "10.0.0.1", () => BigInt(ms) * 1_000_000n, mac)
    for (const body of bodiesOf(input)) {
      ms += body.length
      const { question } = table.receive(
        body.subarray(1),
        ms % 5 === 0 ? null : `10.0.0.${ms % 7}`,
        `10.0.0.${ms % 7}:1`
      )
      if (question != null) assert.notEqual(DiscoveryTable.decode(DiscoveryTable.encode(question)), null)
      assert.ok(table.newest().length <= 320 && table.otherGames().length <= DiscoveryTable.otherGamesMax)
    }
  }
}

const intake = Effect.runSync(
  HeartbeatIntake.make.pipe(
    Effect.provide(Layer.merge(NodeIdentityFixed.layer({ peerId: idOf(1) }), ClusterConfig.layer({ cluster: "test" })))
  )
)

const beats: Target = {
  name: "beats",
  seeds: () =>
    streamsOf(Heartbeat, (beat) => ({ ...beat as object, hostless: protocolVersion, cluster: "test", to: idOf(1) })),
  run: (input) => {
    intake.receive(input)
    for (const body of bodiesOf(input)) intake.receive(HeartbeatIntake.sealed(body))
  }
}

// --------------------------------------------------------------------------------------------------------- sessions

const readScreen = bodyReader(ClientMessage)
const isView = guard(RoomView)

const sessions: Target = {
  name: "sessions",
  seeds: () => [...streamsOf(ClientMessage), ...streamsOf(NodeMessage), viewStream()],
  run: (input) => {
    let state = Screen.initial({ isView, sender: "0".repeat(32) as never })
    let ms = 0
    const take = (happened: Screen.Input): void => {
      state = screenStep(state, happened, ms += 100).state
      assert.deepEqual(Screen.invariants(state), [])
    }
    take({ _tag: "connected" })
    take({ _tag: "reads", codec })
    const player = { token: "0".repeat(32) as never, profile: { name: "Ada", color: "#123456" } }
    take({ _tag: "enter", room: mainRoom, player })
    for (const body of bodiesOf(input)) {
      readScreen(body)
      const message = readFromNode(body)
      if (message !== null) take({ _tag: "received", message })
      take({ _tag: "wake" })
    }
  }
}

// ------------------------------------------------------------------------------------------------------ event relay

const fromUtf8 = new TextDecoder("utf-8", { fatal: true })

const eventRelay: Target = {
  name: "event relay",
  seeds: () => {
    const lines = [Hello, Send].flatMap((schema) => valuesOf(schema, 12)).concat([
      { history: 3 },
      { ping: 1 },
      { bye: true }
    ])
    const hello = { hello: { name: "Ada", heartbeat: true } }
    return lines.map((line) => Buffer.concat([hello, line].map((one) => encodeFrame(one, "json"))))
  },
  run: (input) => {
    const hub = new Hub()
    const [one, other] = ["1", "2"].map((id) => hub.arrive(id as ClientId, sourceOf(id), 0).client)
    hub.line(other!, JSON.stringify({ hello: { name: "Bob" } }), 1)
    const splitter = new LineSplitter(lineBytesMax)
    let ms = 1
    for (const body of bodiesOf(input)) {
      ms += body.length
      for (const line of splitter.push(Buffer.concat([body.subarray(1), Buffer.from("\n")]))) {
        if (line === tooLong) hub.refuse(one!, "too long", "", ms)
        else {
          let text: string | null = null
          try {
            text = fromUtf8.decode(line)
          } catch { /* No text. */ }
          if (text === null) hub.refuse(one!, "no text", "", ms)
          else hub.line(one!, text, ms)
        }
      }
      hub.tick(ms, true)
    }
  }
}

// --------------------------------------------------------------------------------------- elections, the log, storage

const timers = ["phase", "repeat", "probe", "preempt"] as const

/** Values that are not messages stand for events: a timer firing, or a peer connecting or disconnecting. */
const election: Target = {
  name: "election",
  seeds: () => {
    const happenings = [0, 1, 2, 3, "up", "down", "suspected", "recovered"].map((what) => encodeFrame(what, "msgpack"))
    return streamsOf(BullyMessage).flatMap((messages, i) => [messages, Buffer.concat([happenings[i % 8]!, messages])])
  },
  run: (input) => {
    const options = { preempt: true, listenMs: 300, headStartMs: 40, okMs: 100, coordinatorMs: 500 }
    let state = Bully.initial(idOf(2), {
      ...options,
      repeatMs: 100,
      probeMs: 60,
      preemptAfterMs: 2_000,
      handoverMs: 500
    }, null)
    const waiting = new Set<string>()
    let now = 0
    const take = (happened: Bully.Input): void => {
      now += 50
      const moment = { now, weight: { seated: false, seq: 0 as never }, silentMs: () => 0, tooSlow: [], well: [] }
      const step = bullyStep(state, happened, moment)
      state = step.state
      for (const output of step.outputs) {
        if (output._tag === "timer") waiting.add(output.name)
        if (output._tag === "cancel") waiting.delete(output.name)
      }
      assert.deepEqual(bullyInvariants(state), [])
    }
    take({ _tag: "start" })
    for (const peer of [1, 3]) take({ _tag: "up", peer: idOf(peer), preempts: true })
    for (const [i, body] of bodiesOf(input).entries()) {
      const peer = idOf(i % 2 === 0 ? 1 : 3)
      const said = dataOf(body)
      const message = readBully(body)
      const timer = timers[said as number]
      if (message !== null) take({ _tag: "received", from: peer, message })
      else if (timer !== undefined && waiting.delete(timer)) take({ _tag: "timer", name: timer })
      else if (said === "up" && !state.peers.has(peer)) take({ _tag: "up", peer, preempts: true })
      else if (said === "down" && state.peers.has(peer)) take({ _tag: "down", peer })
      else if ((said === "suspected" || said === "recovered") && state.peers.has(peer)) take({ _tag: said, peer })
    }
  }
}
const readBully = bodyReader(BullyMessage)
const readRaft = bodyReader(RaftMessage)

const raft: Target = {
  name: "raft",
  seeds: () => streamsOf(RaftMessage),
  run: (input) => {
    const node = new Raft(idOf(1), fresh(initial([1, 2, 3].map(idOf))), Random.make(1))
    const receiving = new SnapshotReceiving()
    const settle = (): void => {
      for (let more = true, turns = 0; more; turns++) {
        assert.ok(turns < 10_000, "there is always more")
        const output = node.take()
        if (output.write !== null) node.persisted(output.write.number)
        more = output.more
      }
    }
    for (const [i, body] of bodiesOf(input).entries()) {
      const message = readRaft(body)
      const from = idOf(2 + i % 2)
      if (message === null) { for (let ticks = 0; ticks < 8; ticks++) node.tick() }
      else if (message._tag === "snapshot-part") {
        const { whole } = receiving.take(from, message)
        if (whole !== null) node.receive(from, whole)
      } else if (message._tag !== "snapshot-received" && message._tag !== "proposals" && message._tag !== "declined") {
        node.receive(from, fromWire(message))
      }
      settle()
    }
  }
}

const [readCommand, readOutcomes] = [bodyReader(Command), bodyReader(Outcomes)]

const isRow = (value: unknown): value is Row =>
  typeof value === "object" && value !== null && !(value instanceof Uint8Array)
  && Object.values(value).every((one) => typeof one !== "object" || one === null || one instanceof Uint8Array)

const storage: Target = {
  name: "storage",
  seeds: () => {
    const rows = [
      { id: 1, term: 1, kind: 0, data: new Uint8Array(3), sum: 0 },
      { position: 1, term: 1, configuration: JSON.stringify(initial([idOf(1)])), data: new Uint8Array(3), sum: 0 }
    ]
    return [
      ...rows.map((row) => encodeFrame(row, "msgpack")),
      ...[Command, Outcomes].flatMap((schema) => streamsOf(schema))
    ]
  },
  run: (input) => {
    for (const body of bodiesOf(input)) {
      readCommand(body)
      readOutcomes(body)
      const row = dataOf(body)
      if (typeof row === "string") configurationOf(row)
      if (!isRow(row)) continue
      entryOf(row, 0)
      snapshotOf(row)
      stateOf(row)
    }
  }
}

const pieceNames = ["raft.sqlite", "raft.mark"] as const
let whole: ReadonlyMap<string, Buffer> | null = null

/** Patches a storage's files with `[file, at, bytes]` edits. */
const pages: Target = {
  name: "storage pages",
  runsMax: 400,
  seeds: () => [0, 16, 24, 68, 100, 4_096, 8_192].map((at, i) => encodeFrame([i % 2, at, Uint8Array.of(1)], "msgpack")),
  run: (input) => {
    whole ??= inDirectory((directory) => {
      const database = new StorageDatabase(directory)
      for (const group of someHistory(3)) database.write(group)
      database.close()
      return new Map(pieceNames.map((name) => [name, readFileSync(join(directory, name))]))
    })
    const files = new Map([...whole].map(([name, content]) => [name, Buffer.from(content)]))
    for (const body of bodiesOf(input)) {
      const piece = dataOf(body)
      if (!Array.isArray(piece)) continue
      const [name, at, bytes] = piece as ReadonlyArray<unknown>
      const file = files.get(pieceNames[name === 1 ? 1 : 0])!
      if (typeof at === "number" && at >= 0 && bytes instanceof Uint8Array) {
        file.set(
          bytes.subarray(0, file.length),
          Math.floor(at % (file.length - Math.min(bytes.length, file.length) + 1))
        )
      }
    }
    inDirectory((directory) => {
      layOut(directory, files)
      try {
        const database = new StorageDatabase(directory)
        database.load()
        database.close()
      } catch (error) {
        if (!(error instanceof Refusal)) throw error
      }
    })
  }
}

/** Validates a body as a message of any conversation, without a node. */
const frames: Target = {
  name: "frames",
  seeds: everyMessage,
  run: (input) => {
    for (const body of [input, ...bodiesOf(input)]) {
      try {
        decodeMessage(body)
      } catch (error) {
        if (!(error instanceof FrameError)) throw error
      }
    }
  }
}

export const targets: ReadonlyArray<Target> = [
  frames,
  links("acceptor"),
  links("dialer"),
  sealed("acceptor"),
  sealed("dialer"),
  datagrams,
  sealedDatagrams("acceptor"),
  sealedDatagrams("dialer"),
  endpoint,
  sealedEndpoint,
  page,
  discovery,
  beats,
  sessions,
  eventRelay,
  meetingServer,
  meetingPort,
  dataChannels,
  election,
  raft,
  followed,
  committed,
  storage,
  pages
]
