/**
 * The bugs that the simulator has found, in the program or in its own oracles, with the settings and seed of each. A
 * seed produces a different run as soon as the program changes, so each bug also names the tests that pin its fix.
 */
import type { FaultKind } from "../../../src/tools/simulation/faults/Fault.ts"
import type * as Simulation from "../../../src/tools/simulation/Simulation.ts"

/** The file is relative to test/. In a title that is a template, "…" stands for each substitution. */
type Test = readonly [file: string, title: string]

interface Finding {
  readonly what: string
  /** Scripted tests in CI that fail without the fix. */
  readonly tests: readonly [Test, ...Array<Test>]
  readonly seed: bigint
  readonly seconds: number
  readonly kinds?: ReadonlyArray<FaultKind>
  /** Those of the `later` and `latest` kinds that already existed. */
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
export const later: ReadonlySet<FaultKind> = new Set([
  "blocked",
  "full-disk",
  "failed-task",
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

/** Fault kinds added after those. */
export const latest: ReadonlySet<FaultKind> = new Set([
  "cloned-dir",
  "split",
  "join",
  "leave",
  "handover",
  "late",
  "slow-snapshot"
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

export const findings: ReadonlyArray<Finding> = [
  {
    what: "events were applied to a diverged log whose numbers happened to fit",
    tests: [
      ["core/replica/logApplier.test.ts", "does not apply events onto another lineage's log, even if the numbers match"]
    ],
    seed: 4n,
    seconds: 20,
    kinds: ["flapping"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "members that had lost their logs formed a majority",
    tests: [
      ["core/sync/sync.test.ts", "without counting peers that lost their logs"]
    ],
    seed: 23n,
    seconds: 30,
    mode: "liveness",
    quorum: true
  },
  {
    what: "a node showed its own log when a newer host released more of a different one",
    tests: [
      [
        "layers/node/mesh/replicating.ci.test.ts",
        "does not apply a newer host's visibility limit to its own diverged log"
      ]
    ],
    seed: 18n,
    seconds: 30,
    mode: "safety",
    quorum: true
  },
  {
    what: "a host asked non-members for their logs and adopted one",
    tests: [
      ["core/sync/sync.test.ts", "without waiting for non-members or using their logs"]
    ],
    seed: 71n,
    seconds: 30,
    mode: "safety",
    quorum: true
  },
  {
    what: "a late relayed frame reopened a connection",
    tests: [
      [
        "layers/network/links/relayedLinks.test.ts",
        "only a hello opens a relayed connection, not a late frame of one that has closed"
      ]
    ],
    seed: 298n,
    seconds: 30,
    mode: "safety",
    quorum: true
  },
  {
    what: "heartbeats looked old after only one side had closed the link",
    tests: [
      [
        "core/health.reports.test.ts",
        "heartbeat numbers continue on a new link, since the peer may not have seen the old one end"
      ]
    ],
    seed: 43n,
    seconds: 30,
    kinds: ["crash", "pause", "partition", "one-way"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "a node that became reachable again was followed in an epoch that it had left",
    tests: [
      ["core/health.reports.test.ts", "a peer's current reign is reported before its recovery"]
    ],
    seed: 75n,
    seconds: 30,
    kinds: ["storm", "partition"],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a corrupted heartbeat number made later heartbeats look old",
    tests: [
      ["layers/network/health/heartbeatIntake.test.ts", "a heartbeat with any one bit flipped is rejected"]
    ],
    seed: 100256n,
    seconds: 60,
    mode: "liveness",
    quorum: false
  },
  {
    what: "a state shown at the instant of a host change was attributed to the new epoch",
    tests: [
      [
        "tools/simulation/oracles.test.ts",
        "may be from the old log at the instant in which the node accepts a new host"
      ]
    ],
    seed: 500010n,
    seconds: 60,
    mode: "liveness",
    quorum: false
  },
  {
    what: "a player got no loss notice because its next server was on the winning side",
    tests: [
      ["core/session/session.test.ts", "reports a rollback, unless the node does"]
    ],
    seed: 23429485403336n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a player was notified only of its first loss at a new server",
    tests: [
      [
        "core/session/Losses.test.ts",
        "is reported by the client again, however soon it follows the client's last report"
      ]
    ],
    seed: 1002n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a player kept a seat that the other side of a partition had given away",
    tests: [
      ["layers/node/mesh/seats.ci.test.ts", "lost in a split is reported as gone if the room has since filled up"]
    ],
    seed: 1007n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "two servers kept taking a seat from each other after its player moved between them",
    tests: [
      ["core/session/heldSeat.test.ts", "is not taken back from the node that its player has moved to"]
    ],
    seed: 3017n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a server that missed a player's departure kept the seat, so inputs sent elsewhere were ignored",
    tests: [
      ["layers/node/mesh/seats.ci.test.ts", "is marked away even if the host was silent when its player left"]
    ],
    seed: 40041n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "a player who was rolled back twice in half a second got only one notice",
    tests: [
      ["core/session/Losses.test.ts", "is reported each time, because a notice does not cover later rollbacks"],
      ["tools/simulation/setbacks.test.ts", "may be announced before, after or at the instant it is seen"]
    ],
    seed: 80030n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    cluster: true
  },
  {
    what: "two nodes of a merged group made the other group's host start a new epoch every 100 ms",
    tests: [
      ["core/reigning.test.ts", "ends and remembers the reigns of hosts that yield"]
    ],
    seed: 37n,
    seconds: 20,
    mode: "liveness",
    quorum: false,
    election: "raft"
  },
  {
    what: "a node that was shutting down when faults ended was not restarted, which blocked the quorum",
    tests: [
      ["tools/simulation/liveness.ci.test.ts", "a node that is still shutting down when the faults end is restarted"]
    ],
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
    tests: [
      ["core/replica/logApplier.test.ts", "carries the epoch of its last event, regardless of the current host"],
      [
        "layers/node/mesh/replicating.ci.test.ts",
        "shows events under the reign that ordered them, whichever host releases them"
      ]
    ],
    seed: 20n,
    seconds: 30,
    kinds: ["crash", "latency", "clog"],
    mode: "liveness",
    quorum: true,
    cluster: true
  },
  {
    what: "a paused host whose links had all closed resumed before it could learn of its successor",
    tests: [
      [
        "core/bully.claiming.test.ts",
        "listens like a starting node if all peers are gone, since they may have continued without it"
      ]
    ],
    seed: 610041n,
    seconds: 60,
    knew: ["full-disk", "failed-task", "lies", "rules"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "a host that had shown more of another log never showed the end of the room it took over",
    tests: [
      [
        "layers/peer/ticking/ordering.test.ts",
        "a host shows the end of an adopted log, although it has shown more of the log that this one replaced"
      ]
    ],
    seed: 7710013n,
    seconds: 20,
    knew: ["blocked", "full-disk", "failed-task", "lies", "rules", "starved", "narrow", "sparse"],
    mode: "liveness",
    quorum: false,
    cluster: true,
    only: [0, 1, 2, 3, 5, 8, 9, 10]
  },
  {
    what: "a node spun forever on a wait of less than a nanosecond",
    tests: [
      [
        "layers/network/links/relayedLinks.test.ts",
        "routes are advertised even if rounding leaves less than a nanosecond to wait"
      ],
      ["tools/simulation/virtualTime.test.ts", "a livelock whose tasks are spread over several turns at one instant"]
    ],
    seed: 310114n,
    seconds: 60,
    knew: ["blocked", "full-disk", "failed-task", "lies", "rules", "starved", "narrow", "sparse", "readdress"],
    mode: "liveness",
    quorum: false
  },
  {
    what: "inputs buffered during a partition replaced newer inputs with the same numbers",
    tests: [
      [
        "layers/node/mesh/leftovers.test.ts",
        "an input that was buffered before a heal does not replace a newer one with its number"
      ]
    ],
    seed: 330010n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false
  },
  {
    what: "inputs buffered for an ended room were applied in the next room of that name",
    tests: [
      [
        "layers/peer/ticking/ordering.test.ts",
        "a new room does not inherit the inputs that were buffered for an earlier room of its name"
      ]
    ],
    seed: 710173n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a host that had lied about its epoch was never believed again, which stalled the cluster",
    tests: [
      [
        "core/bully.lies.ci.test.ts",
        "beyond the limit is eventually accepted from the node's own host, which has left all other reigns"
      ]
    ],
    seed: 610150n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false
  },
  {
    what: "a crashed node counted as too slow until its link was abandoned",
    tests: [
      [
        "layers/node/mesh/leftovers.test.ts",
        "a slow node that falls silent no longer counts as too slow, although its link is still up"
      ]
    ],
    seed: 610186n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: false
  },
  {
    what: "an ended room came back from a peer that had missed its end",
    tests: [
      ["core/sync/sync.test.ts", "does not revive a room whose end it or its peers missed"]
    ],
    seed: 730110n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a host that took over an ended room sent no notice, so its clients saw the next room's clock",
    tests: [
      ["core/replica/logApplier.test.ts", "of a room that ended during play reports that once"]
    ],
    seed: 700017n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true
  },
  {
    what: "a new voter forgot that it could vote, and its group never had a leader again",
    tests: [
      [
        "layers/consensus/group/groupMembership.test.ts",
        "a node reports that it is a learner only once it would still know that after a restart"
      ]
    ],
    seed: 7100022n,
    seconds: 60,
    knew: [...later],
    raftian: true,
    mode: "liveness",
    quorum: false
  },
  {
    what: "a thin client mistook the next room for an older state after the rules threw",
    tests: [
      ["tools/simulation/oracles.test.ts", "a thin client's clock may go back if its room has ended"]
    ],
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
    tests: [
      ["tools/simulation/oracles.test.ts", "is allowed in a committed room if the node then joins another Raft group"]
    ],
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
    tests: [
      [
        "tools/simulation/oracles.test.ts",
        "need not know its successor while TCP may still be retransmitting the answer"
      ]
    ],
    seed: 1_000_038n,
    seconds: 180,
    kinds: withBlackouts,
    mode: "liveness",
    quorum: false,
    nodes: 2
  },
  {
    what: "a host was expected to wait for a follower that had said goodbye",
    tests: [
      ["tools/simulation/oracles.test.ts", "need not be held by a follower that has said goodbye"]
    ],
    seed: 1_200_006n,
    seconds: 180,
    kinds: withBlackouts,
    mode: "liveness",
    quorum: false,
    nodes: 2
  },
  {
    what: "a resumed host was expected to ask a peer that it had already suspected",
    tests: [
      ["tools/simulation/oracles.test.ts", "need not ask a peer that was paused when its own pause began"]
    ],
    seed: 1_200_053n,
    seconds: 180,
    kinds: withBlackouts,
    mode: "liveness",
    quorum: false,
    nodes: 2
  },
  {
    what: "a majority of five out of six members, with too few intact logs, could not be recovered",
    tests: [
      [
        "tools/simulation/liveness.ci.test.ts",
        "the simulated operator stops as many nodes as a recovery needs, and restarts them"
      ],
      [
        "core/sync/sync.test.ts",
        "but not with a majority that has too few intact logs, and it says what an operator must stop"
      ]
    ],
    seed: 49047n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true,
    internet: true
  },
  {
    what: "late join requests made a leader declare one epoch after another",
    tests: [
      ["core/electing.test.ts", "needs no further reign if its report of the group's own reign arrives late"]
    ],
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
    tests: [
      ["core/group.test.ts", "admits newcomers before it changes the voters, which may have to wait for them"],
      ["core/group.test.ts", "stays learner while a later change is not known to be committed, unless that removes it"]
    ],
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
    tests: [
      ["core/health.reports.test.ts", "a peer's unchanged reign is reported again on a new connection"]
    ],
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
    tests: [
      ["core/bully.electing.test.ts", "follows it again after … timeouts, with … other peers"]
    ],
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
    tests: [
      ["tools/simulation/liveness.ci.test.ts", "a Raft cluster has not settled while a node is still a learner"]
    ],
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
    tests: [
      [
        "core/sync/sync.test.ts",
        "not with exactly half of the members, since the previous reign may have had other members"
      ]
    ],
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
    tests: [
      ["layers/consensus/raft/readWindow.test.ts", "is answered once by a confirmation that takes … ticks"]
    ],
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
    tests: [
      [
        "tools/simulation/oracles.test.ts",
        "may be reported for an ended room only by a node that missed a whole room and an epoch"
      ]
    ],
    seed: 80305n,
    seconds: 60,
    knew: [...later],
    mode: "liveness",
    quorum: true,
    internet: true
  }
]
