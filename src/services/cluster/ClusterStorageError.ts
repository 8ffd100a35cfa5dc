/** The error of every store of a storage. */
import { Schema } from "effect"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * A storage operation failed.
 * - `away`: the storage is not responding, or cannot do this at present. The operation may still take effect.
 * - `refused`: the storage will keep refusing until the problem in `detail` is fixed.
 */
export class ClusterStorageError
  extends DetailedError<ClusterStorageError>()("ClusterStorageError", { reason: Schema.Literal("away", "refused") })
{}
