/** An exception in a listener closes one connection, and never crashes the process. */
import { strict as assert } from "node:assert"
import { once } from "node:events"
import type { AddressInfo } from "node:net"
import { connect, type Socket } from "node:net"
import { afterEach, describe, it, vi } from "vitest"
import * as Guarded from "../../../../src/layers/network/sockets/Guarded.ts"

const closing: Array<() => unknown> = []
afterEach(async () => {
  for (const close of closing.splice(0)) await close()
})

const listening = async (server: ReturnType<typeof Guarded.server>): Promise<number> => {
  closing.push(() => server.close())
  await once(server.listen(0, "127.0.0.1"), "listening")
  return (server.address() as AddressInfo).port
}

/** Everything that a client receives until its connection closes. */
const heard = async (port: number, says: string): Promise<string> => {
  const socket = connect({ host: "127.0.0.1", port })
  let text = ""
  socket.on("data", (chunk) => text += chunk.toString()).on("error", () => {}).write(says)
  await once(socket, "close")
  return text
}

describe("a guarded HTTP server", () => {
  const stuckMs = 50
  const serving = (answer: Parameters<typeof Guarded.httpServer>[0]) =>
    listening(Object.assign(Guarded.httpServer(answer), { timeout: stuckMs }))
  const post = "POST / HTTP/1.1\r\nHost: game\r\nConnection: close\r\nContent-Length: 2\r\n\r\n"

  it("keeps a connection whose answer takes longer than a client may be silent", async () => {
    const port = await serving((_, response) => void setTimeout(() => response.end("late"), 6 * stuckMs))
    assert.match(await heard(port, `${post}hi`), /late$/)
  })

  it("closes one whose request or answer stops halfway", async () => {
    assert.equal(await heard(await serving(() => {}), `${post}h`), "")
    assert.match(await heard(await serving((_, response) => void response.write("half")), `${post}hi`), /half\r\n$/)
  })
})

describe("a guarded server", () => {
  it("closes a connection whose data makes a listener throw, and serves the next", async () => {
    const port = await listening(
      Guarded.server({}).on("connection", (socket) =>
        socket.on("data", (chunk) => {
          if (chunk.toString() === "odd") throw new RangeError("odd words")
          socket.end("well")
        }))
    )
    assert.equal(await heard(port, "odd"), "")
    assert.equal(await heard(port, "even"), "well")
  })

  it("closes a connection whose request or its handler throws", async () => {
    const server = Guarded.httpServer(({ url }, response) => {
      if (url === "/odd") throw new RangeError("odd request")
      response.end("well")
    })
    server.on("upgrade", () => {
      throw new RangeError("odd upgrade")
    })
    const port = await listening(server)
    const get = (path: string, more = "") => `GET ${path} HTTP/1.1\r\nHost: a\r\n${more}Connection: close\r\n\r\n`
    assert.equal(await heard(port, get("/odd")), "")
    assert.equal(await heard(port, "GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: odd\r\n\r\n"), "")
    assert.equal(await heard(port, "this is no HTTP\r\n\r\n"), "")
    assert.match(await heard(port, get("/")), /well/)
  })

  it("checks request timeouts often while it has a connection, and seldom otherwise", async () => {
    const server = Guarded.httpServer(() => {})
    server.headersTimeout = 50
    // Node's own timer is not visible, but each check asks this list for its expired connections.
    const port = await listening(server)
    const list = Object.getOwnPropertySymbols(server).find(({ description }) =>
      description === "http.server.connections"
    )!
    const checks = vi.spyOn(Object.getPrototypeOf(Reflect.get(server, list)), "expired")
    closing.push(() => checks.mockRestore())
    // Other servers in this process share the prototype.
    const count = (): number => checks.mock.contexts.filter((one) => one === Reflect.get(server, list)).length
    const checksWhileIdle = async (): Promise<number> => {
      checks.mockClear()
      await new Promise((resolve) => setTimeout(resolve, 100))
      return count()
    }
    for (let round = 0; round < 2; round++) {
      assert.equal(await checksWhileIdle(), 0)
      // The connection that leaves first must not end the checks for the other.
      const closed: Array<Promise<unknown>> = []
      server.on("connection", (socket: Socket) => {
        socket.setTimeout(0)
        closed.push(new Promise((resolve) => socket.once("close", resolve)))
      })
      await Promise.all([heard(port, "GET / HTTP/1.1\r\n"), heard(port, "this is no HTTP\r\n\r\n")])
      await Promise.all(closed)
      assert.ok(count() > 0)
    }
    assert.equal(await checksWhileIdle(), 0)
  }, 30_000)

  it("survives connections that are reset during a response", async () => {
    const port = await listening(
      Guarded.server({}).on("connection", (socket) => socket.write(Buffer.alloc(1024 * 1024)))
    )
    for (let i = 0; i < 20; i++) {
      const socket = connect({ host: "127.0.0.1", port }).on("error", () => {})
      await once(socket, "connect")
      socket.resetAndDestroy()
    }
    const next = connect({ host: "127.0.0.1", port })
    await once(next, "data")
    next.destroy()
  })
})

it("a guarded datagram socket survives exceptions in its listeners", async () => {
  const socket = Guarded.datagramSocket({ type: "udp4" })
  closing.push(() => socket.close())
  await once(socket.bind(0, "127.0.0.1"), "listening")
  const seen: Array<string> = []
  const both = new Promise<void>((done) => {
    socket.on("message", (datagram) => {
      seen.push(datagram.toString())
      if (seen.length === 2) done()
      throw new RangeError("odd datagram")
    })
  })
  for (const word of ["one", "two"]) socket.send(word, socket.address().port, "127.0.0.1")
  await both
  assert.deepEqual(seen, ["one", "two"])
})
