/** Constants of the cluster journal. They are apart from its schemas, so that the SQLite thread need not load Effect. */
import type { Epoch } from "./Ids.ts"

/**
 * The epoch of the empty row that marks a room as moved to another group. It is `countMax`, which no lock has, so the row
 * sorts last, and no late snapshot replaces it.
 */
export const movedEpoch = 2 ** 48 as Epoch

/** The most rooms in the answer to a `DueQuery` or a `NamesQuery`. */
export const duePerPage = 256

/** How long a storage keeps a room that it may delete. */
export const keptDays = 30
/** The most rooms that one step of a cleanup deletes. */
export const roomsPerCleanup = 200

export const largeBytes = 128 * 1024

/** Such a row is written by itself, so that other rooms do not wait for it. */
export const isLargeRow = ({ bytes }: { readonly bytes: Uint8Array }): boolean => bytes.length > largeBytes

/** A page of a snapshot has at most this many names, and ends early once their rows have this size. */
export const snapshotPage = { names: 125, bytes: 256 * 1024 } as const
