import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as DiscoveryTable from "../../../../src/layers/network/discovery/DiscoveryTable.ts"
import * as ServerListCore from "../../../../src/layers/network/discovery/ServerListCore.ts"
import { freshMac } from "../../../../src/layers/network/udp/DatagramsDgram.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

it.scoped("verified servers take precedence over any number of unverified ones", () =>
  Effect.gen(function*() {
    const { given, receive, service } = yield* ServerListCore.make("test", freshMac(), () => {})
    /** The challenges sent back. */
    const hear = (address: string, clientPort: number, proof?: string): string | null => {
      const answer = {
        hostless: protocolVersion,
        kind: "answer",
        cluster: "test",
        game: "none",
        peerId: idOf(1),
        name: "a",
        address,
        port: 1,
        clientPort
      } as const
      let cookie: string | null = null
      const datagram = DiscoveryTable.encode(proof === undefined ? answer : { ...answer, proof })
      receive(datagram, { address, place: `${address}:${clientPort}` }, (question) => {
        const asked = DiscoveryTable.decode(question)
        if (asked?.kind === "prove") cookie = asked.cookie
      })
      return cookie
    }
    const honest = { address: "10.0.0.1", port: 50_020 }
    const cookie = hear(honest.address, honest.port)
    assert.deepStrictEqual(yield* service.places, [honest])
    for (let i = 0; i < 1_000; i++) hear(`10.1.${i >> 8}.${i & 255}`, 1 + i)
    assert.isAtMost((yield* service.places).length, 64)
    assert.isNull(hear(honest.address, honest.port, cookie!))
    assert.deepStrictEqual(yield* service.places, [honest])
    for (let i = 0; i < 1_000; i++) hear(honest.address, 1 + i)
    assert.deepStrictEqual(yield* service.places, [honest])
    const told = [{ address: "10.0.0.2", port: 1 }, { address: "10.0.0.3", port: 2 }] as const
    given(told[0])
    yield* service.learn([told[1], honest])
    assert.sameDeepMembers([...yield* service.places], [...told, honest])
  }))
