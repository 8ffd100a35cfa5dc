/** Writing WebSocket frames on a real connection. */
import { once } from "node:events"
import type { AddressInfo } from "node:net"
import { assert, it, onTestFinished } from "vitest"
import { WebSocket, WebSocketServer } from "ws"
import * as WebSocketWriter from "../../../src/layers/http/WebSocketWriter.ts"

const connected = async () => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 })
  await once(server, "listening")
  const client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const [[ws, { socket }]] = await Promise.all([once(server, "connection"), once(client, "open")])
  onTestFinished(() => {
    client.terminate()
    server.close()
  })
  return { client, ws: ws as WebSocket, writer: WebSocketWriter.make(ws, socket) }
}

const numbered = (number: number, bytes: number): Buffer => {
  const body = Buffer.alloc(bytes)
  body.writeUInt32BE(number)
  return body
}

it("short and long messages arrive whole and in order, also after the kernel's buffer has filled", async () => {
  const { client, writer, ws } = await connected()
  const received: Array<number> = []
  client.on("message", (data: Buffer) => received.push(data.readUInt32BE()))
  let count = 0
  while (ws.bufferedAmount === 0) writer.send(numbered(count++, 125))
  for (const bytes of [4, 125, 126, 16_380, 16_384, 16_385, 70_000]) {
    writer.send(numbered(count++, bytes))
    writer.sendBoth(numbered(count++, 4), numbered(count++, bytes))
  }
  ws.close()
  await once(client, "close")
  assert.strictEqual(received.length, count)
  assert.isTrue(received.every((number, at) => number === at))
})

it("a closed connection's messages do not reach a later one", async () => {
  const old = await connected()
  old.ws.terminate()
  await once(old.client, "close")
  const { client, writer } = await connected()
  old.writer.send(numbered(1, 4))
  writer.send(numbered(2, 4))
  assert.strictEqual((await once(client, "message"))[0].readUInt32BE(), 2)
})
