/** A busy sender yields to other senders and other work, without losing data. */
import { strict as assert } from "node:assert"
import { once } from "node:events"
import { Agent, request } from "node:http"
import { type AddressInfo, connect } from "node:net"
import { text } from "node:stream/consumers"
import { afterEach, it } from "vitest"
import * as LimitedServer from "../../../../src/layers/http/LimitedServer.ts"
import * as Guarded from "../../../../src/layers/network/sockets/Guarded.ts"
import * as Turns from "../../../../src/layers/network/sockets/Turns.ts"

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

it("an overloaded process reads all of its players, and its visitors only a few at a time", async () => {
  const count = 200
  const heard = { player: [] as Array<number>, visitor: [] as Array<number> }
  const accepted = new Set<unknown>()
  let turn = 0
  const server = Guarded.server({}).on("connection", (socket) => {
    Turns.keep(socket)
    const kind = accepted.add(socket).size % 2 === 0 ? "player" : "visitor"
    if (kind === "player") Turns.promote(socket)
    socket.on("data", () => {
      heard[kind].push(turn)
      busyFor(0.3)
    })
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  const clients = Array.from({ length: 2 * count }, () => connect((server.address() as AddressInfo).port, "127.0.0.1"))
  closing.push(() => clients.forEach((client) => client.destroy()), () => server.close())
  const nextTurn = () => new Promise((resolve) => setImmediate(resolve))
  await Promise.all(clients.map((client) => once(client, "connect")))
  while (accepted.size < 2 * count) await nextTurn()
  for (const client of clients) client.write("a word")
  for (; heard.player.length + heard.visitor.length < 2 * count; turn++) await nextTurn().then(() => busyFor(120))
  assert.ok(new Set(heard.player).size <= 3, `players are read in ${new Set(heard.player).size} turns`)
  assert.ok(new Set(heard.visitor).size >= 6, `visitors are read in ${new Set(heard.visitor).size} turns`)
})

it("a body is read in large chunks only if it is trusted or declares its length, and the next request is not", async () => {
  const limited = LimitedServer.make((request, response) => {
    let largest = 0
    request.on("data", ({ length }) => largest = Math.max(largest, length)).on("end", () => response.end(`${largest}`))
  }, { name: "the test", isTrusted: ({ url }) => url === "/trusted", admitted: Turns.keep, warn: () => {} })
  const gate = limited.makeGate()
  await once(gate.listen(0, "127.0.0.1"), "listening")
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  closing.push(() => agent.destroy(), () => gate.close())
  const post = async (path: string, bytes: number, isDeclared: boolean) => {
    const sent = request({ agent, host: "127.0.0.1", port: (gate.address() as AddressInfo).port, method: "POST", path })
    if (!isDeclared) sent.setHeader("transfer-encoding", "chunked")
    const [response] = await once(sent.end(Buffer.alloc(bytes)), "response")
    return { largest: Number(await text(response)), isReused: sent.reusedSocket }
  }
  for (const [path, isDeclared] of [["/trusted", false], ["/stranger", true]] as const) {
    assert.ok((await post(path, 1_000_000, isDeclared)).largest > 16_000)
    assert.deepEqual(await post("/stranger", 20_000, false), { largest: 4_096, isReused: true })
  }
})
