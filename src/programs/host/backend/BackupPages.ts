/** Reads the stores of running servers from one snapshot, for `backup` and `rehearse`. */
import { Data, Effect, Option, type Scope, Stream } from "effect"
import type { Answers, BackupPage } from "../../../protocol/BackupCalls.ts"
import type { Purpose } from "../../../protocol/StorageCalls.ts"
import type { StoreName } from "../../../protocol/Stores.ts"
import type { Connection } from "./Calling.ts"

/** The server no longer has the snapshot, so the pages that were read from it are of no use. */
export class SnapshotLost extends Data.TaggedError("SnapshotLost")<{ readonly detail: string }> {}

export interface Source extends Omit<Answers["backup-begin"], "snapshot"> {
  readonly pages: (store: StoreName) => Stream.Stream<BackupPage, SnapshotLost | string>
}

const closeWithinMs = 5_000

/** `pageAfter` gets the `next` of the previous page, or null. */
export const pagesOf = <E>(
  pageAfter: (after: string | null) => Effect.Effect<BackupPage, E>
): Stream.Stream<BackupPage, E> =>
  Stream.paginateEffect(
    null as string | null,
    (after) => Effect.map(pageAfter(after), (page) => [page, Option.fromNullable(page.next)])
  )

/** A server that does not get the request to close the snapshot closes it after a minute. */
export const open = Effect.fnUntraced(
  function*(ask: Connection, wanted: Exclude<Purpose, "move">): Effect.fn.Return<Source, string, Scope.Scope> {
    const { snapshot, ...source } = yield* ask("backup-begin", {})
    yield* Effect.addFinalizer(() =>
      Effect.ignore(Effect.timeout(Effect.interruptible(ask("backup-end", { snapshot })), closeWithinMs))
    )
    const purpose = wanted === "backup" && source.isStopped ? "move" : wanted
    const pages: Source["pages"] = (store) =>
      pagesOf((after) =>
        Effect.flatMap(
          ask("backup", { snapshot, store, after, purpose }),
          ({ page }) => typeof page === "string" ? new SnapshotLost({ detail: page }) : Effect.succeed(page)
        )
      )
    return { ...source, pages }
  }
)
