/** The mutants of a runner cluster. Each is caught by the oracles of `ShardedSimulation` in a scripted scenario. */
import { between, type Partition } from "../../../../src/tools/simulation/sharded/Partition.ts"
import type { Script, ScriptedFault } from "../../../../src/tools/simulation/sharded/Script.ts"
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { inStory, mutants as ofVersions, type Scenario } from "./versions.ts"

const membership = "core/cluster/Membership.ts"
const owned = "core/cluster/OwnedShard.ts"
const [A, B, C] = [0, 1, 2] as const

/** By this time the runners have divided the shards and chosen their standbys. */
const readyMs = 4_000

/** There are enough rooms for most combinations of owner and standby to occur. */
const script = (runners: number, faults: ReadonlyArray<ScriptedFault>, more: Partial<Script> = {}): Script => ({
  startsMs: Array.from({ length: runners }, () => 0),
  rooms: 8,
  journalSync: 500,
  settlesWithinMs: 15_000,
  faults,
  ...more
})

const kill = (runner: number, atMs: number, forMs = 1_500): ScriptedFault => ({ kind: "kill", runner, atMs, forMs })

const stuck = (from: number, to: number, atMs: number, forMs: number): ScriptedFault => ({
  kind: "stuck",
  from,
  to,
  atMs,
  forMs
})

/** An owner and its standby are cut off together, so only their leases can stop them. */
const pairCutOff = (runners: number): Script =>
  script(runners, [{ kind: "split", side: [A, B], atMs: readyMs, forMs: 4_000 }])

/** The gateways' indexes follow those of the runners. */
const divided = (runners: number, partition: Partition, more: Partial<Script> = {}): Script =>
  script(runners, [], { partition, ...more })

const offersNoRoutes = edit("layers/server/placement/Routes.ts", "known.watch(offer)", "")

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "showing only states that the standby holds",
    edits: [edit(owned, "if (!this.isHeld(step)) break", "")],
    scenario: script(2, [stuck(A, B, readyMs, 2_000), kill(A, readyMs + 400)]),
    caughtBy: /^nothing lost:/
  },
  {
    lacks: "waiting for a standby's copy before naming it",
    edits: [edit(owned, "if (candidate.held < 0) return null", "")],
    // A needs new standbys after C's crash, but its copies do not reach B.
    scenario: script(3, [stuck(A, B, readyMs, 4_000), kill(C, readyMs, 4_000), kill(A, readyMs + 1_500, 2_500)]),
    caughtBy: /^nothing dies:/
  },
  {
    lacks: "the standby's fence",
    edits: [
      edit(
        "layers/server/rooms/Standby.ts",
        "return lock != null && lock.epoch === epoch && this.locks.peerOf(lock.owner) === from",
        "return true"
      )
    ],
    // A's last copy is delayed until B has taken over and handed the shard on to C. If B accepts it, it replaces the
    // copy that B keeps as C's standby, and B resumes from an old state when C crashes.
    scenario: script(3, [
      stuck(A, B, readyMs, 5_000),
      // Otherwise A would replace the stuck link with a relayed one, or be removed before it sends the copy.
      { kind: "only", runner: A, peer: B, atMs: readyMs, forMs: 5_400 },
      { kind: "no-storage", side: [B], atMs: readyMs, forMs: 800 },
      kill(C, readyMs + 5_030, 300)
    ], { startsMs: [0, 0, readyMs + 900] }),
    caughtBy: /^nothing lost:/
  },
  {
    lacks: "leases",
    edits: [edit(membership, "if (nowMs - this.readAtMs < leaseMs) return true", "return true")],
    scenario: pairCutOff(3),
    caughtBy: /^one owner:/
  },
  {
    lacks: "waiting for a lease to expire",
    edits: [edit(membership, "drift * Math.max(", "0 * Math.max(")],
    scenario: pairCutOff(3),
    caughtBy: /^one owner:/
  },
  {
    lacks: "requiring every member's echo while the database is unreachable",
    edits: [edit(membership, "nowMs - this.echoedAtMs(other) < leaseMs", "true")],
    scenario: pairCutOff(3),
    caughtBy: /^one owner:/
  },
  {
    lacks: "removing a runner at once only if its shards have standbys",
    edits: [edit("core/cluster/Registry.ts", "lock?.owner !== number || lock.standby !== 0", "true")],
    scenario: pairCutOff(5),
    caughtBy: /^one owner:/
  },
  {
    lacks: "showing only states that are in the journal (`ack`)",
    edits: [edit("layers/server/rooms/Replication.ts", "!this.context.waitsForJournal", "true")],
    scenario: script(1, [{ kind: "no-storage", side: [A], atMs: 2_000, forMs: 4_000 }, kill(A, 2_600, 100)], {
      journalSync: "ack",
      rooms: 2
    }),
    caughtBy: /^nothing lost:/
  },
  {
    lacks: "resuming from the standby's copy",
    edits: [edit("layers/server/rooms/Shards.ts", `cause === "start" ? []`, "true ? []")],
    scenario: script(2, [kill(A, readyMs)]),
    caughtBy: /^nothing lost:/
  },
  {
    lacks: "a gateway resubscribing to a room that has moved",
    edits: [edit(
      "layers/server/gateway/AttachedRooms.ts",
      "this.lockOf(attached)?.epoch !== reign?.epoch || reign?.host === relinked || isSilent",
      "false"
    )],
    scenario: script(2, [kill(A, readyMs)]),
    caughtBy: /^settles: .*no input is acknowledged/
  },
  {
    lacks: "a route from a gateway around a cut",
    edits: [offersNoRoutes],
    scenario: divided(3, { directions: [[A, 3]] }, { gateways: 2 }),
    caughtBy: /^plays through a cut:/
  },
  {
    lacks: "a route between two runners around a cut",
    edits: [offersNoRoutes],
    // Only the gateway connects A to the other runners.
    scenario: divided(3, { directions: between(A, [B, C]) }),
    caughtBy: /^registry settles:/
  },
  {
    lacks: "the pause before a member that has answered is challenged again",
    edits: [edit(membership, "nowMs - last.atMs < last.pauseMs", "false")],
    scenario: divided(3, { directions: between(A, [B, C, 3]), outside: [A] }),
    caughtBy: /^registry settles:/
  },
  {
    lacks: "resigning when the gateways are on the other side of a cut",
    edits: [edit(membership, "this.resignedAtMs ??= nowMs", "void 0")],
    // A and B are the majority, so they remove C, although only C reaches the gateway.
    scenario: divided(3, { directions: [...between(A, [C, 3]), ...between(B, [C, 3])], outside: [A, B] }),
    caughtBy: /^plays through a cut:/
  },
  {
    lacks: "challenging a member that alone has lost the storage",
    edits: [edit(membership, "suspects.push(me.number)", "void 0")],
    scenario: divided(3, { directions: [], fromDatabase: [A], outside: [A] }),
    caughtBy: /^registry settles:/
  },
  inStory(
    "telling a living twin from a crashed predecessor",
    "a living twin is refused",
    edit(membership, "member === undefined ? unheard : [...unheard, member]", "unheard")
  ),
  inStory(
    "time for a twin to reconnect to the database",
    "a twin is first to reach the database after an outage",
    edit(membership, "nowMs - this.readFailedAtMs >= reconnectWithinMs", "true")
  ),
  inStory(
    "the outage allowance of a twin that has answered",
    "a runner loses the database after answering its twin",
    edit(membership, "this.answers === 0 && ", "")
  ),
  ...ofVersions
]
