/**
 * Connections that arrive faster than a server can handle are queued without a socket object, and admitted at a limited
 * rate.
 */
import { strict as assert } from "node:assert"
import { once } from "node:events"
import { type AddressInfo, connect, type Server, type Socket } from "node:net"
import { onTestFinished, test } from "vitest"
import * as Gate from "../../../../src/layers/network/sockets/Gate.ts"

const start = async (rates: Gate.GateRates, letIn: (socket: Socket) => void, crowded: (address: string) => void) => {
  const server = Gate.server({}, rates, letIn, crowded)
  await once(server.listen(0, "127.0.0.1"), "listening")
  onTestFinished(() => void server.close())
  const { port } = server.address() as AddressInfo
  return { server, dial: () => connect(port, "127.0.0.1").on("error", () => {}).resume() }
}

const connections = (server: Server): Promise<number> =>
  new Promise((resolve) => server.getConnections((_, count) => resolve(count)))

const closed = async (socket: Socket): Promise<void> => {
  if (!socket.closed) await once(socket, "close")
}

test("a burst is admitted a few at a time, without losing data sent meanwhile", async () => {
  const rates = { each: 50, all: 50, burst: 0.2, outside: 100 }
  const heard = new Set<string>()
  const { dial, server } = await start(rates, (socket) => {
    socket.on("data", (chunk) => {
      heard.add(`${chunk}`)
      socket.end()
    })
  }, assert.fail)
  const callers = Array.from({ length: 30 }, dial)
  callers.forEach((caller, i) => caller.write(`${i}`))
  await Promise.all(callers.map((caller) => once(caller, "connect")))
  await closed(callers[0]!)
  const inside = await connections(server)
  assert.ok(inside < 20, `${inside} have a socket`)
  await Promise.all(callers.map(closed))
  assert.equal(heard.size, 30)
})

test("a full queue drops its oldest connection, and closing the server drops all", async () => {
  const gone: Array<string> = []
  const rates = { each: 0.001, all: 0.001, burst: 1_000, outside: 3 }
  const { dial, server } = await start(rates, (socket) => void socket.end(), (address) => gone.push(address))
  const callers: Array<Socket> = []
  for (let i = 0; i < 5; i++) {
    callers.push(dial())
    await once(callers[i]!, "connect")
  }
  await Promise.all(callers.slice(0, 2).map(closed))
  assert.deepEqual(gone, ["127.0.0.1"])
  assert.deepEqual(callers.slice(2).map(({ closed }) => closed), [false, false, false])
  server.close()
  await Promise.all(callers.slice(2).map(closed))
})
