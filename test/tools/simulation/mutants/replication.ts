/** Mutants of log replication, the sync after an election, and a node's response to its own failures. */
import type { Fault } from "../../../../src/tools/simulation/faults/Fault.ts"
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import {
  A,
  at,
  B,
  C,
  type CatchUp,
  clog,
  crash,
  D,
  forever,
  loss,
  partition,
  pause,
  type Rule,
  type Scenario
} from "./scenario.ts"

/** With this much jitter, the followers' logs end at different events when the host crashes. */
const unevenFollowers: Scenario = {
  durationMs: 2_500,
  network: { latencyMs: 2, jitterMs: 40 },
  faults: [at(1_500, crash(C))]
}

const adoptsNoLog = edit(
  "core/sync/Sync.ts",
  "for (let next = ahead(now, context); next !== null; next = ahead(now, context)) {",
  "for (let next = ahead(now, context); next !== null && next.room === next.peer; next = ahead(now, context)) {"
)

/** Each may cost some play, but none excuses what a later crash loses. */
const earlierFaults: Readonly<Record<string, Fault>> = {
  "a pause": pause(A, 600),
  "a split": partition([A], 600),
  "packet loss": loss(0.2, 200),
  "a new address": { kind: "readdress", slot: B },
  "a blackout": { kind: "blackout", order: [A, B, C, D], power: false, downMs: 100, apartMs: 0 }
}

/**
 * When C rejoins after a partition, the new host's messages are delayed until C suspects it, and with them the snapshot
 * that should replace its log.
 */
const snapshotDelayed = at(1_000, clog(B, C, 340), (standings) => standings[C]?.role === "peer")

export const replication: ReadonlyArray<Mutant<Scenario | CatchUp | Rule>> = [
  {
    lacks: "fencing",
    edits: [
      edit(
        "layers/peer/ticking/Following.ts",
        "return follows && from === said.host && equals(reign, said)",
        "return reign !== null"
      )
    ],
    // The old host's events reach A after B has taken over.
    scenario: { durationMs: 2_200, faults: [at(800, clog(C, A, 800)), at(800, clog(C, B, 800))] },
    caughtBy: /^4:/
  },
  {
    lacks: "adopting the newest log",
    edits: [adoptsNoLog],
    scenario: unevenFollowers,
    caughtBy: /^[234]:/
  },
  ...Object.entries(earlierFaults).map(([name, fault]) => ({
    lacks: `adopting the newest log, seconds after ${name}`,
    edits: [adoptsNoLog],
    scenario: { ...unevenFollowers, nodes: 4, durationMs: 4_000, faults: [at(800, fault), at(3_500, crash(D))] },
    caughtBy: /^[23]:/
  })),
  {
    lacks: "adopting the newest log, seconds after a copy has stopped",
    edits: [adoptsNoLog],
    scenario: {
      ...unevenFollowers,
      nodes: 4,
      disks: "100ms",
      durationMs: 11_500,
      faults: [at(1_000, { kind: "cloned-dir", slot: B, side: [A], forMs: 1_000 }), at(11_000, crash(D))]
    },
    caughtBy: /^2:/
  },
  {
    lacks: "keeping the play from before a split",
    edits: [
      edit(
        "layers/peer/ticking/Syncing.ts",
        "if (store.get(mainRoom) === undefined) yield* open(",
        "if (store.get(mainRoom) !== undefined) store.evict(mainRoom)\nyield* open("
      )
    ],
    scenario: { durationMs: 3_000, faults: [at(1_500, partition([C], 1_000))] },
    caughtBy: /^kept: .* that all nodes had shown/
  },
  {
    lacks: "waiting for every peer's log position before play resumes",
    edits: [
      edit(
        "core/sync/Sync.ts",
        "if (waits && !isLate(sinceMs)",
        "if (false && !isLate(sinceMs)"
      )
    ],
    scenario: unevenFollowers,
    caughtBy: /^[234]:/
  },
  {
    lacks: "showing only states that a peer holds",
    edits: [
      edit(
        "core/sync/Followers.ts",
        "return Held.shown(tip, held, this.quorum, own)",
        "return held.size < 0 ? Held.shown(tip, held, this.quorum, own) : tip"
      )
    ],
    scenario: { nodes: 2, durationMs: 2_300, faults: [] },
    caughtBy: /^seen: .*no other node holds/
  },
  {
    lacks: "showing only states that a majority holds (quorum)",
    edits: [
      edit(
        "core/replication/Held.ts",
        "return (held[majority(quorum.members.length) - 1] ?? 0) as Seq",
        "return (held[Math.min(1, majority(quorum.members.length))] ?? 0) as Seq"
      )
    ],
    scenario: { nodes: 4, quorum: true, durationMs: 1_200, faults: [at(1_000, partition([A, B], forever))] },
    caughtBy: /^seen: .*members hold/
  },
  {
    lacks: "showing an older epoch's events only once a majority holds the new epoch's first (quorum)",
    edits: [edit("core/replication/Held.ts", "held >= state.lineage.at(-1)!.seq", "true")],
    // Figure 8 of the Raft paper. A's events of epoch 1 reach B, but C's shorter log of epoch 2 would still win.
    scenario: { logs: [[1, 1, 1, 3], [1], [1, 2]] },
    caughtBy: /^seen: .*a majority could continue/
  },
  {
    lacks: "log matching",
    edits: [
      edit(
        "core/replication/replica/LogApplier.ts",
        "before === undefined || first === undefined || first.seq > before.seq + 1",
        "before === undefined || first === undefined || first.seq > 0"
      )
    ],
    // The pauses leave C's log far longer than the new host's, so the event numbers fit.
    scenario: {
      preempt: false,
      durationMs: 4_800,
      faults: [at(800, partition([C], 1_800)), at(800, pause(A, 1_300)), at(800, pause(B, 1_300)), snapshotDelayed]
    },
    caughtBy: /^(seen|4):/
  },
  {
    lacks: "checking the log's epoch before showing more of it",
    edits: [
      edit(
        "layers/peer/ticking/Following.ts",
        "equals(rooms.head(room)?.reign ?? null, reign)",
        "rooms.head(room) !== undefined"
      )
    ],
    scenario: { rule: "shown" },
    caughtBy: /^seen:/
  },
  {
    lacks: "learning of a member's blocked rooms",
    edits: [edit("layers/peer/ticking/UnusableCopies.ts", "const head of blocked)", "const head of [])")],
    scenario: { rule: "blocked" },
    caughtBy: /^lost:/
  },
  {
    lacks: "ignoring outdated copies of blocked rooms",
    edits: [edit("core/replication/replica/BlockedRooms.ts", "compareHeads(this.get(copy.room)!, copy) > 0", "false")],
    scenario: { rule: "blocked" },
    caughtBy: /^lost:/
  },
  {
    lacks: "blocked rooms where a replay fails",
    edits: [edit("core/storage/journal/Restoring.ts", "state.isTried === true", "false")],
    scenario: { rule: "replay" },
    caughtBy: /^lost:/
  },
  {
    lacks: "discounting members that lost their logs (quorum)",
    edits: [
      edit(
        "core/sync/Sync.ts",
        "const remembering = heard.filter((id) => !forgetful.has(id))",
        "const remembering = heard"
      )
    ],
    // Only B and C hold the latest events. B restarts without them, and C is cut off.
    scenario: {
      quorum: true,
      durationMs: 4_000,
      faults: [at(1_000, partition([A], 500)), at(1_400, partition([C], 1_500)), at(1_400, crash(B, 150))]
    },
    caughtBy: /^[23]:/
  },
  {
    lacks: "stopping a node whose supervised fiber has died",
    edits: [
      edit(
        "services/node/Supervisor.ts",
        "Deferred.fail(failure, new SupervisorError({ fiber, detail: detailOf(fiber, cause) }))",
        "Effect.void"
      )
    ],
    // A's election fiber dies when it cannot store the new epoch.
    scenario: { durationMs: 3_500, faults: [at(700, { kind: "full-disk", slot: A, forMs: 300 }), at(710, crash(C))] },
    caughtBy: /^elects:/
  },
  {
    lacks: "ending a room whose rules throw",
    edits: [
      edit("core/host/faults/Trial.ts", "isFatal(thrown) || (room === disposable && !isLoop)", "false")
    ],
    scenario: { nodes: 2, mode: "liveness", durationMs: 1_500, faults: [at(800, { kind: "rules" })] },
    caughtBy: /^5:/
  }
]
