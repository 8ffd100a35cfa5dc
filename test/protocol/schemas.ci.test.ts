/** Every message round-trips in both formats, however the stream is split. */
import { assert, describe, it } from "@effect/vitest"
import { Arbitrary, Either, Schema } from "effect"
import * as HeartbeatIntake from "../../src/layers/network/health/HeartbeatIntake.ts"
import { conversations } from "../../src/protocol/Conversation.ts"
import { Announcement, announcementBytesMax, protocolVersion } from "../../src/protocol/Discovery.ts"
import {
  bodyBytesMax,
  decodeBody,
  encodeBody,
  encodeFrame,
  type Format,
  FrameSplitter
} from "../../src/protocol/Frame.ts"
import { type Heartbeat, heartbeatBytesMax } from "../../src/protocol/Heartbeat.ts"
import { countMax, Epoch, PeerId } from "../../src/protocol/Ids.ts"
import { ClientMessage, NodeMessage } from "../../src/protocol/Session.ts"
import { Status } from "../../src/protocol/Status.ts"
import { FastCheck } from "../setup/chance.ts"
import { slow } from "../setup/slow.ts"
import { plain } from "./plain.ts"

const schemas: Readonly<Record<string, Schema.Schema.AnyNoContext>> = {
  ...Object.fromEntries(Object.entries(conversations).map(([name, { schema }]) => [name, schema])),
  announcement: Announcement,
  screen: ClientMessage,
  node: NodeMessage,
  status: Status
}
const formats: ReadonlyArray<Format> = ["msgpack", "json"]

/** Splits bytes into pieces, cycling through the given lengths. */
const cut = (bytes: Uint8Array, lengths: ReadonlyArray<number>): Array<Uint8Array> => {
  const pieces: Array<Uint8Array> = []
  for (let at = 0, i = 0; at < bytes.length; i++) {
    const length = lengths[i % lengths.length]!
    pieces.push(bytes.slice(at, at + length))
    at += length
  }
  return pieces
}

describe("messages", () => {
  for (const [name, schema] of Object.entries(schemas)) {
    const is = Schema.is(schema)
    const decode = Schema.decodeUnknownEither(schema)
    const messages = FastCheck.array(Arbitrary.make(schema).map(plain).filter(is), { minLength: 1, maxLength: 4 })
    const lengths = FastCheck.array(FastCheck.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 8 })

    slow(it)(`${name}: round-trips through both formats, however it is split`, () => {
      FastCheck.assert(
        FastCheck.property(messages, FastCheck.constantFrom(...formats), lengths, (messages, format, lengths) => {
          const stream = Buffer.concat(messages.map((message) => encodeFrame(message, format)))
          const splitter = new FrameSplitter(bodyBytesMax)
          const got = cut(stream, lengths).flatMap((piece) => splitter.push(piece)).map((body) =>
            Either.getOrThrow(decode(decodeBody(body)))
          )
          assert.deepStrictEqual(got, messages)
        }),
        { numRuns: 60 }
      )
    })
  }

  it("of both formats can be mixed in a stream", () => {
    const splitter = new FrameSplitter(100)
    const bodies = splitter.push(Buffer.concat([encodeFrame({ a: 1 }, "json"), encodeFrame({ b: 2 }, "msgpack")]))
    assert.deepStrictEqual(bodies.map(decodeBody), [{ a: 1 }, { b: 2 }])
  })

  it("deliver undefined as null, without ending the stream", () => {
    assert.deepStrictEqual(decodeBody(encodeBody([undefined], "msgpack")), [null])
  })
})

describe("datagrams", () => {
  const id = PeerId.make("ffffffff-ffff-4fff-bfff-ffffffffffff")
  const longest = "\u{1f600}".repeat(48)

  it("the largest heartbeat fits", () => {
    const beat: Heartbeat = {
      hostless: protocolVersion,
      cluster: longest,
      from: id,
      to: id,
      number: countMax,
      echo: countMax,
      echoAgeMs: 12_345.678,
      passed: 11,
      reign: { epoch: Epoch.make(countMax), host: id }
    }
    assert.isAtMost(HeartbeatIntake.encode(beat).length, heartbeatBytesMax)
  })

  it("the largest announcement fits", () => {
    const announcement: Announcement = {
      hostless: protocolVersion,
      kind: "announce",
      cluster: longest,
      game: longest,
      peerId: id,
      name: longest,
      address: "255.255.255.255",
      port: 65535,
      clientPort: 65535
    }
    assert.isAtMost(Buffer.byteLength(JSON.stringify(announcement)), announcementBytesMax)
  })
})
