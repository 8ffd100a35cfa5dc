/** The promises of a private cluster. Each scenario runs real nodes in virtual time, and throws if one is broken. */
import { Effect, Logger, LogLevel, Redacted, type Scope } from "effect"
import { strict as assert } from "node:assert"
import { NoiseHandshake } from "../../../../src/core/network/noise/Handshake.ts"
import { idOfKey } from "../../../../src/core/network/noise/KeyedId.ts"
import { keyPairOf } from "../../../../src/core/network/noise/KeyPair.ts"
import * as BotsPlaying from "../../../../src/layers/clients/BotsPlaying.ts"
import * as DiscoveryTable from "../../../../src/layers/network/discovery/DiscoveryTable.ts"
import * as SealedCalls from "../../../../src/layers/network/discovery/SealedCalls.ts"
import * as HeartbeatIntake from "../../../../src/layers/network/health/HeartbeatIntake.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { formatSealed, framed, lengthBytes } from "../../../../src/protocol/Frame.ts"
import type { Heartbeat } from "../../../../src/protocol/Heartbeat.ts"
import { mainRoom, SeatToken } from "../../../../src/protocol/Ids.ts"
import * as Invitation from "../../../../src/protocol/Invitation.ts"
import { encodeMessage } from "../../../../src/protocol/LinkBody.ts"
import type { RelayMessage } from "../../../../src/protocol/Relay.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import type { TurnedAway } from "../../../../src/services/PeerLinks.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { large, probe } from "../../../../src/tools/transportkit/LinkMessages.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import {
  capture,
  Database,
  invitation,
  type LinksNode,
  linksNode,
  type Options,
  otherInvitation,
  pair
} from "./nodes.ts"

const { peerIdOf } = VirtualNode
const keyPair = (byte: number) => keyPairOf(new Uint8Array(32).fill(byte))
const randomBytes = (length: number) => crypto.getRandomValues(new Uint8Array(length))
const status = Effect.flatMap(NodeStatus, (node) => node.status)

/** Plays a game with a failover, in which one link is relayed. Returns the words that could be read on the network. */
const wordsInClear = Effect.fnUntraced(function*(transport: "tcp" | "udp", given: Invitation.Invitation | undefined) {
  const lan = yield* VirtualLan.make({ transport, format: "json" })
  const sent = capture(lan)
  const settings = { invitation: given, cluster: "back-room" }
  yield* lan.cut(peerIdOf(1), peerIdOf(3))
  const [low, , high] = yield* Effect.forEach(
    [1, 2, 3],
    (rank) => VirtualNode.start(lan, { rank, game: Gather, name: `machine-${rank}`, settings })
  )
  const [profile, token] = [{ name: "Adelheid", color: "#3f9bdc" }, SeatToken.make("ab".repeat(16))]
  yield* Effect.forkScoped(low!.run(BotsPlaying.play({ room: mainRoom, profile, token })))
  yield* Effect.sleep(2_500)
  assert.equal((yield* low!.run(status)).host, high!.peerId)
  yield* high!.kill
  yield* Effect.sleep(500)
  const after = yield* low!.run(status)
  assert.deepEqual([after.host, after.players.length], [peerIdOf(2), 1])
  assert.ok(!JSON.stringify(after).includes(Redacted.value(invitation).slice(3)))
  return words.filter((word) => sent.some(({ bytes }) => bytes.includes(word)))
})
const words = ["back-room", "gather", "machine-1", "Adelheid", "#3f9bdc", "tokenHash", "inputs", peerIdOf(1)]

const nothingInClear = (transport: "tcp" | "udp") =>
  Effect.gen(function*() {
    assert.deepEqual(yield* wordsInClear(transport, invitation), [], "read in clear")
  })

const heartbeatOf = (from: LinksNode, to: LinksNode, number: number): Heartbeat => ({
  hostless: protocolVersion,
  cluster: "lan",
  from: from.peerId,
  to: to.peerId,
  number,
  echo: 0,
  echoAgeMs: 0,
  passed: 0,
  reign: null
})

const sendBeat = Effect.fnUntraced(function*(from: LinksNode, to: LinksNode, heartbeat: Heartbeat) {
  yield* from.heartbeats.send((yield* from.links.peers).find(({ peerId }) => peerId === to.peerId)!, heartbeat)
  yield* Effect.sleep(10)
})

const beatsAt = (node: LinksNode) =>
  Effect.timeoutTo(node.heartbeats.take, {
    duration: 10,
    onSuccess: (heartbeats) => heartbeats.map(({ number }) => number),
    onTimeout: (): Array<number> => []
  })

const machineOf = (lan: VirtualLan.VirtualLan, { links }: LinksNode) => lan.network.at(links.place.address)!

/** Nodes 1 and 3, linked through node 2, and the frames that node 2 has relayed from node 1. */
const relayed = Effect.gen(function*() {
  const lan = yield* VirtualLan.make()
  yield* lan.cut(peerIdOf(1), peerIdOf(3))
  const carried: Array<Extract<RelayMessage, { _tag: "carry" }>> = []
  const a = yield* linksNode(lan, 1)
  const relay = yield* linksNode(lan, 2, {
    tap: (isSent, from, _number, conversation, message) => {
      if (!isSent && from === a.peerId && conversation === "relay") carried.push(message as never)
    }
  })
  const c = yield* linksNode(lan, 3)
  yield* Effect.sleep(100)
  yield* a.links.reach(c.peerId, [relay.peerId])
  yield* a.links.send(c.peerId, "replication", large(100))
  yield* Effect.sleep(100)
  assert.deepEqual(yield* c.received("replication"), [large(100)])
  return { relay, c, carried }
})

const guestWaits = (election: "bully" | "raft") =>
  Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const start = (rank: number, guest: boolean) =>
      VirtualNode.start(lan, { rank, game: Gather, election, settings: { invitation, guest, preempt: false } })
    const guests = [yield* start(2, true), yield* start(3, true)]
    const hosts = Effect.forEach(guests, (guest) => Effect.map(guest.run(status), ({ host }) => host))
    yield* Effect.sleep(3_000)
    assert.deepEqual(yield* hosts, [null, null], "a guest founded a game")
    const founder = yield* start(1, false)
    yield* Effect.sleep(election === "raft" ? 3_000 : 700)
    assert.deepEqual(yield* hosts, [founder.peerId, founder.peerId], "the founder does not host")
    yield* founder.kill
    yield* Effect.sleep(1_000)
    assert.ok((yield* hosts).every((host) => host !== null && host !== founder.peerId), "no guest took over")
  })

/** A node with a database, and by default no invitation. */
const server = (lan: VirtualLan.VirtualLan, rank: number, database: Database, options: Options = {}) =>
  linksNode(lan, rank, { invitation: undefined, keyPair: keyPair(rank), database, ...options })

const copyStaysApart = (given: Invitation.Invitation | undefined) =>
  Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const database = new Database()
    const production = yield* server(lan, 2, database, { invitation: given })
    // Production dials the higher id, and is dialled by the lower.
    const staging = yield* Effect.forEach([1, 3], (rank) => server(lan, rank, database.copy(), { invitation: given }))
    yield* Effect.sleep(12_000)
    for (const node of [production, ...staging]) assert.deepEqual(yield* node.peerIds, [], "a copy was linked")
  })

export const scenarios = {
  "the capture of an open game shows every word that is looked for": Effect.gen(function*() {
    assert.deepEqual(yield* wordsInClear("tcp", undefined), words)
  }),
  "nothing can be read on TCP": nothingInClear("tcp"),
  "nothing can be read on UDP": nothingInClear("udp"),

  "a node without the invitation gets no link and no answer": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const member = yield* linksNode(lan, 1)
    const sent = capture(lan)
    const dials = [member.links.place]
    const open = yield* linksNode(lan, 2, { invitation: undefined, dials })
    const other = yield* linksNode(lan, 3, { invitation: otherInvitation, dials })
    yield* Effect.sleep(3_000)
    assert.deepEqual(yield* member.peerIds, [], "a stranger was linked")
    assert.ok((yield* member.links.counters).framesRejected >= 2)
    assert.deepEqual(sent.filter(({ from, kind }) => from === member.peerId && kind === "frame"), [])
    for (const { discovery } of [member, open, other]) {
      assert.deepEqual([yield* discovery.otherGames, yield* discovery.rejected], [[], 0])
    }
  }),

  "a private node does not fall back to an open one's plain text": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const open = yield* linksNode(lan, 2, { invitation: undefined })
    const member = yield* linksNode(lan, 1, { dials: [open.links.place] })
    yield* Effect.sleep(3_000)
    assert.ok((yield* open.links.counters).framesRejected > 0)
    assert.deepEqual([yield* member.peerIds, yield* open.peerIds], [[], []])
  }),

  "a player key opens no link and announces no node": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const member = yield* linksNode(lan, 1)
    const player = yield* lan.join(peerIdOf(2))
    const isAnswered = Effect.fnUntraced(function*(psk: Uint8Array) {
      const prologue = new TextEncoder().encode("hostless link")
      const first = new NoiseHandshake({ isInitiator: true, psk, prologue, keyPair: keyPair(7), randomBytes }).write()!
      let answered = false
      lan.network.connect(player, member.links.place, (socket) => {
        socket.handler = { receive: () => void (answered = true), ended: () => {}, drained: () => {} }
        socket.write(framed(formatSealed, Uint8Array.of(0, ...first)))
      }, assert.fail)
      yield* Effect.sleep(50)
      return answered
    })
    assert.ok(yield* isAnswered(Invitation.keysOf(invitation).links))
    const playerKey = Invitation.playerKeyOf(invitation)
    const { discovery, sessions } = Invitation.clientKeysOf(playerKey)
    assert.ok(!(yield* isAnswered(sessions)) && !(yield* isAnswered(discovery)), "a player key opened a link")
    const me = { hostless: protocolVersion, cluster: "other", game: "none", peerId: player.peerId, name: "player" }
    const call = DiscoveryTable.encode({ ...me, kind: "announce", ...player.place, clientPort: null })
    const datagram = SealedCalls.ofClient(playerKey, randomBytes).seal(call)
    machineOf(lan, member).onAnnouncement!(datagram, { machine: player, address: player.place.address })
    assert.deepEqual(yield* member.discovery.otherGames, [], "a player announced a node")
  }),

  "an altered record is not delivered": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const [a, b] = yield* pair(lan)
    // Flips a bit of the probe's number, which is the last byte before the tag.
    lan.network.tamper = (_, frame) => frame.map((byte, at) => at === frame.length - 17 ? byte ^ 2 : byte)
    yield* a.links.send(b.peerId, "bully", probe(1))
    lan.network.tamper = null
    yield* Effect.sleep(10)
    assert.deepEqual(yield* b.received("bully"), [], "an altered record was delivered")
    yield* Effect.sleep(3_000)
    assert.deepEqual(yield* b.peerIds, [a.peerId])
  }),

  "a repeated record is not delivered": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const [a, b] = yield* pair(lan)
    lan.network.tamper = (_, frame) => Buffer.concat([frame, frame])
    yield* a.links.send(b.peerId, "bully", probe(1))
    lan.network.tamper = null
    yield* Effect.sleep(10)
    assert.deepEqual(yield* b.received("bully"), [probe(1)], "a repeated record was delivered")
  }),

  "a recorded connection cannot be played again": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const sent = capture(lan)
    const [a, b] = yield* pair(lan)
    yield* a.links.send(b.peerId, "bully", probe(1))
    const recording = sent.filter(({ from, kind }) => from === a.peerId && kind === "frame")
    const stranger = yield* lan.join(peerIdOf(9))
    const play = (socket: { write: (bytes: Uint8Array) => void }) =>
      recording.forEach(({ bytes }) => socket.write(bytes))
    lan.network.connect(stranger, b.links.place, play, assert.fail)
    yield* Effect.sleep(100)
    assert.deepEqual([yield* b.received("bully"), (yield* b.links.counters).framesRejected], [[probe(1)], 1])
    assert.deepEqual((yield* b.links.peers).map(({ address }) => address), [a.links.place.address])
  }),

  "only fresh heartbeats from their sender are heard": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const [a, b] = yield* pair(lan)
    const c = yield* linksNode(lan, 3)
    yield* Effect.sleep(100)
    const sent = capture(lan)
    const inject = (datagram: Uint8Array) => machineOf(lan, b).onHeartbeat!(datagram)
    lan.network.block(a.peerId, b.peerId, 5)
    for (const number of [1, 2]) yield* sendBeat(a, b, heartbeatOf(a, b, number))
    assert.deepEqual(yield* beatsAt(b), [2])
    const [withheld, heard] = sent.filter(({ kind }) => kind === "beat").map(({ bytes }) => bytes)
    for (const datagram of [withheld!, heard!]) inject(datagram)
    assert.deepEqual(yield* beatsAt(b), [], "a stale heartbeat was heard")
    inject(HeartbeatIntake.encode(heartbeatOf(a, b, 3)))
    for (let at = 0; at < heard!.length; at++) inject(heard!.map((byte, i) => i === at ? byte ^ 0x40 : byte))
    yield* sendBeat(c, b, heartbeatOf(a, b, 4))
    assert.deepEqual(yield* beatsAt(b), [], "a forged heartbeat was heard")
    yield* sendBeat(a, b, heartbeatOf(a, b, 5))
    assert.deepEqual(yield* beatsAt(b), [5])
  }),

  "no heartbeat is lost while a link is renewed": Effect.gen(function*() {
    const lan = yield* VirtualLan.make({ latencyMs: 5 })
    const [a, b] = yield* pair(lan)
    const { connections } = yield* lan.stats
    yield* a.links.renew(b.peerId)
    const numbers = Array.from({ length: 60 }, (_, at) => at + 1)
    for (const number of numbers) {
      yield* a.heartbeats.send((yield* a.links.peers)[0]!, heartbeatOf(a, b, number))
      yield* b.heartbeats.send((yield* b.links.peers)[0]!, heartbeatOf(b, a, number))
      yield* Effect.sleep(1)
    }
    yield* Effect.sleep(10)
    assert.equal((yield* lan.stats).connections, connections + 1)
    assert.deepEqual([yield* beatsAt(a), yield* beatsAt(b)], [numbers, numbers])
  }),

  "a relaying node cannot read": Effect.gen(function*() {
    const { carried } = yield* relayed
    assert.ok(!Buffer.concat(carried.map(({ frame }) => frame)).includes("xxxxxxxx"), "the relay read a message")
  }),

  "a relaying node cannot forge": Effect.gen(function*() {
    const { c, carried, relay } = yield* relayed
    const frame = encodeMessage("bully", probe(1), "msgpack").subarray(lengthBytes)
    yield* relay.links.send(c.peerId, "relay", { ...carried.at(-1)!, frame })
    yield* Effect.sleep(100)
    assert.deepEqual(yield* c.received("bully"), [], "the relay forged a message")
  }),

  "an id that is the hash of a key needs that key": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const member = yield* linksNode(lan, 1)
    const owner = { peerId: idOfKey(keyPair(1).publicKey), keyPair: keyPair(1) }
    yield* linksNode(lan, 2, owner)
    yield* linksNode(lan, 3, { peerId: idOfKey(keyPair(2).publicKey), keyPair: keyPair(3) })
    yield* Effect.sleep(500)
    assert.deepEqual(yield* member.peerIds, [owner.peerId], "an impostor was linked")
    assert.equal((yield* member.links.peers)[0]!.key, Buffer.from(owner.keyPair.publicKey).toString("hex"))
  }),

  "an older id needs the key that it first had, also after a restart": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const disk = {}
    const linksWith = Effect.fnUntraced(function*(key: number) {
      const member = yield* linksNode(lan, 1, { disk })
      yield* linksNode(lan, 2, { keyPair: keyPair(key) })
      return yield* Effect.delay(member.peerIds, 200)
    }, Effect.scoped)
    assert.deepEqual(yield* linksWith(1), [peerIdOf(2)])
    assert.deepEqual(yield* linksWith(2), [], "an impostor was linked")
    assert.deepEqual(yield* linksWith(1), [peerIdOf(2)])
  }),

  "a gate closes and refuses links, and says why": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const [a, b] = yield* pair(lan)
    const refusals: Array<TurnedAway> = []
    yield* b.links.admission!.watchTurnedAway((refusal) => Effect.sync(() => refusals.push(refusal)))
    yield* a.links.admission!.guard(({ key }) => key === b.links.admission!.key ? "locked" : null)
    const sent = capture(lan)
    yield* Effect.sleep(3_000)
    // An introduction is padded to more than 1,460 bytes.
    assert.ok(
      sent.every(({ bytes, from }) => from !== a.peerId || bytes.length < 1_000),
      "a refused node got an introduction"
    )
    assert.ok(refusals.length > 1)
    assert.deepEqual([yield* a.peerIds, refusals[0]], [[], { key: a.links.admission!.key, reason: "locked" }])
    yield* a.links.admission!.guard(() => null)
    yield* Effect.sleep(3_000)
    assert.deepEqual(yield* a.peerIds, [b.peerId])
  }),

  "both invited nodes log a mismatch": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const warnings: Array<string> = []
    const logger = Logger.make(({ message }) => void warnings.push(JSON.stringify(message)))
    yield* Effect.all([linksNode(lan, 1), linksNode(lan, 2, { gameVersion: 2 }), Effect.sleep(100)]).pipe(
      Logger.withMinimumLogLevel(LogLevel.Warning),
      Effect.provide(Logger.replace(Logger.defaultLogger, logger))
    )
    assert.equal(warnings.filter((line) => line.includes("version of none 2 here, 1 there")).length, 2)
  }),

  "servers with one database link within half a second, and nothing can be read": Effect.gen(function*() {
    const lan = yield* VirtualLan.make({ format: "json" })
    const sent = capture(lan)
    const database = new Database()
    const first = yield* server(lan, 1, database)
    yield* Effect.sleep(3_000)
    const second = yield* server(lan, 2, database)
    yield* Effect.sleep(500)
    assert.deepEqual(yield* first.peerIds, [second.peerId])
    const frames = sent.filter(({ kind }) => kind === "frame")
    assert.ok(frames.length > 0 && frames.every(({ bytes }) => !bytes.includes("hello")), "read in clear")
  }),

  "a server on a copy of the database gets no link": copyStaysApart(undefined),
  "a server on a copy of the database gets no link, even with the invitation": copyStaysApart(invitation),

  "an invitation admits a gateway without a database": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const runner = yield* server(lan, 1, new Database(), { invitation })
    const gateway = yield* linksNode(lan, 2)
    yield* linksNode(lan, 3, { invitation: undefined, dials: [runner.links.place] })
    yield* Effect.sleep(3_000)
    assert.deepEqual(yield* runner.peerIds, [gateway.peerId])
  }),

  "strangers cause at most one read of the database a second, and keep no server out": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const database = new Database()
    const production = yield* server(lan, 1, database)
    const before = database.requests
    for (let rank = 2; rank < 14; rank++) {
      yield* server(lan, rank, database.copy(), { cluster: `other-${rank}`, dials: [production.links.place] })
      yield* Effect.sleep(250)
    }
    assert.ok(database.requests - before <= 4, "strangers kept the database busy")
    const member = yield* server(lan, 14, database)
    yield* Effect.sleep(1_500)
    assert.deepEqual(yield* production.peerIds, [member.peerId])
  }),

  "known keys link again during an outage, and a new server links after it": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const database = new Database()
    const first = yield* server(lan, 1, database)
    const second = yield* server(lan, 2, database)
    yield* Effect.sleep(500)
    database.isUp = false
    const third = yield* server(lan, 3, database)
    yield* Effect.sleep(10_000)
    yield* first.links.disconnect(second.peerId, "abandoned")
    assert.deepEqual(yield* first.peerIds, [])
    yield* Effect.sleep(3_000)
    assert.deepEqual(yield* first.peerIds, [second.peerId])
    database.isUp = true
    yield* Effect.sleep(3_000)
    assert.deepEqual(yield* third.peerIds, [first.peerId, second.peerId])
  }),

  "a server registers its key again if the database has lost it": Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const database = new Database()
    const first = yield* server(lan, 2, database)
    database.keys = []
    const second = yield* server(lan, 1, database)
    yield* Effect.sleep(10_000)
    assert.deepEqual(yield* second.peerIds, [first.peerId])
  }),

  "a guest founds no game, with bully elections": guestWaits("bully"),
  "a guest founds no game, with Raft": guestWaits("raft")
} satisfies Record<string, Effect.Effect<void, unknown, Scope.Scope>>

export type Scenario = keyof typeof scenarios

export const run = (scenario: Scenario, seed: number = 0): void =>
  VirtualTime.runSync(Logger.withMinimumLogLevel(scenarios[scenario], LogLevel.None), { seed })

export const play: Play<Scenario> = (scenario, variation) => {
  try {
    run(scenario, variation)
    return null
  } catch (error) {
    return `private: ${(error as Error).message}`
  }
}
