/** Fuzz targets for what relays and WebRTC peers send. */
import { strict as assert } from "node:assert"
import { Kind } from "../../src/browser/webrtc/Driver.ts"
import * as Envelope from "../../src/core/network/noise/Envelope.ts"
import { Carrier, Multipath } from "../../src/core/network/routes/Multipath.ts"
import * as Packets from "../../src/core/network/routes/Packets.ts"
import * as MeetingCipher from "../../src/layers/network/webrtc/MeetingCipher.ts"
import { messageBytesMax, RtcStream, windowBytes } from "../../src/layers/network/webrtc/RtcStream.ts"
import { encodeFrame, frameOf } from "../../src/protocol/Frame.ts"
import { MeshEnvelope } from "../../src/protocol/Meeting.ts"
import { bodyReader } from "../../src/protocol/Reading.ts"
import { bodiesOf, streamOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const zeros = (length: number): Uint8Array => new Uint8Array(length)
const cipher = MeetingCipher.make(zeros(32), zeros)
const readEnvelope = bodyReader(MeshEnvelope)

/** Each body is tried as a meeting message, in clear and sealed, and as a message on both data channels. */
export const dataChannels: Target = {
  name: "data channels",
  seeds: () => {
    const from = "240.0.0.1:1"
    const session = { number: 1, proof: zeros(32) }
    const body = { _tag: "signal", connection: 1, role: "offer", sdp: "v=0", candidates: ["candidate:1"], session }
    return [
      encodeFrame({ from, to: null, number: 1, body }, "msgpack"),
      encodeFrame({ covered: [from], sealed: zeros(48) }, "msgpack"),
      streamOf(
        Object.values(Packets.PacketKind).map((kind) =>
          Packets.encode({ kind, number: 1, received: 1, payload: zeros(2) })
        )
      ),
      ...Object.values(Kind).map((kind) => streamOf([Uint8Array.of(kind, 0, 1, 0, 0), Uint8Array.of(Kind.piece, 1)]))
    ]
  },
  run: (input) => {
    const stream = new RtcStream({
      control: (command) => assert.ok(!("bytes" in command) || command.bytes.length <= messageBytesMax),
      closing: () => {},
      nowMs: () => 0
    })
    const channel = new Multipath({ message: () => {}, hint: () => {} }, false, 0)
    const path = new Carrier("direct", null, (bytes) => assert.notEqual(Packets.decode(bytes), null))
    channel.ladder.paths.add(path)
    channel.send(zeros(1), 0)
    stream.write([zeros(windowBytes + 1)])
    for (const body of bodiesOf(input)) {
      assert.equal(cipher.open(body), null)
      for (const plain of [body, frameOf(body)]) cipher.open(Envelope.seal(zeros(32), plain, zeros))
      readEnvelope(body)
      const packet = Packets.decode(body)
      if (packet !== null) channel.receive(path, packet, 0)
      stream.onHint(body)
      stream.onMessage(body)
    }
  }
}
