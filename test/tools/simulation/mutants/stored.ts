/** Mutants of the rules for stored matches, undone play and copied data directories. */
import type { Fault } from "../../../../src/tools/simulation/faults/Fault.ts"
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { A, at, B, C, crash, hangDisk, partition, type Scenario } from "./scenario.ts"

const copy = (slot: number, isApart: boolean): Fault => ({ kind: "copied-dir", slot, afterMs: 10, isApart })

/** A stops first and starts first. By the time B is back, A's log is the longer one, and B's last 1.5 s are undone. */
const staleNodePlaysAlone: Scenario = {
  nodes: 2,
  disks: "ack",
  durationMs: 9_500,
  faults: [at(800, crash(A, 1_600)), at(2_300, crash(B, 5_500))]
}

/** A plays alone and is switched off. B and C start a new match, and meet A only when it hosts again. */
const storedMeetsLarger: Scenario = {
  disks: "ack",
  startsMs: [0, 7_100, 7_100],
  durationMs: 11_000,
  faults: [at(7_000, crash(A, 50)), at(7_010, partition([A], 1_500))]
}

export const stored: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "a stored match replacing one that has only just begun",
    edits: [edit("layers/peer/ticking/Syncing.ts", "displaces(stored, own, justBegunSeq(game.tickRate))", "false")],
    scenario: {
      nodes: 2,
      disks: "ack",
      durationMs: 6_000,
      faults: [at(4_000, { kind: "wiped-dir", slot: B, downMs: 50, othersLateMs: 800 })]
    },
    caughtBy: /^stored:/
  },
  {
    lacks: "a host keeping its stored match against a new one with a higher epoch",
    edits: [edit("core/sync/Sync.ts", "restart?.prevailsOver?.(head) === true", "false")],
    // A's short match reaches epoch 2 by a restart. Then both start together, and B hosts.
    scenario: {
      nodes: 2,
      disks: "ack",
      startsMs: [4_100, 0],
      durationMs: 7_000,
      faults: [at(4_000, crash(B, 1_700)), at(4_700, crash(A, 50)), at(5_500, crash(A, 200))]
    },
    caughtBy: /^stored:/
  },
  {
    lacks: "a stored match outranking a larger new cluster",
    edits: [
      edit("core/election/bully/Healing.ts", "Weight.outranks(own, weight, draft.moment.weight.outranksUpTo)", "false")
    ],
    scenario: storedMeetsLarger,
    caughtBy: /^stored:/
  },
  {
    lacks: "a stored match outranking a larger new Raft group",
    edits: [edit("core/election/Weight.ts", "other.seq <= outranksUpTo", "false")],
    scenario: { ...storedMeetsLarger, election: "raft" },
    caughtBy: /^stored:/
  },
  {
    lacks: "noticing that stored play is undone",
    edits: [edit("layers/peer/ticking/ReplicaJournal.ts", "replaced !== null", "false")],
    scenario: staleNodePlaysAlone,
    caughtBy: /^reported:/
  },
  {
    lacks: "notifying clients that stored play is undone",
    edits: [edit("core/replication/replica/Restored.ts", "state.seed !== snapshot.seed || !isUnsure", "false")],
    scenario: staleNodePlaysAlone,
    caughtBy: /^reported: .*without a notice/
  },
  {
    lacks: "logging undone play",
    edits: [
      edit("layers/hosting/UndonePlay.ts", "run(Effect.annotateLogs(line,", "void (Effect.annotateLogs(line,")
    ],
    scenario: { durationMs: 3_400, faults: [at(800, partition([C], 800))] },
    caughtBy: /^reported: .*without a log/
  },
  {
    lacks: "a nonce that tells apart two copies that host the same epoch",
    edits: [edit("layers/peer/ticking/ChangingRules.ts", "nonce: freshNonce()", "nonce: 0")],
    scenario: {
      game: "idleTally",
      quorum: true,
      disks: "100ms",
      durationMs: 9_000,
      faults: [at(1_500, { kind: "cloned-dir", slot: C, side: [A], forMs: 3_000 })]
    },
    caughtBy: /^reported:/
  },
  {
    lacks: "dialling an address that announces the node's own id",
    edits: [edit("layers/network/links/LinkDialer.ts", "target.found === peerId", "true")],
    scenario: { nodes: 1, durationMs: 5_000, faults: [at(600, copy(A, false))] },
    caughtBy: /^twins: .*both still run/
  },
  {
    lacks: "stopping only the twin that started later",
    edits: [edit("layers/network/links/TwinCheck.ts", "if (!Twins.stops(me, other)) return twinOf(me)", "")],
    scenario: { nodes: 1, durationMs: 2_000, faults: [at(600, copy(A, false))] },
    caughtBy: /^twins: .*started later/
  },
  {
    lacks: "a peer telling a twin to stop",
    edits: [edit("layers/network/links/LinkMesh.ts", "if (isTwin)", "if (false)")],
    scenario: { nodes: 2, durationMs: 5_000, faults: [at(600, copy(A, true))] },
    caughtBy: /^twins: .*both still run/
  },
  {
    lacks: "keeping a link while a newcomer claims its id",
    edits: [
      edit(
        "core/network/Twins.ts",
        "nowMs - known.sinceMs < answerWithinMs + allowanceMs ? \"pending\" : \"silent\"",
        "\"silent\""
      ),
      edit("layers/network/links/Link.ts", "this.owner.answered(this, message.number)", "undefined")
    ],
    scenario: { nodes: 2, durationMs: 6_000, faults: [at(4_500, copy(A, true))] },
    caughtBy: /^twins: .*in place of/
  },
  {
    lacks: "proof that the linked process still runs before a restart counts as a twin",
    edits: [edit("layers/network/links/TwinCheck.ts", "if (finding._tag !== \"overlap\") {", "if (false) {")],
    // B does not hear that A's first process has died.
    scenario: { nodes: 2, durationMs: 2_500, faults: [at(800, partition([A], 40)), at(810, crash(A, 40))] },
    caughtBy: /^alive: .*same id/
  },
  {
    lacks: "dropping the election's backlog after a disk has hung",
    edits: [edit("layers/consensus/election/BullyDriver.ts", "isBehind = hasChanged &&", "isBehind = false &&")],
    // B's disk hangs as it takes over from A. Meanwhile A restarts, and hosts.
    scenario: {
      nodes: 2,
      preempt: false,
      startsMs: [0, 500],
      durationMs: 9_500,
      faults: [at(1_000, hangDisk(B, 8_000)), at(1_100, crash(A, 400))]
    },
    caughtBy: /^takeover:/
  }
]
