/**
 * A private server and two thin clients, with real keys and live handshakes. The input controls the network of the first
 * client, and what the second encrypts. Neither may change what the first client and the server deliver to each other.
 */
import { strict as assert } from "node:assert"
import * as PlayerKeys from "../../src/core/network/noise/PlayerKeys.ts"
import { headerBytes } from "../../src/core/network/udp/Packet.ts"
import { damagedMax } from "../../src/core/network/udp/Sealing.ts"
import type { UdpConnection } from "../../src/layers/network/udp/UdpConnection.ts"
import { joined } from "../../src/protocol/Bytes.ts"
import * as Invitation from "../../src/protocol/Invitation.ts"
import type { Place } from "../../src/services/Discovery.ts"
import { Machine, withSum } from "./Machine.ts"
import { bodiesOf, streamOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const filled = (byte: number) => (length: number): Uint8Array => new Uint8Array(length).fill(byte)
const invitation = Invitation.create(filled(1))
const serverKeys = PlayerKeys.ofServer(invitation, filled(2))
const playerKeys = PlayerKeys.ofPlayer(Invitation.playerKeyOf(invitation), filled(3))

const secret = Buffer.from("for the other end only, ")
const stream = Buffer.alloc(2_000, secret)

/** The low three bits of a step's first byte. The others are its argument. */
const Step = { deliver: 0, drop: 1, replay: 2, flip: 3, forge: 4, plain: 5, wait: 6, encrypt: 7 } as const
/** Few enough that the waits add up to less than any timeout. */
const stepsMax = 64

interface Datagram {
  readonly bytes: Uint8Array
  readonly isToServer: boolean
}

class Client {
  readonly machine: Machine
  readonly inFlight: Array<Datagram> = []
  readonly received = { byClient: 0, byServer: 0 }
  connection: UdpConnection | null = null

  constructor(readonly place: Place, private readonly server: Machine) {
    this.machine = new Machine(place.address, (bytes) => this.send({ bytes, isToServer: true }))
    this.machine.endpoint.seal(playerKeys)
  }

  send(datagram: Datagram): void {
    assert.ok(!Buffer.from(datagram.bytes).includes(secret), "the stream was sent in clear")
    this.inFlight.push(datagram)
  }

  deliver({ bytes, isToServer }: Datagram): void {
    // The receiver may decrypt in place.
    if (isToServer) this.server.receive(Uint8Array.from(bytes), this.place)
    else this.machine.receive(Uint8Array.from(bytes), this.server.endpoint.place, true)
  }

  pass(ms: number): void {
    for (const machine of [this.machine, this.server]) machine.pass(ms)
  }

  /** Runs the network without faults until `isDone`. */
  run(isDone: () => boolean): void {
    for (let turn = 0; !isDone(); turn++) {
      assert.ok(turn < 2_000, "the connection has stalled")
      const next = this.inFlight.shift()
      if (next === undefined) this.pass(5)
      else this.deliver(next)
    }
  }

  /** Returns once the address is proved, before the encrypted handshake. */
  dial(connected: (connection: UdpConnection) => void): void {
    this.machine.endpoint.dial(this.server.endpoint.place, (one) => connected(this.connection = one), assert.fail)
    this.machine.settle()
    this.run(() => this.connection !== null)
  }

  /** Sends the stream, and accepts nothing but the same stream. */
  exchange(connection: UdpConnection, end: keyof Client["received"]): void {
    connection.handler = {
      receive: (chunk) => {
        const from = this.received[end]
        assert.ok(stream.subarray(from, this.received[end] += chunk.length).equals(chunk), "the stream was altered")
      },
      message: () => assert.fail("a message was forged"),
      drained: () => {},
      ended: (_, detail) => assert.fail(`the connection ended: ${detail}`)
    }
    connection.write(stream)
  }
}

const ignoring = (connection: UdpConnection): void => {
  connection.handler = { receive: () => {}, message: () => {}, drained: () => {}, ended: () => {} }
}

const run = (input: Uint8Array): void => {
  const server: Machine = new Machine("10.0.0.1", (bytes, to) => {
    const client = to.address === honest.place.address ? honest : rude
    client.send({ bytes, isToServer: false })
  })
  const honest = new Client({ address: "10.0.0.2", port: 4_000 }, server)
  const rude = new Client({ address: "10.0.0.3", port: 4_000 }, server)
  server.endpoint.seal(serverKeys)
  server.endpoint.listen((one) =>
    one.ends.there === rude.place.address ? ignoring(one) : honest.exchange(one, "byServer")
  )
  honest.dial((connection) => honest.exchange(connection, "byClient"))
  honest.run(() => honest.inFlight.length > 0)
  const seen = [honest.inFlight[0]!]
  const headerOf = ({ connection }: Client, [kind = 0]: Uint8Array): Uint8Array => {
    const header = Buffer.alloc(headerBytes, Uint8Array.of(1, kind))
    header.writeUInt32BE(connection!["core"].id.dialer, 2)
    header.writeUInt32BE(connection!["core"].id.acceptor, 6)
    return header
  }
  const packetOf = (client: Client, body: Uint8Array): Uint8Array => joined([headerOf(client, body), body.subarray(1)])
  let damaged = 0
  const attack = (bytes: Uint8Array, isToServer: boolean): void => {
    if (bytes[1] === (isToServer ? 0x13 : 0x12)) damaged++
    honest.deliver({ bytes, isToServer })
  }

  for (const step of bodiesOf(input).slice(0, stepsMax)) {
    const [first = 0] = step
    const [kind, argument, body] = [first & 7, first >> 3, step.subarray(1)]
    const isToServer = argument % 2 === 0
    if (kind === Step.deliver || kind === Step.drop) {
      const [datagram] = honest.inFlight.splice(argument % Math.max(1, honest.inFlight.length), 1)
      if (datagram === undefined) continue
      seen.push(datagram)
      if (kind === Step.deliver) honest.deliver(datagram)
    } else if (kind === Step.replay) attack(seen[(argument >> 1) % seen.length]!.bytes, isToServer)
    else if (kind === Step.flip) {
      const { bytes, isToServer } = honest.inFlight[0] ?? seen.at(-1)!
      const flipped = bytes.slice(0, bytes.length - argument).map((byte, at) => byte ^ (body[at] ?? 0))
      attack(flipped, isToServer)
    } else if (kind === Step.forge) attack(packetOf(honest, body), isToServer)
    else if (kind === Step.plain) attack(withSum(packetOf(honest, body)), isToServer)
    else if (kind === Step.wait) honest.pass(argument)
    else {
      if (rude.connection === null) {
        rude.dial(ignoring)
        rude.run(() => rude.connection!["sealing"]!.isReady)
      }
      rude.connection!["send"](withSum(packetOf(rude, body)))
      for (const datagram of rude.inFlight.splice(0)) rude.deliver(datagram)
    }
  }
  if (damaged > damagedMax) return
  honest.run(() => honest.received.byClient === stream.length && honest.received.byServer === stream.length)
}

const step = (kind: number, argument: number, ...body: ReadonlyArray<number>): Uint8Array =>
  Uint8Array.of(kind | argument << 3, ...body)

export const sealedEndpoint: Target = {
  name: "encrypted endpoint",
  seeds: () => {
    const [data, reset] = [[5, 0, 0, 0, 0, 0, 9, 0, 0, 1, ...filled(0)(12)], [6]]
    const faults = [
      step(Step.drop, 0),
      step(Step.wait, 20),
      ...[0, 1, 2, 3].map((argument) => step(Step.replay, argument)),
      step(Step.flip, 0, ...filled(0)(headerBytes + 8), 1),
      step(Step.flip, 17),
      ...[0x11, 0x12, 0x13, 0x14].map((kind) => step(Step.forge, kind % 2 ^ 1, kind, ...filled(9)(96))),
      ...[0, 1].flatMap((side) => [data, reset].map((packet) => step(Step.plain, side, ...packet)))
    ]
    return [
      ...[0, 1, 2, 3, 8].map((count) => streamOf([...Array(count).fill(step(Step.deliver, 0)), ...faults])),
      streamOf([step(Step.encrypt, 0, ...data), step(Step.encrypt, 0, ...reset)])
    ]
  },
  run
}
