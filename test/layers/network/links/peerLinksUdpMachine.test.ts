/** UDP-specific behaviour: ports, addresses, processes and handles. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { spawn } from "node:child_process"
import { createSocket, type Socket } from "node:dgram"
import * as PeerLinksUdp from "../../../../src/layers/network/links/PeerLinksUdp.ts"
import * as DatagramsDgram from "../../../../src/layers/network/udp/DatagramsDgram.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { usualPorts } from "../../../../src/protocol/Ports.ts"
import * as UdpRaw from "../../../../src/tools/transportkit/DatagramPeers.ts"
import { bytes, probe, rejected } from "../../../../src/tools/transportkit/LinkMessages.ts"
import {
  downOf,
  idOf,
  introductionOf,
  linkedTo,
  receive,
  shake,
  World
} from "../../../../src/tools/transportkit/LinkNodes.ts"
import { stopwatch } from "../../../journeys/process/machine.ts"
import { children } from "../../../setup/children.ts"
import { wiringOf } from "./linkNodes.ts"
import { describeLinksOf } from "./realLinks.ts"

const wiring = wiringOf(PeerLinksUdp.layer)

/** An unrelated program that occupies a port. */
const listener = (address: string, port = 0) =>
  Effect.map(
    Effect.acquireRelease(
      Effect.async<Socket, Error>((resume) => {
        const socket = createSocket("udp4")
        socket.once("error", (error) => resume(Effect.fail(error)))
        socket.bind({ address, port, exclusive: true }, () => resume(Effect.succeed(socket)))
      }),
      (socket) => Effect.sync(() => socket.close())
    ),
    (socket) => socket.address().port
  )

const script = children()("udpLinkChild")

/** Starts a node in its own process, and returns its port. */
const child = (...rest: ReadonlyArray<string>) =>
  Effect.gen(function*() {
    const process = yield* Effect.acquireRelease(
      Effect.sync(() =>
        spawn(
          globalThis.process.execPath,
          [script, ...rest],
          { stdio: ["ignore", "pipe", "inherit"] }
        )
      ),
      (process) => Effect.sync(() => process.kill("SIGKILL"))
    )
    const port = yield* Effect.async<number>((resume) => {
      process.stdout.once("data", (line) => resume(Effect.succeed(Number(line))))
    })
    return { process, port }
  })

describe("a port", () => {
  it.scopedLive("that was requested and is in use gives a clear error", () =>
    Effect.gen(function*() {
      const port = yield* listener("127.0.5.1")
      const error = yield* Effect.flip(new World(wiring(() => ({ address: "127.0.5.1", port }))).node({ n: 1 }))
      assert.strictEqual(error.reason, "port")
      assert.include(error.detail, `UDP port ${port}`)
      assert.include(error.detail, "Choose another")
    }))

  it.scopedLive("in use does not matter if none was requested, because peers learn the actual port", () =>
    Effect.gen(function*() {
      const world = new World(wiring(() => ({ address: "127.0.5.2" })))
      const nodes = yield* Effect.forEach([1, 2, 3], (n) => world.node({ n }))
      const ports = nodes.map(({ links }) => links.place.port)
      assert.strictEqual(ports[0], usualPorts.linksUdp)
      assert.lengthOf(new Set(ports), 3)
      for (const [i, node] of nodes.entries()) yield* linkedTo(node, ...[1, 2, 3].filter((n) => n !== i + 1))
    }))
})

describeLinksOf(wiring, "127.0.6")

describe("the newest-wins channel", () => {
  it.scopedLive("carries only hints, and only on links that are up", () =>
    Effect.gen(function*() {
      const node = yield* new World(wiring(() => ({ address: "127.0.5.11", port: 0 }))).node({ n: 9 })
      const mortal = UdpRaw.killable(yield* DatagramsDgram.make)
      const { connection, raw } = yield* UdpRaw.dialled(mortal, "127.0.5.12", node.links.place)
      const heartbeat = { hostless: protocolVersion, cluster: "test", from: idOf(1), to: idOf(9), number: 1 } as const
      const hint = encodeBody(
        ["beat", { ...heartbeat, echo: 0, echoAgeMs: 0, passed: 0, reign: null }],
        "msgpack"
      )
      // It may have overtaken the handshake.
      connection.post(0, hint)
      yield* shake(raw, introductionOf(1))
      yield* linkedTo(node, 1)
      // Each has its own key, so that all of them arrive.
      for (const [key, body] of [encodeBody(["bully", probe(1)], "msgpack"), bytes(7, 7), bytes(), hint].entries()) {
        connection.post(key, body)
      }
      assert.lengthOf(yield* receive(node, "beat", 1), 1)
      yield* Effect.iterate(0, {
        while: (count) => count < 3,
        body: () => Effect.zipRight(Effect.sleep(1), rejected(node))
      })
      assert.strictEqual(yield* rejected(node), 3)
      assert.strictEqual((yield* node.queues.depths).bully, 0)
      assert.lengthOf(node.told, 1)
    }))
})

describe("a process", () => {
  it.scopedLive("that is killed is down at once, whichever side dialled", () =>
    Effect.gen(function*() {
      const address = "127.0.5.3"
      const world = new World(wiring(() => ({ address, port: 0 })))
      const accepting = yield* world.node({ n: 9, heard: false })
      const { links } = accepting
      const dialler = yield* child("1", "127.0.5.4", `${links.place.address}:${links.place.port}`)
      yield* linkedTo(accepting, 1)
      const listening = yield* child("2", "127.0.5.5")
      const dialling = yield* world.node({
        n: 8,
        heard: false,
        places: [{ address: "127.0.5.5", port: listening.port }]
      })
      yield* linkedTo(dialling, 2)
      for (const [node, n, { process }] of [[accepting, 1, dialler], [dialling, 2, listening]] as const) {
        const watching = stopwatch()
        const before = performance.now()
        process.kill("SIGKILL")
        assert.strictEqual(yield* downOf(node, n), "reset")
        watching.within("noticing the crash", performance.now() - before, 2_000)
      }
    }))

  it.scopedLive("stops promptly even if a peer reads nothing", () =>
    Effect.gen(function*() {
      const node = yield* new World(wiring(() => ({ address: "127.0.5.6", port: 0 }))).node({ n: 9 })
      const mortal = UdpRaw.killable(yield* DatagramsDgram.make)
      const raw = yield* UdpRaw.dial(mortal, "127.0.5.7", node.links.place)
      yield* shake(raw, introductionOf(1))
      yield* linkedTo(node, 1)
      mortal.pause()
      const watching = stopwatch()
      const before = performance.now()
      yield* node.stop
      watching.within("stopping", performance.now() - before, 3_000)
    }))

  it.scopedLive("that is not running is detected without a timeout", () =>
    Effect.gen(function*() {
      const closed = yield* Effect.scoped(listener("127.0.5.9"))
      const mortal = UdpRaw.killable(yield* DatagramsDgram.make)
      const place = { address: "127.0.5.9", port: closed }
      const exit = yield* Effect.exit(UdpRaw.dial(mortal, "127.0.5.10", place))
      assert.include(String(exit), "connection refused")
    }))
})
