/** The link suite over UDP: on loopback, and in virtual time on a LAN that drops, duplicates and reorders datagrams. */
import { describe, it } from "@effect/vitest"
import { Effect, Layer, Logger, LogLevel } from "effect"
import * as BeatChannelNone from "../../../../src/layers/network/health/BeatChannelNone.ts"
import * as PeerLinksUdp from "../../../../src/layers/network/links/PeerLinksUdp.ts"
import * as DatagramsDgram from "../../../../src/layers/network/udp/DatagramsDgram.ts"
import * as VirtualDatagrams from "../../../../src/layers/node/virtual/VirtualDatagrams.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import type { Conditions } from "../../../../src/layers/node/virtual/VirtualPaths.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import * as UdpRaw from "../../../../src/tools/transportkit/DatagramPeers.ts"
import { idOf, type Wiring } from "../../../../src/tools/transportkit/LinkNodes.ts"
import { suite } from "../../../../src/tools/transportkit/PeerLinksSuite.ts"
import { slow } from "../../../setup/slow.ts"
import { seedsOr } from "../../../setup/soak.ts"
import { refuseEachOther } from "./protocol2.ts"

/** Silence the warnings about refusals. */
const quiet = <A, E, R>(effect: Effect.Effect<A, E, R>) => Logger.withMinimumLogLevel(effect, LogLevel.None)

const udp: Wiring = {
  links: ({ format }) =>
    Layer.provideMerge(PeerLinksUdp.layer({ address: "127.0.0.1", port: 0, format }), BeatChannelNone.layer),
  dial: (place) =>
    Effect.flatMap(DatagramsDgram.make, (datagrams) => UdpRaw.dial(UdpRaw.killable(datagrams), "127.0.0.1", place)),
  listen: (_n, take) =>
    Effect.flatMap(DatagramsDgram.make, (datagrams) => UdpRaw.listen(UdpRaw.killable(datagrams), "127.0.0.1", take)),
  drive: (effect) => effect
}

it.scopedLive("a node of 0.6.0 and this one refuse each other over UDP", () => quiet(refuseEachOther(udp)))

suite(
  "UDP",
  Effect.succeed(udp),
  (name, body, timeout) => it.scopedLive(name, () => quiet(body() as never), timeout),
  describe
)

const virtual = (conditions: Partial<Conditions>) =>
  Effect.gen(function*() {
    const lan = yield* VirtualLan.make({ transport: "udp" })
    yield* lan.setConditions(conditions)
    let raws = 0
    const process = (n: number) =>
      Effect.map(
        Effect.acquireRelease(
          Effect.sync(() => lan.network.join(idOf(n))),
          (machine) => Effect.sync(() => lan.network.leave(machine))
        ),
        (machine) => {
          let words = n
          const datagrams = VirtualDatagrams.make(
            lan.network,
            machine,
            () => words = Math.imul(words, 0x01000193) >>> 0
          )
          return { address: machine.place.address, mortal: UdpRaw.killable(datagrams) }
        }
      )
    const wiring: Wiring = {
      links: () => Layer.provideMerge(lan.links, lan.heartbeats),
      dial: (place) =>
        Effect.flatMap(process(0xff000000 + ++raws), ({ address, mortal }) => UdpRaw.dial(mortal, address, place)),
      listen: (n, take) => Effect.flatMap(process(n), ({ address, mortal }) => UdpRaw.listen(mortal, address, take)),
      drive: (effect) => effect
    }
    return wiring
  })

for (const loss of [0, 0.05, 0.2]) {
  const conditions = { latencyMs: 1, jitterMs: loss === 0 ? 0 : 3, loss, duplication: loss / 2 }
  for (const seed of seedsOr([1], 5)) {
    slow(suite)(
      `UDP on a virtual LAN that loses ${loss * 100} %, seed ${seed}`,
      virtual(conditions),
      (name, body, timeout) => it(name, () => VirtualTime.runSync(quiet(body() as never), { seed }), timeout),
      describe
    )
  }
}
