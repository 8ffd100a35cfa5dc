/** Mutants of the bully election and the failure detector. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { A, at, B, C, crash, forever, hangDisk, partition, pause, type Scenario } from "./scenario.ts"

/** B starts with a hanging disk, so it sends heartbeats but never answers an election. Then the host crashes. */
const unresponsiveSuccessor: Scenario = {
  durationMs: 3_800,
  startsMs: [0, 700, 0],
  faults: [at(701, hangDisk(B, forever)), at(1_300, crash(C))]
}

const noStallAllowance = edit(
  "core/election/health/RunningTime.ts",
  "Math.min(now - this.wokeAt, this.countedMs)",
  "Math.max(now - this.wokeAt, 0)"
)

export const elections: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "any allowance for overload",
    edits: [
      noStallAllowance,
      edit(
        "core/election/health/AdaptiveTimeout.ts",
        "patience.ms = Math.min(2 * ms, mostMs(leastMs))",
        "patience.ms = leastMs"
      )
    ],
    scenario: {
      nodes: 2,
      durationMs: 30_000,
      faults: [
        at(600, { kind: "starved", slots: [A, B], runMs: 2, waitsMs: [390, 40, 320, 15, 400, 280, 90], forMs: 30_000 })
      ]
    },
    caughtBy: /^settles:/
  },
  {
    lacks: "refusing a second host of an accepted epoch",
    edits: [
      edit(
        "core/election/bully/Messages.ts",
        "const isStale = accepted !== null && reign.epoch <= accepted.epoch",
        "const isStale = accepted !== null && reign.epoch < accepted.epoch"
      )
    ],
    // Both nodes host epoch 1 in isolation. A restarts and meets B.
    scenario: { nodes: 2, durationMs: 2_000, faults: [at(0, partition([A], 900)), at(800, crash(A, 200))] },
    caughtBy: /^1: .*two hosts/
  },
  {
    lacks: "claims above every epoch seen",
    edits: [
      edit(
        "core/election/bully/Claiming.ts",
        "const ref: ReignRef = { epoch: (highest + 1) as Epoch, host: self }",
        "const ref: ReignRef = { epoch: ((accepted?.epoch ?? 0) + 1) as Epoch, host: self }"
      )
    ],
    // A's epoch rises while B is down, and then both start together. If B cannot outbid A, each hosts alone.
    scenario: {
      nodes: 2,
      durationMs: 3_800,
      faults: [at(600, crash(B, 1_400)), at(800, crash(A, 50)), at(1_600, crash(A, 400))]
    },
    caughtBy: /^2: .*lost states/
  },
  {
    lacks: "storing an accepted epoch before acting on it",
    edits: [
      edit(
        "layers/consensus/election/BullyDriver.ts",
        "Effect.orDie(identity.accept(reign))",
        "Effect.fork(identity.accept(reign))"
      )
    ],
    // A takes over while its disk hangs, and crashes before the write completes.
    scenario: {
      nodes: 2,
      durationMs: 2_000,
      faults: [at(700, hangDisk(A, forever)), at(710, crash(B)), at(1_000, crash(A, 50))]
    },
    caughtBy: /^1: .*went back/
  },
  {
    lacks: "the timeout for OK",
    edits: [
      edit(
        "core/election/bully/Claiming.ts",
        "draft.enter({ _tag: \"electing\" }, draft.timeoutMs(\"okMs\", higher))",
        "draft.enter({ _tag: \"electing\" }, null)"
      )
    ],
    scenario: unresponsiveSuccessor,
    caughtBy: /^elects:/
  },
  {
    lacks: "the timeout for COORDINATOR",
    edits: [
      edit(
        "core/election/bully/Messages.ts",
        "draft.enter({ _tag: \"awaiting\" }, draft.timeoutMs(\"coordinatorMs\"))",
        "draft.enter({ _tag: \"awaiting\" }, null)"
      ),
      edit(
        "core/election/bully/Following.ts",
        "draft.enter({ _tag: \"awaiting\" }, draft.timeoutMs(\"headStartMs\"))",
        "draft.enter({ _tag: \"awaiting\" }, null)"
      )
    ],
    scenario: unresponsiveSuccessor,
    caughtBy: /^elects:/
  },
  {
    lacks: "claiming after two elections that a higher node only answers",
    edits: [
      edit("core/election/bully/Claiming.ts", " || isOverdue ||", " ||")
    ],
    // B wakes in time to answer each of A's elections, but a stall interrupts its own claim.
    scenario: {
      durationMs: 4_000,
      network: { latencyMs: 2 },
      faults: [at(800, { kind: "starved", slots: [B], runMs: 3, waitsMs: [272], forMs: 3_200 }), at(1_100, crash(C))]
    },
    caughtBy: /^elects:/
  },
  {
    lacks: "resending an unanswered COORDINATOR",
    edits: [
      edit(
        "core/election/bully/Step.ts",
        "if (!phase.accepted.has(id)) sendClaim(draft, id)",
        "if (phase.accepted.size < 0) sendClaim(draft, id)"
      ),
      edit(
        "core/election/bully/Hosting.ts",
        "!follows(draft.state, id) && draft.moment.now - peer.toldAt >= patience",
        "peer.toldAt === -Infinity && patience > 0"
      )
    ],
    // Two hosts meet while both keep stalling, so each ignores the other's first offer to merge.
    scenario: {
      nodes: 2,
      mode: "liveness",
      durationMs: 4_500,
      network: { latencyMs: 2 },
      faults: [
        at(0, partition([A], 800)),
        at(700, { kind: "starved", slots: [A, B], runMs: 3, waitsMs: [170], forMs: 3_500 })
      ]
    },
    caughtBy: /^5: .*2 hosts/
  },
  {
    lacks: "probing the host before following a claimant that has lost it",
    edits: [
      edit(
        "core/election/bully/Messages.ts",
        "if (!draft.hostAlive) return follow(draft, reign, message)",
        "if (reign.epoch > 0) return follow(draft, reign, message)"
      )
    ],
    // B loses the host, which A still reaches.
    scenario: { durationMs: 3_200, faults: [at(2_200, { kind: "bridge", side: [B], bridge: A, forMs: forever })] },
    caughtBy: /^takeover: .*left its host/
  },
  {
    lacks: "asking the peers before a paused host resumes",
    edits: [
      edit(
        "core/election/bully/Verification.ts",
        "if (phase._tag !== \"hosting\" && !offered) return",
        "if (phase._tag !== \"hosting\" || !offered) return"
      )
    ],
    scenario: { nodes: 2, durationMs: 2_500, network: { latencyMs: 30 }, faults: [at(1_200, pause(B, 1_000))] },
    caughtBy: /^asks:/
  },
  {
    lacks: "discounting a node's own pause when it times its peers",
    edits: [noStallAllowance],
    // The oracle protects a host that has been healthy for 5 s.
    scenario: { nodes: 2, durationMs: 6_600, faults: [at(5_500, pause(A, 800))] },
    caughtBy: /^takeover: .*was the host/
  },
  {
    lacks: "weighing the sides by their members when a partition heals",
    edits: [edit("core/election/Weight.ts", "|| a.members - b.members\n", "")],
    // C has the longer log, because its side needed no failover.
    scenario: { durationMs: 4_000, faults: [at(800, partition([C], 2_200))] },
    caughtBy: /^healing:/
  }
]
