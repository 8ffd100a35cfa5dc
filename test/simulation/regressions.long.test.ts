// @duration 100 s
/**
 * The settings and seeds with which the simulator found bugs. Each bug also has a test in the layer where it was fixed,
 * because a seed produces a different run as soon as the program changes.
 */
import { assert, describe, it } from "vitest"
import { Gather, Pong, Raftian } from "../../src/games/index.ts"
import { type FaultKind, faultKinds } from "../../src/simulation/faults/Fault.ts"
import * as Simulation from "../../src/simulation/Simulation.ts"
import { sliceOf } from "../setup/slice.ts"

interface Finding {
  readonly what: string
  readonly seed: bigint
  readonly seconds: number
  readonly kinds?: ReadonlyArray<FaultKind>
  /** Those of the `later` kinds that already existed. */
  readonly knew?: ReadonlyArray<FaultKind>
  readonly mode: Simulation.Mode
  readonly quorum: boolean
  /** Default: true. */
  readonly preempt?: boolean
  /** Default: bully. */
  readonly election?: "raft"
  /** Three servers over UDP, and four thin clients, instead of five nodes. */
  readonly cluster?: boolean
  /** This many servers over TCP, and one thin client. */
  readonly nodes?: number
  /** Pong with four players instead of Gather. */
  readonly pong?: boolean
  /** Raftian, whose events Raft commits. */
  readonly raftian?: boolean
  /** On wide-area paths. */
  readonly internet?: boolean
  /** Default: all faults that the seed plans. */
  readonly only?: ReadonlyArray<number>
}

/** Fault kinds added after most of these seeds were found. Enabling them would change the plans. */
const later: ReadonlySet<FaultKind> = new Set([
  "blocked",
  "full-disk",
  "organ",
  "lies",
  "rules",
  "starved",
  "narrow",
  "sparse",
  "readdress",
  "second-network",
  "blackout",
  "lying-disk",
  "wiped-dir",
  "copied-dir",
  "restart"
])

const withBlackouts: ReadonlyArray<FaultKind> = [
  "crash",
  "quit",
  "pause",
  "partition",
  "latency",
  "loss",
  "duplication",
  "disk",
  "full-disk",
  "rules",
  "blackout",
  "lying-disk"
]

const findings: ReadonlyArray<Finding> = [
  {
    what: "events were applied to a diverged log whose numbers happened to fit",
    seed: 4n,
    seconds: 20,
    kinds: ["flapping"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "members that had lost their logs formed a majority",
    seed: 23n,
    seconds: 30,
    mode: "liveness",
    quorum: true
  },
  {
    what: "members of one cluster followed a node that had founded another",
    seed: 19n,
    seconds: 30,
    mode: "safety",
    quorum: true
  },
  {
    what: "a node showed its own log when a newer host released more of a different one",
    seed: 18n,
    seconds: 30,
    mode: "safety",
    quorum: true
  },
  {
    what: "a host asked non-members for their logs and adopted one",
    seed: 71n,
    seconds: 30,
    mode: "safety",
    quorum: true
  },
  {
    what: "a late relayed frame reopened a connection",
    seed: 298n,
    seconds: 30,
    mode: "safety",
    quorum: true
  },
  {
    what: "heartbeats looked old after only one side had closed the link",
    seed: 43n,
    seconds: 30,
    kinds: ["crash", "pause", "partition", "one-way"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "a founder counted members that had never heard of its cluster",
    seed: 36n,
    seconds: 30,
    kinds: ["one-way", "flapping", "clog-reign"],
    mode: "safety",
    quorum: true
  },
  {
    what: "a node that became reachable again was followed in an epoch that it had left",
    seed: 75n,
    seconds: 30,
    kinds: ["storm", "partition"],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a corrupted heartbeat number made later heartbeats look old",
    seed: 100256n,
    seconds: 60,
    mode: "liveness",
    quorum: false
  },
  {
    what: "a lower node, alone in its cluster, waited forever for higher nodes of another",
    seed: 200787n,
    seconds: 60,
    mode: "liveness",
    quorum: true
  },
  {
    what: "a member that had moved to another cluster reported only its epoch and was not followed",
    seed: 200585n,
    seconds: 60,
    mode: "liveness",
    quorum: true
  },
  {
    what: "a state shown at the instant of a host change was attributed to the new epoch",
    seed: 500010n,
    seconds: 60,
    mode: "liveness",
    quorum: false
  },
  {
    what: "a player got no loss notice because its next server was on the winning side",
    seed: 23429485403336n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a player was notified only of its first loss at a new server",
    seed: 1002n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a player kept a seat that the other side of a partition had given away",
    seed: 1007n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "two servers kept taking a seat from each other after its player moved between them",
    seed: 3017n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a server that missed a player's departure kept the seat, so inputs sent elsewhere were ignored",
    seed: 40041n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a player who was rolled back twice in half a second got only one notice",
    seed: 80030n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "two nodes of a merged group made the other group's host start a new epoch every 100 ms",
    seed: 37n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    election: "raft"
  },
  {
    what: "a node that was shutting down when faults ended was not restarted, which blocked the quorum",
    seed: 202686547170831n,
    seconds: 20,
    mode: "liveness",
    quorum: true,
    cluster: true,
    pong: true,
    only: [7, 9, 36, 48, 54, 55]
  },
  {
    what: "a lagging server presented an old state as the new host's to a player of a crashed host",
    seed: 20n,
    seconds: 30,
    kinds: ["crash", "latency", "clog"],
    mode: "liveness",
    quorum: true,
    cluster: true
  },
  {
    what: "a paused host whose links had all closed resumed before it could learn of its successor",
    seed: 610041n,
    seconds: 60,
    knew: ["full-disk", "organ", "lies", "rules"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "a host that had shown more of another log never showed the end of the room it took over",
    seed: 7710013n,
    seconds: 20,
    knew: ["blocked", "full-disk", "organ", "lies", "rules", "starved", "narrow", "sparse"],
    mode: "liveness",
    quorum: false,
    cluster: true,
    only: [0, 1, 2, 3, 5, 8, 9, 10]
  },
  {
    what: "a node spun forever on a wait of less than a nanosecond",
    seed: 310114n,
    seconds: 60,
    knew: ["blocked", "full-disk", "organ", "lies", "rules", "starved", "narrow", "sparse", "readdress"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "inputs buffered during a partition replaced newer inputs with the same numbers",
    seed: 330010n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false
  },
  {
    what: "inputs buffered for an ended room were applied in the next room of that name",
    seed: 710173n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a host that had lied about its epoch was never believed again, which stalled the cluster",
    seed: 610150n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false
  },
  {
    what: "a crashed node counted as too slow until its link was abandoned",
    seed: 610186n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false
  },
  {
    what: "an ended room came back from a peer that had missed its end",
    seed: 730110n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a host that took over an ended room sent no notice, so its clients saw the next room's clock",
    seed: 700017n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a new voter forgot that it could vote, and its group never had a leader again",
    seed: 7100022n,
    seconds: 60,
    knew: [...later],
    raftian: true,
    mode: "liveness",
    quorum: false
  },
  {
    what: "a thin client mistook the next room for an older state after the rules threw",
    seed: 241_230_894_286_284n,
    seconds: 20,
    knew: [...later],
    only: [4, 12, 14, 18, 19],
    mode: "safety",
    quorum: true,
    cluster: true
  },
  {
    what: "a rollback caused by the merge of two Raft groups was reported as a violation",
    seed: 7_100_043n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false,
    election: "raft",
    raftian: true
  },
  {
    what: "a resumed host was blamed for an answer that TCP was still retransmitting",
    seed: 1_000_038n,
    seconds: 180,
    kinds: withBlackouts,
    mode: "liveness",
    quorum: false,
    nodes: 2
  },
  {
    what: "a host was expected to wait for a follower that had said goodbye",
    seed: 1_200_006n,
    seconds: 180,
    kinds: withBlackouts,
    mode: "liveness",
    quorum: false,
    nodes: 2
  },
  {
    what: "a resumed host was expected to ask a peer that it had already suspected",
    seed: 1_200_053n,
    seconds: 180,
    kinds: withBlackouts,
    mode: "liveness",
    quorum: false,
    nodes: 2
  },
  {
    what: "a majority of five out of six members, with too few intact logs, could not be recovered",
    seed: 49047n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true,
    internet: true
  },
  {
    what: "late join requests made a leader declare one epoch after another",
    seed: 60003n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false,
    election: "raft",
    internet: true
  },
  {
    what: "a promotion that had to wait kept out the node that it was waiting for",
    seed: 60123n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false,
    election: "raft",
    internet: true
  },
  {
    what: "after a link was replaced, a node followed a host that had stepped down",
    seed: 60280n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true,
    preempt: false,
    internet: true
  },
  {
    what: "a guest that lost its host before the match had arrived never returned",
    seed: 61414n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true,
    preempt: false,
    internet: true
  },
  {
    what: "the cluster counted as settled while Raft was still promoting learners",
    seed: 60153n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false,
    election: "raft",
    internet: true
  },
  {
    what: "a host of two members went on without the log of the other, after a third had left",
    seed: 67035n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false,
    election: "raft",
    internet: true
  },
  {
    what: "a leader's reads were always confirmed too late",
    seed: 62042n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false,
    election: "raft",
    internet: true
  },
  {
    what: "the oracle expected a node that had missed two ends and an epoch to know that its room had ended",
    seed: 80305n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true,
    internet: true
  }
]

const servers = { nodes: 3, players: 4, transport: "udp" } as const
const pongOfFour = { game: Pong, room: { seats: 4, points: 2, absence: "bot" } } as const

describe("regression", () => {
  for (
    const {
      cluster,
      election = "bully",
      internet = false,
      kinds,
      knew = [],
      mode,
      nodes,
      only = null,
      pong,
      preempt = true,
      quorum,
      raftian,
      seconds,
      seed,
      what
    } of sliceOf(
      findings,
      3
    )
  ) {
    it(`${what} (seed ${seed})`, () => {
      const { violation } = Simulation.run({
        ...Simulation.defaults,
        ...(cluster === true ? servers : {}),
        ...(nodes === undefined ? {} : { nodes, players: 1 }),
        seed,
        durationMs: seconds * 1_000,
        ...(pong === true ? pongOfFour : { game: raftian === true ? Raftian : Gather }),
        only,
        kinds: kinds ?? faultKinds.filter((kind) => !later.has(kind) || knew.includes(kind)),
        every: kinds !== undefined,
        mode,
        election,
        internet,
        preempt,
        quorum
      })
      assert.isNull(violation)
    })
  }
})
