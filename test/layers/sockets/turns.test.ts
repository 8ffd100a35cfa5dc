/** A busy sender yields to other senders and other work, without losing data. */
import { strict as assert } from "node:assert"
import { once } from "node:events"
import { type AddressInfo, connect } from "node:net"
import { afterEach, it } from "vitest"
import * as Guarded from "../../../src/layers/sockets/Guarded.ts"
import * as Turns from "../../../src/layers/sockets/Turns.ts"

const closing: Array<() => unknown> = []
afterEach(async () => {
  for (const close of closing.splice(0)) await close()
})

const busyFor = (ms: number): void => {
  for (const until = performance.now() + ms; performance.now() < until;);
}

it("a flood is handled completely, in small batches with other work in between", async () => {
  let thisTurn = 0
  let most = 0
  let isOver = false
  const look = (): void => {
    most = Math.max(most, thisTurn)
    thisTurn = 0
    if (!isOver) setTimeout(look, 0)
  }
  const got: Array<Buffer> = []
  let before: number | null = null
  const server = Guarded.server({}).on("connection", (socket) => {
    Turns.keep(socket)
    socket.on("data", (chunk) => {
      if (chunk.toString() === "a word") {
        before = Buffer.concat(got).length
        return
      }
      thisTurn += chunk.length
      got.push(chunk)
      busyFor(0.6)
    })
    socket.on("end", () => {
      isOver = true
      socket.end()
    })
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  closing.push(() => server.close())
  const { port } = server.address() as AddressInfo
  const sent = Buffer.from(Uint32Array.from({ length: 40_000 }, (_, i) => i).buffer)
  const [flooder, player] = [connect(port, "127.0.0.1"), connect(port, "127.0.0.1")]
  await Promise.all([once(flooder, "connect"), once(player, "connect")])
  setTimeout(look, 0)
  flooder.resume().end(sent)
  while (got.length === 0) await new Promise((resolve) => setImmediate(resolve))
  player.end("a word")
  await once(flooder, "close")
  assert.ok(Buffer.concat(got).equals(sent))
  assert.ok(most <= 4_096, `${most} bytes in a row`)
  assert.ok(before !== null && before < sent.length / 4, `a player is heard after ${before} bytes of another one`)
})
