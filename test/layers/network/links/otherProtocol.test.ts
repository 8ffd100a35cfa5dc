/** A node warns once about a node of another protocol version, and lists it in its status. */
import { Context, Effect, Layer, Logger, Schedule } from "effect"
import { createSocket } from "node:dgram"
import { once } from "node:events"
import { type AddressInfo, createConnection, createServer } from "node:net"
import { assert, describe, onTestFinished, test } from "vitest"
import * as LanNode from "../../../../src/layers/node/LanNode.ts"
import { plain } from "../../../../src/programs/cli/Ink.ts"
import * as StatusText from "../../../../src/programs/look/Status.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { encodeFrame } from "../../../../src/protocol/Frame.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { Lan } from "../../../journeys/process/nodes.ts"

const handshake = (message: object): Uint8Array => encodeFrame(["handshake", message], "msgpack")

describe.each([[protocolVersion - 1, "there"], [protocolVersion + 1, "here"]])("protocol %i", (protocol, where) => {
  test("is noticed in announcements, in a hello and in a refusal", async () => {
    const lan = new Lan()
    const [address, announcer, dialler, refuser] = [1, 2, 3, 4].map(() => lan.nextAddress()) as [
      string,
      string,
      string,
      string
    ]
    const detail = `protocol version ${protocol} here, ${protocolVersion} there`
    const server = createServer((socket) =>
      socket.on("error", () => {}).once(
        "data",
        () => socket.end(handshake({ _tag: "refused", reason: "version", detail }))
      )
    ).listen(0, refuser)
    const udp = createSocket("udp4").bind(0, announcer)
    onTestFinished(() => void [server.close(), udp.close()])
    await Promise.all([once(server, "listening"), once(udp, "listening")])

    const warnings: Array<string> = []
    const logger = Logger.make(({ message }) => /protocol/.test(String(message)) && warnings.push(String(message)))
    const status = await Effect.gen(function*() {
      const node = yield* Layer.build(LanNode.headlessLayer({
        game: Gather,
        address,
        cluster: lan.cluster,
        discoveryPort: lan.discoveryPort,
        peers: [`${refuser}:${(server.address() as AddressInfo).port}`]
      }))
      const { port } = Context.get(node, PeerLinks).place
      const contact = Effect.promise(async () => {
        for (const [name, cluster] of [["Stranger", "another"], ["Bo", lan.cluster]]) {
          const announcement = {
            hostless: protocol,
            kind: "announce",
            cluster,
            game: "gather",
            name,
            address: announcer
          }
          udp.send(JSON.stringify(announcement), lan.discoveryPort, address)
        }
        const socket = createConnection({ host: address, port, localAddress: dialler }).on("error", () => {}).resume()
        socket.write(handshake({ _tag: "hello", me: { version: protocol } }))
        await new Promise((closed) => socket.once("close", closed))
      })
      const listed = Effect.zipRight(contact, Context.get(node, NodeStatus).status).pipe(
        Effect.filterOrFail(({ otherProtocols }) => otherProtocols?.length === 3),
        Effect.retry(Schedule.spaced(20))
      )
      // The second round must not warn again.
      return yield* Effect.zipRight(listed, listed)
    }).pipe(Effect.scoped, Effect.provide(Logger.replace(Logger.defaultLogger, logger)), Effect.runPromise)

    assert.deepStrictEqual(status.otherProtocols, [
      { address: announcer, name: "Bo", protocol },
      { address: dialler, name: null, protocol },
      { address: refuser, name: null, protocol }
    ])
    assert.lengthOf(warnings, 3)
    for (const warning of warnings) {
      assert.match(warning, new RegExp(`uses protocol version ${protocol} .* Upgrade hostless ${where}\\.$`))
      assert.include(StatusText.formatStatus(status, plain), warning)
    }
  })
})
