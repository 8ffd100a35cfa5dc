/**
 * Keeps a member of a majority from starting without one. It would host alone under a higher epoch, and on its return its
 * log would replace play that the majority has acknowledged.
 */
import { Effect, Layer } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import { RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"
import { attempt } from "../raft/RaftStorageSqlite.ts"

/** An empty file. The group's own files would not do: a directory from before 0.4.0 may have them without the option. */
const fileName = "majority"

/** Marks the directory of a group's storage. */
export const set = (given: string): Layer.Layer<never, RaftStorageError> => {
  const directory = expandHome(given)
  return Layer.effectDiscard(attempt(`${join(directory, fileName)} cannot be written`, async () => {
    if (existsSync(join(directory, fileName))) return
    await Fs.mkdir(directory, { recursive: true, mode: 0o700 })
    await WholeFile.replace(directory, fileName, "")
  }))
}

/** Fails if the directory is marked, and its node was not the only member. */
export const refuse = (given: string): Layer.Layer<never, RaftStorageError, NodeIdentity> =>
  Layer.effectDiscard(Effect.flatMap(NodeIdentity, ({ acceptedBefore, peerId }) => {
    const directory = expandHome(given)
    const path = join(directory, fileName)
    if (!existsSync(path)) return Effect.void
    if (acceptedBefore?.members.some((member) => member !== peerId) !== true) {
      return attempt(`${path} cannot be removed`, () => Fs.rm(path))
    }
    return new RaftStorageError({
      reason: "locked",
      detail:
        "This data directory belongs to a cluster that needs a majority. Start the node with --quorum or --election "
        + `raft. To run the whole cluster without a majority from now on, stop it and delete ${directory} on every node.`
    })
  }))
