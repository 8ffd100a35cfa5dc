import { readFileSync } from "node:fs"
import { assert, describe, it } from "vitest"
import { library, libraryPath } from "../../scripts/bundle-noise.js"
import { DatagramCipher, StreamCipher } from "../../src/core/network/noise/Ciphers.ts"
import * as Envelope from "../../src/core/network/noise/Envelope.ts"
import { NoiseHandshake } from "../../src/core/network/noise/Handshake.ts"
import { keyPairOf, portableKeyPair } from "../../src/core/network/noise/KeyPair.ts"

const filled = (byte: number) => new Uint8Array(32).fill(byte)
const text = (words: string) => new TextEncoder().encode(words)
const hex = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("hex")

const side = (isInitiator: boolean, psk = filled(9), pairOf = keyPairOf) =>
  new NoiseHandshake({
    isInitiator,
    psk,
    prologue: text("test"),
    keyPair: pairOf(filled(isInitiator ? 1 : 3)),
    randomBytes: () => filled(isInitiator ? 2 : 4)
  })

const shake = (pairOf = keyPairOf) => {
  const [a, b] = [side(true, filled(9), pairOf), side(false, filled(9), pairOf)]
  const messages = ([[a, b], [b, a], [a, b]] as const).map(([from, to]) => {
    const message = from.write()!
    to.read(message)
    return hex(message)
  })
  return { messages, initiator: a.session!, responder: b.session! }
}

// The expected bytes come from other implementations: dissononce 0.34.3, and Python's cryptography for REKEY.
describe("the Noise handshake", () => {
  it.each([["Node's", keyPairOf], ["the portable", portableKeyPair]])(
    "matches another implementation with %s curve",
    (_, pairOf) => {
      const { initiator, messages, responder } = shake(pairOf)
      assert.deepEqual(messages, [
        "ce8d3ad1ccb633ec7b70c17814a5c76ecd029685050d344745ba05870e587d59046915fcbcbf9cbfbe16d2257b54743d",
        "ac01b2209e86354fb853237b5de0f4fab13c7fcbf433a61c019369617fecf10bdaa1359b3b2b8f8a6bd3021c9f51084b"
        + "e507845bb7e327a462aa45710d569254506c2fc5270385342fa88a8b38fc71abde110c2f0c83f973eeb1a7fc44f2605b",
        "05bf44b6c4420b2a4cd79a2610bfd6c2e25d88b6bebe86e19c6666954ccf63df6cfb8b8c7577871556e36119e2276b7d"
        + "59981c5be6b55df261b79e9e2fce8538"
      ])
      assert.equal(
        hex(new StreamCipher(initiator.sendKey).seal(text("first"))),
        "585351e72d86154ad66227d1daf15477adf2840699"
      )
      assert.deepEqual([initiator.remoteKey, responder.remoteKey], [3, 1].map((byte) => pairOf(filled(byte)).publicKey))
    }
  )

  it("ends at a message from another pre-shared key", () => {
    const responder = side(false)
    assert.isNull(responder.read(side(true, filled(8)).write()!))
    assert.isNull(responder.write())
  })

  it("refuses a key of low order", () => {
    for (const pairOf of [keyPairOf, portableKeyPair]) assert.throws(() => pairOf(filled(1)).agree(filled(0)))
  })

  it("is bundled from the installed version of noise-handshake", () => {
    assert.equal(readFileSync(libraryPath, "utf8"), library())
  })
})

describe("the ciphers", () => {
  const { initiator, responder } = shake()

  it("replace a stream's key, and count past 2³² without repeating a nonce", () => {
    const [send, receive] = [initiator.sendKey, responder.receiveKey].map((key) => new StreamCipher(key, 2 ** 32 - 1))
    const sealed = ["last", "next"].map((word) => send!.seal(text(word)))
    assert.deepEqual(sealed.map(hex), [
      "81ebd9215dbff2fc5da892be86761c52e0228d12",
      "a8b823a5ad3c32f76537325491396d233d8136e3"
    ])
    assert.deepEqual(sealed.map((one) => receive!.open(one)), [text("last"), text("next")])
  })

  it("accept a datagram once, within the window, on its own channel and in its own direction", () => {
    const send = new DatagramCipher(initiator, "one")
    const sealed = Array.from({ length: 300 }, (_, at) => send.seal(text(`${at}`)))
    const receive = new DatagramCipher(responder, "one", 4)
    const order = [1, 0, 1, 299, 295, 296, 296, 298]
    assert.deepEqual(order.filter((at) => receive.open(sealed[at]!) !== null), [1, 0, 299, 296, 298])
    assert.isNull(new DatagramCipher(responder, "two").open(sealed[0]!))
    assert.isNull(send.open(sealed[0]!))
  })

  it("do not let a forged counter move the window", () => {
    const [sealed, receive] = [
      new DatagramCipher(initiator, "one").seal(text("x")),
      new DatagramCipher(responder, "one")
    ]
    assert.isNull(receive.open(sealed.with(5, 1)))
    assert.deepEqual(receive.open(sealed), text("x"))
  })

  it("open an envelope only if it is whole and has the same key", () => {
    const sealed = Envelope.seal(filled(1), text("x"), (length) => new Uint8Array(length))
    assert.deepEqual(Envelope.open(filled(1), sealed), text("x"))
    assert.isNull(Envelope.open(filled(2), sealed))
    for (let length = 0; length < sealed.length; length++) {
      assert.isNull(Envelope.open(filled(1), sealed.slice(0, length)))
    }
  })
})
