/** The snapshots that a runner keeps open for backups, between the calls that read their pages. */
import { Deferred, Effect, Exit, Scope } from "effect"
import type { BackupPage } from "../../../protocol/BackupCalls.ts"
import type { PageRequest } from "../../../protocol/StorageCalls.ts"
import type { ClusterStorageError, StorageSnapshot } from "../../../services/cluster/ClusterStorage.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { nonce } from "../../network/links/LinkPlace.ts"

/** A snapshot closes if nobody has read it for this long, as when its command was killed. */
const idleMsMax = 60_000
/** The longest time for which snapshots may be open without a break. */
const openMsMax = 3_600_000
const openMax = 8

type PageBytes = Deferred.Deferred<Uint8Array, ClusterStorageError>
export type ReadPage = (
  snapshot: StorageSnapshot,
  request: PageRequest
) => Effect.Effect<BackupPage, ClusterStorageError>

interface Open {
  readonly snapshot: StorageSnapshot
  readonly scope: Scope.CloseableScope
  readonly closed: Effect.Latch
  readAtMs: number
  /** The last page that was asked for. A call that times out finds it again, and so does the call for its next piece. */
  page: { readonly key: string; readonly bytes: PageBytes } | null
}

const notOpen =
  "The server has restarted, or has closed the snapshot after a minute without a request or an hour in all."

const utf8 = new TextEncoder()

export const make = Effect.fnUntraced(function*(
  take: Effect.Effect<StorageSnapshot, ClusterStorageError, Scope.Scope>,
  readPage: ReadPage,
  nowMs: () => number
) {
  const run = yield* runner("snapshots")
  const all = new Map<string, Open>()
  let endsAtMs = 0

  const close = (id: string): Effect.Effect<void> =>
    Effect.suspend(() => {
      const open = all.get(id)
      all.delete(id)
      open?.closed.unsafeOpen()
      return open === undefined ? Effect.void : Scope.close(open.scope, Exit.void)
    })
  yield* Effect.addFinalizer(() => Effect.forEach([...all.keys()], close))

  const expire = Effect.fnUntraced(function*(id: string, open: Open) {
    while (all.has(id)) {
      const leftMs = Math.min(open.readAtMs + idleMsMax, endsAtMs) - nowMs()
      yield* leftMs > 0 ? Effect.timeoutOption(open.closed.await, Math.ceil(leftMs)) : close(id)
    }
  })

  return {
    /** Returns the snapshot's id, or null if too many are open. */
    open: Effect.uninterruptibleMask(Effect.fnUntraced(function*(restore) {
      if (all.size >= openMax) return null
      const scope = yield* Scope.make()
      const snapshot = yield* Effect.onError(restore(Scope.extend(take, scope)), () => Scope.close(scope, Exit.void))
      const id = nonce()
      const open: Open = { snapshot, scope, closed: Effect.unsafeMakeLatch(), readAtMs: nowMs(), page: null }
      if (all.size === 0) endsAtMs = nowMs() + openMsMax
      all.set(id, open)
      run(Effect.interruptible(expire(id, open)))
      return id
    })) as Effect.Effect<string | null, ClusterStorageError>,

    /** The page's JSON, or why the snapshot is no longer open. A snapshot that has failed once is closed. */
    page: (id: string, request: PageRequest): Effect.Effect<Uint8Array | string> =>
      Effect.suspend(() => {
        const open = all.get(id)
        if (open === undefined) return Effect.succeed(notOpen)
        open.readAtMs = nowMs()
        const key = JSON.stringify([request.store, request.after, request.purpose])
        if (open.page?.key !== key) {
          const bytes: PageBytes = Effect.runSync(Deferred.make<Uint8Array, ClusterStorageError>())
          const read = Effect.map(readPage(open.snapshot, request), (page) => utf8.encode(JSON.stringify(page)))
          open.page = { key, bytes }
          run(Effect.intoDeferred(read, bytes))
        }
        return Effect.catchAll(
          open.page.bytes,
          ({ detail }) =>
            Effect.annotateLogs(Effect.logWarning("backup interrupted"), { reason: detail }).pipe(
              Effect.zipRight(close(id)),
              Effect.as(detail)
            )
        )
      }),

    close,

    /** The longest time until no snapshot is open. */
    heldForMs: (): number => all.size === 0 ? 0 : Math.max(0, Math.ceil(endsAtMs - nowMs()))
  }
})
