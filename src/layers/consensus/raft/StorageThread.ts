/** Messages between the storage and its thread. Each request gets one response, in order. */
import { deserialize, serialize } from "node:v8"
import type { Stored } from "../../../core/raft/Entry.ts"
import type { RaftStorageError, StoredWrite } from "../../../services/consensus/RaftStorage.ts"

export type Request =
  | { readonly _tag: "load" }
  /** A list of writes, encoded by `packed`. */
  | { readonly _tag: "write"; readonly writes: Uint8Array }
  | { readonly _tag: "close" }

export type Answer =
  | { readonly _tag: "loaded"; readonly stored: Stored | null }
  | { readonly _tag: "written" }
  /** See `Unwritten`. */
  | { readonly _tag: "unwritten"; readonly problem: string; readonly detail: string }
  | { readonly _tag: "closed" }
  | { readonly _tag: "refused"; readonly reason: RaftStorageError["reason"]; readonly detail: string }
  /** A bug in the caller or in the storage. */
  | { readonly _tag: "broken"; readonly detail: string }

/**
 * Packs the writes into their own transferable buffer. Cloning an entry would copy the whole buffer that it is a view
 * of.
 */
export const packed = (writes: ReadonlyArray<StoredWrite>): Uint8Array<ArrayBuffer> => {
  const tip = writes.findLast((write) => write.tip !== undefined)?.tip
  const plain: Array<StoredWrite> = writes.map(({ entries, hardState, keepTo, scrubs, snapshot }, at) => (
    // The batch is one commit, so only its last tip matters.
    {
      entries,
      hardState,
      keepTo,
      snapshot,
      ...(scrubs && { scrubs }),
      ...(tip !== undefined && at === writes.length - 1 && { tip })
    }
  ))
  return new Uint8Array(serialize(plain))
}

export const unpacked = (bytes: Uint8Array): ReadonlyArray<StoredWrite> => deserialize(bytes)
