/** The stream over two data channels: pieces, credit and hints. */
import { assert, it } from "@effect/vitest"
import { Kind } from "../../../../src/browser/webrtc/Driver.ts"
import { messageBytesMax, RtcStream, windowBytes } from "../../../../src/layers/network/webrtc/RtcStream.ts"

const side = () => {
  const sent = { message: [] as Array<Uint8Array>, hint: [] as Array<Uint8Array> }
  const got = { chunks: [] as Array<Uint8Array>, hints: [] as Array<number>, ends: [] as Array<string> }
  const stream = new RtcStream({
    control: (command) => "bytes" in command && sent[command._tag].push(command.bytes),
    closing: () => {},
    nowMs: () => 0
  })
  stream.handler = {
    receive: (chunk) => got.chunks.push(chunk),
    hint: ([number]) => got.hints.push(number!),
    drained: () => {},
    ended: (reason) => got.ends.push(reason)
  }
  return { got, sent, stream }
}

it("sends pieces of at most 16 KB within its credit, and ends after the last", () => {
  const [writer, reader] = [side(), side()]
  const chunks = [3, 0, messageBytesMax, 2 * windowBytes, 1].map((length, n) => Buffer.alloc(length, `chunk ${n}`))
  writer.stream.write(chunks)
  writer.stream.end()
  const pieces = writer.sent.message.filter(([kind]) => kind === Kind.piece)
  assert.strictEqual(pieces.reduce((bytes, { length }) => bytes + length - 1, 0), windowBytes)
  while (writer.sent.message.length > 0) {
    assert.deepStrictEqual(reader.got.ends, [])
    const message = writer.sent.message.shift()!
    assert.isAtMost(message.length, 16 * 1024)
    reader.stream.onMessage(message)
    for (const credit of reader.sent.message.splice(0)) writer.stream.onMessage(credit)
  }
  assert.isTrue(Buffer.concat(reader.got.chunks).equals(Buffer.concat(chunks)))
  assert.deepStrictEqual(reader.got.ends, ["closed"])
})

it("sends hints past a full stream, and drops those that are overtaken", () => {
  const [writer, reader] = [side(), side()]
  writer.stream.write([new Uint8Array(2 * windowBytes)])
  for (const number of [0, 1, 2, 3]) writer.stream.post(Uint8Array.of(number))
  for (const at of [0, 2, 1, 2, 3]) reader.stream.onHint(writer.sent.hint[at]!)
  assert.deepStrictEqual(reader.got.hints, [0, 2, 3])
})

it.each([
  ["a goodbye", Uint8Array.of(Kind.goodbye), "closed"],
  ["an oversized message", new Uint8Array(messageBytesMax + 1), "reset"],
  ["a truncated credit", Uint8Array.of(Kind.credit, 1), "reset"]
])("ends once at %s", (_name, message, reason) => {
  const { got, stream } = side()
  for (const each of [message, message, Uint8Array.of(Kind.piece, 1)]) stream.onMessage(each)
  assert.deepStrictEqual(got, { chunks: [], hints: [], ends: [reason] })
})
