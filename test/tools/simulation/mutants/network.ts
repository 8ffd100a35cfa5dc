/** Mutants of heartbeats, links, relays and the UDP transport. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { A, at, B, C, forever, loss, type Scenario } from "./scenario.ts"

export const network: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "the checksum and validation of heartbeats",
    edits: [
      edit(
        "layers/network/health/HeartbeatIntake.ts",
        "if (length < 0 || viewOf(datagram).getUint32(length) !== crc32c(datagram, length)) return null",
        "if (length < 0 || crc32c(datagram, 0) === length) return null"
      ),
      edit("protocol/Reading.ts", "Either.getOrNull(decode(parse(bytes)))", "parse(bytes) as A")
    ],
    // Only a few of the bits in a heartbeat give an impossible value, so this takes hundreds of corrupted datagrams.
    scenario: {
      nodes: 2,
      durationMs: 6_000,
      faults: [
        at(500, { kind: "corruption", share: 0.3, forMs: forever }),
        at(500, { kind: "duplication", share: 1, forMs: forever })
      ]
    },
    caughtBy: /^(invariant|alive):/
  },
  {
    lacks: "ordering the segments of a UDP stream",
    edits: [
      edit("core/network/udp/Stream.ts", "if (seq > this.next) {", "if (seq < this.next) {")
    ],
    // A client sends its first requests only once, so it never plays if one of them is dropped.
    scenario: {
      nodes: 1,
      players: 3,
      transport: "udp",
      mode: "liveness",
      durationMs: 1_500,
      network: { jitterMs: 30 },
      faults: [at(0, loss(0.3, forever))]
    },
    caughtBy: /^5:/
  },
  {
    lacks: "the checksum of datagrams",
    edits: [
      edit(
        "core/network/udp/Packet.ts",
        "if (get(bytes, length - sumBytes, 4) !== crc32c(bytes, length - sumBytes)) return null",
        "if (length < sumBytes) return null"
      )
    ],
    scenario: {
      nodes: 1,
      players: 2,
      transport: "udp",
      durationMs: 3_000,
      faults: [at(1_200, { kind: "corruption", share: 0.3, forMs: forever })]
    },
    caughtBy: /^exact:/
  },
  {
    lacks: "sending heartbeats over the link when datagrams are blocked",
    edits: [edit("core/election/health/Step.ts", ": \"both\"", ": \"datagram\"")],
    scenario: {
      nodes: 2,
      durationMs: 3_000,
      faults: [at(800, { kind: "blocked", from: A, to: B, both: true, forMs: 1_200 })]
    },
    caughtBy: /^2:/
  },
  {
    lacks: "replacing a stalled link whose peer still sends heartbeats",
    edits: [edit("core/election/health/Stalled.ts", "bytes > 0 &&", "bytes < 0 &&")],
    scenario: {
      durationMs: 7_500,
      faults: [at(800, { kind: "narrow", from: C, to: A, both: false, passingBytes: 12, forMs: forever })]
    },
    caughtBy: /^reaches:/
  },
  {
    lacks: "relaying links through other nodes",
    edits: [
      edit(
        "layers/network/links/LinkRelay.ts",
        "if (at < 1 || way[at - 1] !== through) return",
        "if (at < way.length - 1 || way[at - 1] !== through) return"
      )
    ],
    scenario: { durationMs: 3_200, faults: [at(800, { kind: "sparse", pairs: [[A, B], [B, C]], forMs: forever })] },
    caughtBy: /^reaches:/
  },
  {
    lacks: "dialling the new address of a peer that has moved",
    edits: [
      edit(
        "layers/network/links/DialTargets.ts",
        "=> `${expected} ${address} ${port}`",
        "=> `${expected ?? address} ${port}`"
      )
    ],
    scenario: {
      nodes: 2,
      mode: "liveness",
      durationMs: 2_000,
      faults: [at(800, { kind: "readdress", slot: A }), at(800, { kind: "readdress", slot: B })]
    },
    caughtBy: /^(reaches|5):/
  },
  {
    lacks: "replacing a link whose local address is gone",
    edits: [
      edit(
        "layers/network/links/LinkMesh.ts",
        "!isOwn(ends.here)) this.makeStale",
        "ends.here === \"\") this.makeStale"
      )
    ],
    // The link moves to a second network, which then disappears.
    scenario: {
      nodes: 2,
      mode: "liveness",
      durationMs: 2_000,
      faults: [at(1, { kind: "second-network", slots: [A, B], isOnly: true, forMs: 1_500 })]
    },
    caughtBy: /^(reaches|5):/
  }
]
