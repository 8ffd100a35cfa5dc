/** What keeps the promises of a cluster of runners, each taken out once, and a seed that misses it. */
import type { Edit } from "../../mutation/build.ts"

const [membership, owned, registry] = ["Membership", "OwnedShard", "Registry"].map((name) => `core/standby/${name}.ts`)
const shards = "layers/runner/Shards.ts"

const without = (lacks: string, seed: number, file: string, from: string, to: string) => ({
  lacks,
  seed,
  edits: [{ file, from, to } satisfies Edit]
})

export const mutants = [
  without("screens that wait for the standby", 1, owned, "held >= first.step", "held >= -1"),
  without("a standby that holds its copy before it is named", 26, owned, "if (candidate.held < 0) return null", ""),
  without("a lease", 16, membership, "if (nowMs - this.readAtMs < leaseMs) return true", "return true"),
  without("the wait for a lease's end", 77, membership, "const drift = 1.1", "const drift = 0"),
  without("echoes while the database is away", 42, membership, "nowMs - this.echoedAtMs(other) < leaseMs", "true"),
  without(
    "removals only where there are standbys",
    83,
    registry,
    "lock?.owner !== number || lock.standby !== 0",
    "true"
  ),
  without("screens that wait for the journal", 17, shards, "!this.ground.waitsForJournal", "true"),
  without("a standby that goes on from its copy", 1, shards, `cause === "start" ? []`, "true ? []"),
  without(
    "gateways that watch again",
    1,
    "layers/gateway/AttachedRooms.ts",
    "this.lockOf(attached)?.epoch !== reign?.epoch || reign?.host === relinked || nowMs - heardAtMs > againMs",
    "false"
  )
]
