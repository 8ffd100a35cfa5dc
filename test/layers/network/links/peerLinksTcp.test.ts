/** TCP-specific behaviour: ports, addresses, processes and handles. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { spawn } from "node:child_process"
import * as Net from "node:net"
import * as PeerLinksTcp from "../../../../src/layers/network/links/PeerLinksTcp.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { usualPorts } from "../../../../src/protocol/Ports.ts"
import { downOf, idOf, introductionOf, linkedTo, shake, World } from "../../../../src/tools/transportkit/LinkNodes.ts"
import { stopwatch } from "../../../journeys/process/machine.ts"
import { rawOf, wiringOf } from "./linkNodes.ts"
import { describeLinksOf } from "./realLinks.ts"

const wiring = wiringOf(PeerLinksTcp.layer)

/** An unrelated program that occupies a port. */
const listener = (host: string, port = 0) =>
  Effect.map(
    Effect.acquireRelease(
      Effect.async<Net.Server, Error>((resume) => {
        const server = Net.createServer((socket) => socket.destroy())
        server.once("error", (error) => resume(Effect.fail(error)))
        server.listen({ host, port }, () => resume(Effect.succeed(server)))
      }),
      (server) => Effect.sync(() => server.close())
    ),
    (server) => (server.address() as Net.AddressInfo).port
  )

/** A peer in its own process, which completes the handshake and then idles. */
const foreignPeer = (place: { readonly address: string; readonly port: number }) => `
  const net = require("node:net")
  const frame = (value) => {
    const body = Buffer.concat([Buffer.of(1), Buffer.from(JSON.stringify(["handshake", value]))])
    const length = Buffer.alloc(4)
    length.writeUInt32BE(body.length)
    return Buffer.concat([length, body])
  }
  const me = { version: ${protocolVersion}, cluster: "test", game: "none", gameVersion: 1, gameShape: 0, election: "bully",
    quorum: false, peerId: "${idOf(1)}", incarnation: 0,
    process: "${
      "cd".repeat(16)
    }", name: "foreign", address: "127.0.0.1", beatPort: null, clientPort: null, page: null, preempts: true, nonce: "${
      "ab".repeat(16)
    }" }
  const socket = net.connect(${place.port}, "${place.address}", () => socket.write(frame({ _tag: "hello", me })))
  socket.once("data", (data) => {
    const [, welcome] = JSON.parse(data.subarray(5))
    socket.write(frame({ _tag: "confirm", nonce: welcome.me.nonce }))
  })
`

describe("a port", () => {
  it.scopedLive("that was requested and is in use gives a clear error", () =>
    Effect.gen(function*() {
      const port = yield* listener("127.0.0.1")
      const error = yield* Effect.flip(new World(wiring(() => ({ address: "127.0.0.1", port }))).node({ n: 1 }))
      assert.strictEqual(error.reason, "port")
      assert.include(error.detail, String(port))
      assert.include(error.detail, "Choose another")
    }))

  it.scopedLive("in use does not matter if none was requested", () =>
    Effect.gen(function*() {
      // This test occupies it, unless another program already has.
      yield* Effect.ignore(listener("127.0.0.77", usualPorts.linksTcp))
      const world = new World(wiring(() => ({ address: "127.0.0.77" })))
      const node = yield* world.node({ n: 1 })
      assert.notStrictEqual(node.links.place.port, usualPorts.linksTcp)
      const other = yield* new World(wiring(() => ({ address: "127.0.0.78" }))).node({ n: 2 })
      assert.strictEqual(other.links.place.port, usualPorts.linksTcp)
    }))
})

describeLinksOf(wiring, "127.0.1")

describe("a process", () => {
  it.scopedLive("that is killed is down at once", () =>
    Effect.gen(function*() {
      const world = new World(wiring(() => ({ address: "127.0.0.1", port: 0, format: "json" })))
      const node = yield* world.node({ n: 9 })
      const child = yield* Effect.acquireRelease(
        Effect.sync(() => spawn(process.execPath, ["-e", foreignPeer(node.links.place)], { stdio: "inherit" })),
        (child) => Effect.sync(() => child.kill("SIGKILL"))
      )
      yield* linkedTo(node, 1)
      const watching = stopwatch()
      const before = performance.now()
      child.kill("SIGKILL")
      const reason = yield* downOf(node, 1)
      assert.include(["closed", "reset"], reason)
      watching.within("noticing the crash", performance.now() - before, 2_000)
    }))

  it.scopedLive("stops promptly even if a peer neither reads nor closes", () =>
    Effect.gen(function*() {
      const world = new World(wiring(() => ({ address: "127.0.0.1", port: 0 })))
      const node = yield* world.node({ n: 9 })
      const socket = yield* Effect.acquireRelease(
        Effect.async<Net.Socket>((resume) => {
          const options = { host: "127.0.0.1", port: node.links.place.port, allowHalfOpen: true }
          const socket = Net.connect(options, () => resume(Effect.succeed(socket)))
        }),
        (socket) => Effect.sync(() => socket.destroy())
      )
      yield* shake(rawOf(socket), introductionOf(1))
      yield* linkedTo(node, 1)
      socket.pause()
      const watching = stopwatch()
      const before = performance.now()
      yield* node.stop
      watching.within("stopping", performance.now() - before, 3_000)
    }))
})
