/** The encrypted datagrams of thin clients. All keys are fixed, so that recorded datagrams are valid. */
import { strict as assert } from "node:assert"
import { keyPairOf } from "../../src/core/network/noise/KeyPair.ts"
import { Sealing } from "../../src/core/network/udp/Sealing.ts"
import { joined } from "../../src/protocol/Bytes.ts"
import { frameOf } from "../../src/protocol/Frame.ts"
import { bodiesOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const filled = (byte: number, length = 32) => new Uint8Array(length).fill(byte)
const keyPair = keyPairOf(filled(1))
const plains = [12, 40, 300, 13].map((length) => filled(7, length))

const end = (isDialer: boolean, transmit: (datagram: Uint8Array) => void) => {
  const keys = { psk: filled(4), keyPair, trusts: () => true, randomBytes: () => filled(isDialer ? 2 : 3) }
  return new Sealing(keys, { dialer: 1, acceptor: 2 }, isDialer, transmit)
}

/** Every prefix of the datagrams that one side receives on an honest connection. */
const recordings = (isDialer: boolean): ReadonlyArray<Uint8Array> => {
  const [sent, heard]: [Array<Uint8Array>, Array<Uint8Array>] = [[], []]
  const [own, other] = [end(isDialer, (one) => sent.push(one)), end(!isDialer, (one) => heard.push(one))]
  let read = 0
  for (const plain of plains) {
    own.send(plain)
    for (const datagram of sent.splice(0)) other.receive(datagram)
    other.send(plain)
    while (read < heard.length) own.receive(heard[read++]!)
  }
  assert.ok(own.isReady && other.isReady)
  return heard.map((_, at) => joined(heard.slice(0, at + 1).map(frameOf)))
}

/** Whatever the input, only honest datagrams are delivered, and each at most once. */
export const sealedDatagrams = (role: "acceptor" | "dialer"): Target => ({
  name: `encrypted datagrams of ${role === "acceptor" ? "an acceptor" : "a dialer"}`,
  seeds: () => recordings(role === "dialer"),
  run: (input) => {
    const sealing = end(role === "dialer", () => {})
    const unseen = new Map(plains.map((plain) => [plain.length, plain]))
    for (const body of bodiesOf(input)) {
      const plain = sealing.receive(body)
      if (plain === null || plain === "handshake") continue
      assert.deepEqual(Uint8Array.from(plain), unseen.get(plain.length))
      unseen.delete(plain.length)
    }
  }
})
