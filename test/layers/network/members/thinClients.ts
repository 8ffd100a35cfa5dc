/** Thin clients of a private cluster, over UDP. Each scenario throws if a promise is broken. */
import { Effect, Layer, Option } from "effect"
import { strict as assert } from "node:assert"
import { keyPairOf } from "../../../../src/core/network/noise/KeyPair.ts"
import * as PlayerKeys from "../../../../src/core/network/noise/PlayerKeys.ts"
import { acceptorOf, encode, headerBytes, viewOf } from "../../../../src/core/network/udp/Packet.ts"
import type { SealingKeys } from "../../../../src/core/network/udp/Sealing.ts"
import * as BotsPlaying from "../../../../src/layers/clients/BotsPlaying.ts"
import * as GameClientRemote from "../../../../src/layers/clients/GameClientRemote.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import type { Datagrams } from "../../../../src/layers/network/udp/Datagrams.ts"
import type { UdpConnection } from "../../../../src/layers/network/udp/UdpConnection.ts"
import * as UdpEndpoint from "../../../../src/layers/network/udp/UdpEndpoint.ts"
import * as VirtualClients from "../../../../src/layers/node/virtual/VirtualClients.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { mainRoom, SeatToken } from "../../../../src/protocol/Ids.ts"
import * as Invitation from "../../../../src/protocol/Invitation.ts"
import { usualPorts } from "../../../../src/protocol/Ports.ts"
import type { Place } from "../../../../src/services/Discovery.ts"
import { ServerList } from "../../../../src/services/network/ServerList.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { capture, invitation, otherInvitation } from "../private/nodes.ts"

const { peerIdOf } = VirtualNode
const playerKey = Invitation.playerKeyOf(invitation)
const randomBytes = (length: number) => crypto.getRandomValues(new Uint8Array(length))
const games = { gather: Gather }

const serve = (lan: VirtualLan.VirtualLan, rank: number, given: Invitation.Invitation | undefined) =>
  Layer.build(VirtualNode.serverLayerOf(lan, {
    identity: NodeIdentityFixed.layer({ peerId: peerIdOf(rank), name: `server-${rank}` }),
    game: Gather,
    settings: { invitation: given, cluster: "back-room" }
  }))

const token = SeatToken.make("ab".repeat(16))
const words = ["back-room", "gather", "server-1", "Adelheid", "#3f9bdc", token, "inputs", "snapshot"]

/** A bot plays through the loss of a server. Returns the words that could be read on the network. */
const wordsInClear = Effect.fnUntraced(function*(given: Invitation.Invitation | undefined) {
  const lan = yield* VirtualLan.make({ transport: "udp" })
  const sent = capture(lan)
  yield* serve(lan, 1, given)
  const client = VirtualClients.layer(lan, {
    machine: peerIdOf(9),
    cluster: "back-room",
    games,
    playerKey: given && playerKey
  })
  let acknowledged = 0
  const record = (entry: BotsPlaying.BotRecord): void => void (acknowledged += "verdict" in entry ? 1 : 0)
  const profile = { name: "Adelheid", color: "#3f9bdc" }
  yield* Effect.forkScoped(Effect.provide(BotsPlaying.play({ room: mainRoom, profile, token, record }), client))
  yield* Effect.sleep(1_500)
  yield* serve(lan, 2, given)
  yield* Effect.sleep(1_000)
  yield* lan.crash(peerIdOf(1))
  yield* Effect.sleep(1_000)
  acknowledged = 0
  yield* Effect.sleep(2_000)
  assert.ok(acknowledged > 0, "the client does not play")
  return words.filter((word) => sent.some(({ bytes }) => bytes.includes(word)))
})

const endpointOf = Effect.fnUntraced(function*(
  lan: VirtualLan.VirtualLan,
  rank: number,
  wrap: (datagrams: Datagrams) => Datagrams = (same) => same
) {
  const machine = yield* lan.join(peerIdOf(rank))
  const options = { address: machine.place.address, port: usualPorts.clients, connected: false }
  return yield* Effect.orDie(UdpEndpoint.make(wrap(lan.datagrams(machine)), options))
})

/** Whether a client that is given the server's address gets its welcome. */
const isWelcomed = Effect.fnUntraced(
  function*(server: Invitation.Invitation | undefined, key: Invitation.PlayerKey | undefined) {
    const lan = yield* VirtualLan.make({ transport: "udp" })
    yield* serve(lan, 1, server)
    const place = { address: (yield* lan.join(peerIdOf(1))).place.address, port: usualPorts.clients }
    const client = GameClientRemote.layerOn(endpointOf(lan, 9), { games, playerKey: key }).pipe(
      Layer.provide(Layer.succeed(ServerList, { places: Effect.succeed([place]), learn: () => Effect.void }))
    )
    return Option.isSome(yield* Effect.timeoutOption(Layer.build(client), 1_000))
  },
  Effect.scoped
)

/** A sealed connection over which the client sends "hello". `lossy` picks the datagrams to drop, by their number. */
const connection = Effect.fnUntraced(
  function*(serverKeys: SealingKeys, lossy: (count: number) => boolean = () => false) {
    const lan = yield* VirtualLan.make({ transport: "udp" })
    const arrived: Array<{ readonly datagram: Uint8Array; readonly from: Place }> = []
    const [received, ends] = [[] as Array<string>, [] as Array<string>]
    let count = 0
    const recording = (into: typeof arrived) => (datagrams: Datagrams): Datagrams => ({
      ...datagrams,
      bind: (place, events, done) =>
        datagrams.bind(place, {
          ...events,
          receive: (datagram, from) => {
            if (lossy(++count)) return
            into.push({ datagram, from })
            events.receive(datagram, from)
          }
        }, done)
    })
    const [server, client] = [yield* endpointOf(lan, 1, recording(arrived)), yield* endpointOf(lan, 9, recording([]))]
    const attend = (opened: UdpConnection): void => {
      opened.handler = {
        receive: (chunk) => void received.push(Buffer.from(chunk).toString()),
        message: () => {},
        drained: () => {},
        ended: (reason) => void ends.push(reason)
      }
    }
    server.seal(serverKeys)
    server.listen(attend)
    client.seal(PlayerKeys.ofPlayer(playerKey, randomBytes))
    const dial = Effect.zipRight(
      Effect.sync(() =>
        client.dial(server.place, (opened) => {
          attend(opened)
          opened.write(Buffer.from("hello"))
        }, () => {})
      ),
      Effect.sleep(1_000)
    )
    yield* dial
    return { arrived, dial, ends, received, server }
  }
)

const realServer = () => PlayerKeys.ofServer(invitation, randomBytes)

export const thinClients = {
  "a capture of a thin client's game contains nothing in clear": Effect.gen(function*() {
    assert.deepEqual(yield* Effect.scoped(wordsInClear(undefined)), words)
    assert.deepEqual(yield* Effect.scoped(wordsInClear(invitation)), [], "read in clear")
  }),

  "a server welcomes only clients with its player key, and neither side falls back to plain text": Effect.gen(
    function*() {
      assert.equal(yield* isWelcomed(invitation, undefined), false, "a client without the key is welcomed")
      assert.equal(yield* isWelcomed(invitation, Invitation.playerKeyOf(otherInvitation)), false)
      assert.equal(yield* isWelcomed(undefined, playerKey), false, "a client with the key talks in clear")
      assert.equal(yield* isWelcomed(invitation, playerKey), true)
    }
  ),

  "a player cannot pose as a server": Effect.gen(function*() {
    const { received } = yield* connection({ ...realServer(), keyPair: keyPairOf(randomBytes(32)) })
    assert.deepEqual(received, [], "the client trusts another player")
  }),

  "replayed, altered and plain datagrams are all rejected": Effect.gen(function*() {
    const { arrived, ends, received, server } = yield* connection(realServer())
    const sealed = arrived.filter(({ datagram }) => datagram[1] === 0x14)
    const { datagram: last, from } = sealed.at(-1)!
    const id = { dialer: viewOf(last).getUint32(2), acceptor: acceptorOf(last) }
    const altered = Array.from(last, (_, at) => last.map((byte, other) => other === at ? byte ^ 0x80 : byte))
    const cut = Array.from(last, (_, at) => last.subarray(0, at))
    const all = [...sealed.map(({ datagram }) => datagram), ...altered, ...cut, encode({ _tag: "reset", id })]
    const before = server.rejectedCount
    for (const datagram of all) server.receive(datagram, from)
    assert.deepEqual([received, ends], [["hello"], []], "a forged datagram was delivered")
    assert.equal(server.rejectedCount - before, all.length, "a forged datagram was accepted")
  }),

  "a recorded handshake does not open another connection": Effect.gen(function*() {
    const { arrived, dial, server } = yield* connection(realServer())
    const first = arrived.find(({ datagram }) => datagram[1] === 0x11)!.datagram
    // The second connection is accepted, and then loses its own handshake.
    const { receive } = server
    let own: (typeof arrived)[number] | undefined
    server.receive = (datagram, from) => {
      if (datagram[1] === 0x11) own = { datagram, from }
      else receive.call(server, datagram, from)
    }
    yield* dial
    const before = server.rejectedCount
    receive.call(
      server,
      Buffer.concat([own!.datagram.subarray(0, headerBytes), first.subarray(headerBytes)]),
      own!.from
    )
    assert.equal(server.rejectedCount - before, 1, "a recorded handshake was answered")
  }),

  "the handshake survives the loss of any of its datagrams": Effect.gen(function*() {
    for (let lost = 1; lost <= 9; lost++) {
      const { received } = yield* Effect.scoped(
        connection(realServer(), (count) => count === lost || count === lost + 2)
      )
      assert.deepEqual(received, ["hello"])
    }
  })
}
