/** The handshake and the record reader of private clusters. All keys are fixed, so that a recorded stream is valid. */
import { strict as assert } from "node:assert"
import { NoiseHandshake } from "../../src/core/network/noise/Handshake.ts"
import { keyPairOf } from "../../src/core/network/noise/KeyPair.ts"
import { SealedLink } from "../../src/layers/network/links/SealedLink.ts"
import { joined } from "../../src/protocol/Bytes.ts"
import { FrameError, frameOf } from "../../src/protocol/Frame.ts"
import type { Outbox } from "../../src/services/MessageQueues.ts"
import { bodiesOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const filled = (byte: number, length = 32) => new Uint8Array(length).fill(byte)
const keyPair = keyPairOf(filled(1))
const frames = [1, 40, 300].map((length) => frameOf(filled(7, length + 1)))
const hint = filled(8, 20)

/** One end of a connection that has `frames` and a hint to send, and what it has delivered. */
const end = (isInitiator: boolean) => {
  const [queued, delivered, hints] = [[...frames], [] as Array<Uint8Array>, [] as Array<Uint8Array>]
  const outbox: Outbox = {
    offer: () => "accepted",
    takeAll: () => queued.splice(0, 1),
    takeHints: () => [frameOf(hint)],
    bytes: () => 0
  }
  const randomBytes = () => filled(isInitiator ? 2 : 3)
  const handshake = new NoiseHandshake({ isInitiator, keyPair, psk: filled(4), prologue: filled(5), randomBytes })
  const link = new SealedLink(handshake, isInitiator, outbox, {
    stream: (bytes) => delivered.push(bytes) > 0,
    hint: (body) => void hints.push(body),
    progressed: () => true
  })
  return { link, delivered, hints }
}

/** Every prefix of the records that one side receives on an honest connection. */
const recordings = (isDialer: boolean): ReadonlyArray<Uint8Array> => {
  const [own, other] = [end(isDialer).link, end(!isDialer).link]
  const heard: Array<Uint8Array> = []
  for (let turn = 0; turn < 5; turn++) {
    for (const record of own.outbox.takeAll()) other.receive(record)
    for (const record of [...other.outbox.takeAll(), ...turn === 4 ? other.outbox.takeHints() : []]) {
      heard.push(record)
      own.receive(record)
    }
  }
  return heard.map((_, at) => joined(heard.slice(0, at + 1)))
}

/** Whatever the input, only the beginning of the honest stream is delivered, and the hint at most once. */
export const sealed = (role: "acceptor" | "dialer"): Target => ({
  name: `encrypted links of ${role === "acceptor" ? "an acceptor" : "a dialer"}`,
  seeds: () => recordings(role === "dialer"),
  run: (input) => {
    const { delivered, hints, link } = end(role === "dialer")
    try {
      for (let at = 0, piece = 1; at < input.length; at += piece, piece = piece * 7 % 1_009) {
        link.receive(input.subarray(at, at + piece))
        link.outbox.takeAll()
      }
    } catch (error) {
      if (!(error instanceof FrameError)) throw error
    }
    for (const body of bodiesOf(input)) link.receiveHint(body)
    assert.deepEqual(delivered, frames.slice(0, delivered.length))
    assert.deepEqual(hints, [hint].slice(0, hints.length))
  }
})
