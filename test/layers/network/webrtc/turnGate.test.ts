import { createSocket, type RemoteInfo } from "node:dgram"
import { on, once } from "node:events"
import { assert, it, onTestFinished } from "vitest"
import { TurnGate } from "../../../../src/layers/network/webrtc/TurnGate.ts"

const bound = async (address: string) => {
  const socket = createSocket("udp4")
  onTestFinished(() => void socket.close())
  await once(socket.bind(0, address), "listening")
  const messages = on(socket, "message")
  return { socket, next: async () => (await messages.next()).value as [Buffer, RemoteInfo] }
}

const channelData = (first: number) => Buffer.of(0x40, 0, 0, 1, first)
/** It has an attribute of five bytes before the data. */
const indication = (first: number) =>
  Buffer.of(0, 0x17, ...new Uint8Array(18), 0, 0x12, 0, 5, 22, 22, 22, 22, 22, 0, 0, 0, 0, 0x13, 0, 1, first)

const login = { username: "u", password: "p" }

it("holds a DTLS handshake back until ICE has connected, and passes everything else", async () => {
  const [turn, library, gate] = [await bound("127.0.0.2"), await bound("127.0.0.1"), new TurnGate(undefined)]
  onTestFinished(() => gate.close())
  const { port } = turn.socket.address()
  const [stun, gated] = await gate.before([{ hostname: "127.0.0.2", port, ...login }])
  assert.equal(stun, `stun:127.0.0.2:${port}`)
  assert.ok(typeof gated === "object")
  assert.deepInclude(gated, login)
  library.socket.send("allocate", gated.port, gated.hostname)
  const [request, from] = await turn.next()
  assert.equal(String(request), "allocate")

  const send = (message: Buffer) => turn.socket.send(message, from.port, from.address)
  const received = async (count: number) => {
    const all = []
    while (all.length < count) all.push((await library.next())[0])
    return all
  }
  const [handshakes, others] = [[channelData(22), indication(22)], [channelData(0), indication(1), Buffer.of(1)]]
  for (const message of [...handshakes, ...others]) send(message)
  assert.deepEqual(await received(3), others)
  gate.open()
  send(channelData(22))
  assert.deepEqual(await received(3), [...handshakes, channelData(22)])
})

it("keeps the STUN servers that are named", async () => {
  const gate = new TurnGate(undefined)
  onTestFinished(() => gate.close())
  const servers = await gate.before(["stun:127.0.0.3:9", { hostname: "127.0.0.2", port: 9, ...login }])
  assert.deepEqual(servers.filter((server) => typeof server === "string"), ["stun:127.0.0.3:9"])
})
