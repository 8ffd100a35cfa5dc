/**
 * The scripts and assets of recent builds of the page. During a deploy, a page from one build asks servers of another for
 * its files (docs/operations.md#rolling-deploys).
 */
import { Context, Effect, Schema } from "effect"
import { DetailedError } from "../node/DetailedError.ts"

/** How long a file is kept after it was last stored or renewed. */
export const keptDays = 7

export class PageArchiveError extends DetailedError<PageArchiveError>()("PageArchiveError", {
  /** Whether another attempt may succeed at once. */
  isTransient: Schema.Boolean
}) {}

export const attempt = <A>(action: () => Promise<A>): Effect.Effect<A, PageArchiveError> =>
  Effect.tryPromise({
    try: action,
    catch: (error) => new PageArchiveError({ detail: (error as Error).message, isTransient: false })
  })

/** Both are SHA-256 hashes in hex, so no text from a request reaches a database or a disk. */
export interface ArchivedFile {
  /** The hash of the file's path. */
  readonly name: string
  /** The hash of its contents. */
  readonly digest: string
}

export interface PageArchiveService {
  /** Renews those files that are stored with the same digest, and returns their names. Deletes expired files. */
  readonly renew: (files: ReadonlyArray<ArchivedFile>) => Effect.Effect<ReadonlyArray<string>, PageArchiveError>
  /** Replaces any file of the same name. */
  readonly store: (file: ArchivedFile, bytes: Uint8Array) => Effect.Effect<void, PageArchiveError>
  /** The stored files among these names. */
  readonly find: (names: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<ArchivedFile>, PageArchiveError>
  /** Null if the file is no longer stored. */
  readonly read: (file: ArchivedFile) => Effect.Effect<Uint8Array | null, PageArchiveError>
}

export class PageArchive extends Context.Reference<PageArchive>()("hostless/PageArchive", {
  defaultValue: (): PageArchiveService | null => null
}) {}
