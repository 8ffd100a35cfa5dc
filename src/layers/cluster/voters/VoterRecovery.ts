/**
 * Continues a cluster from one voter's log, after a majority of the disks is lost or from a backup. The result has a new
 * cluster id, so a voter that was believed lost is refused if it returns.
 */
import { Effect } from "effect"
import { shortId } from "../../../core/cluster/voters/Names.ts"
import { entryOf } from "../../../core/cluster/voters/Roster.ts"
import { alone } from "../../../core/raft/Recovery.ts"
import type { Origin } from "../../../protocol/Voters.ts"
import { RaftStorageError, type RaftStorageService } from "../../../services/consensus/RaftStorage.ts"
import * as Command from "../../raft/Command.ts"
import * as VoterDisk from "./VoterDisk.ts"
import { noteOf } from "./VoterLog.ts"

const refuse = (detail: string) => new RaftStorageError({ reason: "missing", detail })

/**
 * `wanted` is the id of the cluster to recover, and `next` the new origin, whose only founder is this runner. A log that
 * has already been recovered from `wanted` is left alone, so a forgotten option does no harm.
 */
export const recover = Effect.fnUntraced(
  function*(disk: RaftStorageService, log: VoterDisk.Opened | null, wanted: string, next: Origin) {
    const isWanted = (id: string | undefined) => id !== undefined && [id, shortId(id)].includes(wanted)
    if (log === null || VoterDisk.lastIndexOf(log.stored) === 0) {
      return yield* refuse(
        "This runner has no log to recover. Give it the --data-dir of a voter, or start it without --recover."
      )
    }
    const { id, origin, stored } = log
    if (isWanted(origin.recovers)) return log
    if (!isWanted(origin.id)) {
      return yield* refuse(
        `This runner's data belongs to cluster ${shortId(origin.id)}, but --recover names ${wanted}.`
      )
    }
    const self = { ...next.founders[0]!, id }
    const entries = stored.entries.filter(({ index }) => index > stored.snapshot.index)
    const recovered = yield* VoterDisk.write(
      disk,
      { id, origin: { ...next, founders: [self], recovers: origin.id } },
      alone({ ...stored, entries }, id, Command.note(noteOf([entryOf(self)]))),
      VoterDisk.lastIndexOf(stored)
    )
    yield* Effect.annotateLogs(Effect.logWarning("cluster recovered with this runner as its only voter"), {
      from: shortId(origin.id),
      founding: shortId(next.id)
    })
    return recovered
  }
)
