/**
 * A runner's access to the cluster storage. Each response updates the known registry and renews the lease. The start and
 * the end of a problem with reads or writes are each logged once.
 */
import { Effect } from "effect"
import type { Membership } from "../../../core/cluster/Membership.ts"
import {
  type Access,
  accessOf,
  type Operation,
  StorageHealth,
  type StorageProblems
} from "../../../core/cluster/StorageHealth.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { isLargeRow, largeBytes } from "../../../protocol/JournalLimits.ts"
import type { Command, JournalRow, Registry } from "../../../protocol/Registry.ts"
import { ClusterStorage, ClusterStorageError, type StoredRooms } from "../../../services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { paced } from "../../../services/node/Activity.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import * as ClusterActivity from "../../hosting/ClusterActivity.ts"
import * as SharedTimeout from "../../network/queues/SharedTimeout.ts"
import { emptied, KnownRegistry } from "../placement/KnownRegistry.ts"
import { groupOf } from "../placement/Ring.ts"
import type { Measure } from "../status/ClusterMetrics.ts"

const answerWithinMs = 2_000
const probeEveryMs = 750
/** Pause between journal writes while they fail. Each retry has to encode a snapshot of every room. */
const retryEveryMs = 500

/** A request that takes longer than this wakes an idle cluster, whose storage may need a new leader. */
const slowAfterMs = 200

const slowRoomAfterMs = 1_000
const slowRoomEveryMs = 60_000

const late = new ClusterStorageError({
  reason: "away",
  detail: `the storage did not respond within ${answerWithinMs / 1_000} s`
})

/** Returns a function that logs and measures a change in `health`. */
const reporter = (health: StorageHealth, nowMs: () => number, measure: Measure) => {
  const sinceMs = new Map<Access, number>()
  const update = (): void => {
    measure("storage", Number(sinceMs.size === 0))
    measure("readable", Number(!sinceMs.has("read")))
    measure("writable", Number(!sinceMs.has("write")))
  }
  update()
  return (access: Access): Effect.Effect<void> => {
    const reason = health.problem(access)
    const beganMs = sinceMs.get(access)
    if ((reason === null) === (beganMs === undefined)) return Effect.void
    if (beganMs === undefined) sinceMs.set(access, nowMs())
    else sinceMs.delete(access)
    update()
    return beganMs === undefined
      ? Effect.annotateLogs(Effect.logWarning("storage problem"), { access, reason })
      : Effect.annotateLogs(Effect.logInfo("storage recovered"), { access, down_ms: Math.round(nowMs() - beganMs) })
  }
}

/** Returns a function that logs a room if its rows are large and their transfer, which began at `askedMs`, was slow. */
const slowRoomReporter = (nowMs: () => number) => {
  /** The rooms that have been logged since `sinceMs`. */
  const logged = new Set<RoomId>()
  let sinceMs = -Infinity
  return (access: Access, rows: ReadonlyArray<JournalRow>, askedMs: number): Effect.Effect<void> => {
    const tookMs = Math.round(nowMs() - askedMs)
    if (tookMs <= slowRoomAfterMs) return Effect.void
    const bytes = rows.reduce((sum, row) => sum + row.bytes.length, 0)
    if (bytes <= largeBytes) return Effect.void
    const { room } = rows[0]!
    if (nowMs() - sinceMs > slowRoomEveryMs) {
      logged.clear()
      sinceMs = nowMs()
    }
    if (logged.has(room)) return Effect.void
    logged.add(room)
    const advice = "Make the room's state smaller, or the link to the storage faster."
    return Effect.annotateLogs(Effect.logWarning("slow room"), { room, access, bytes, took_ms: tookMs, advice })
  }
}

export type Storing = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(membership: Membership, nowMs: () => number, measure: Measure) {
  const [storage, known, game] = yield* Effect.all([ClusterStorage, KnownRegistry, CurrentGame])
  const health = new StorageHealth()
  const report = reporter(health, nowMs, measure)
  const reportSlow = slowRoomReporter(nowMs)
  const activity = yield* ClusterActivity.service
  const inTime = yield* SharedTimeout.make("storage timeouts", answerWithinMs, late)
  const pending = new Set<{ readonly askedMs: number }>()
  activity.busyWhile(() => [...pending].some(({ askedMs }) => nowMs() - askedMs > slowAfterMs))

  /** Returns null if the request fails. A refusal stops the runner. */
  const ask = <A>(operation: Operation, request: Effect.Effect<A, ClusterStorageError>): Effect.Effect<A | null> =>
    Effect.suspend(() => {
      const askedMs = nowMs()
      const asked = { askedMs }
      pending.add(asked)
      health.asked(operation)
      // A lease depends on the registry, so only the journals may wait for a large room.
      const mayWait = operation === "journal" || operation === "append"
      return inTime(request, mayWait ? storage.isTransferring : undefined).pipe(
        Effect.ensuring(Effect.sync(() => {
          pending.delete(asked)
          health.settled(operation)
        })),
        Effect.matchEffect({
          onSuccess: (answer) => {
            health.succeeded(operation, askedMs, nowMs())
            return Effect.as(report(accessOf[operation]), answer)
          },
          onFailure: (error) => {
            if (error.reason === "refused") return Effect.die(error)
            activity.stir()
            health.failed(operation, askedMs, nowMs(), error.detail)
            membership.writeFailedAtMs = health.failingAtMs("probe") ?? membership.writeFailedAtMs
            return Effect.as(report(accessOf[operation]), null)
          }
        })
      )
    })

  /** Returns whether the storage responded. */
  const learn = (operation: Operation, request: Effect.Effect<Registry, ClusterStorageError>): Effect.Effect<boolean> =>
    Effect.suspend(() => {
      const askedMs = nowMs()
      const before = known.now.version
      return Effect.map(ask(operation, request), (registry) => {
        if (registry === null) return false
        if (registry.version < before) throw emptied()
        known.learn(registry)
        membership.read(registry, askedMs)
        return true
      })
    })

  // Without this, an idle runner would only notice that it cannot write when it has to take over.
  let probedAtMs = nowMs()
  const probe = Effect.suspend((): Effect.Effect<unknown> => {
    if (storage.probe !== null) return ask("probe", storage.probe)
    const hasWritten = health.answeredAtMs("write") > probedAtMs
    return hasWritten ? Effect.void : ask("append", storage.append(groupOf(game), []))
  }).pipe(Effect.map(() => probedAtMs = nowMs()))
  yield* supervised("storage probe", paced(probeEveryMs, probeEveryMs, probe))

  return {
    problems: (): StorageProblems => ({ read: health.problem("read"), write: health.problem("write") }),
    /** Why reads or writes fail, or null if both work. */
    trouble: (): string | null => health.problem("read") ?? health.problem("write"),
    /** Whether a journal write is worth trying now. */
    mayAppend: (): boolean => {
      const failedMs = health.failingAtMs("append")
      if (health.failingAtMs("registry") !== null) return false
      return failedMs === null || (health.failingAtMs("probe") === null && nowMs() - failedMs >= retryEveryMs)
    },
    /** When the storage last passed its own `probe`. */
    probedAtMs: (): number => health.workedAtMs("probe"),
    read: learn("registry", storage.registry),
    commit: (command: Command) => learn("commit", storage.commit(command)),
    append: (group: string, rows: ReadonlyArray<JournalRow>) => {
      const request = ask("append", storage.append(group, rows))
      return !rows.some(isLargeRow) ? request : Effect.suspend(() => {
        const askedMs = nowMs()
        return Effect.tap(request, () => reportSlow("write", rows.filter(isLargeRow), askedMs))
      })
    },
    journal: (group: string, room: RoomId) =>
      Effect.suspend(() => {
        const askedMs = nowMs()
        return Effect.tap(
          ask("journal", storage.journal(group, room)),
          (rows) => reportSlow("read", rows ?? [], askedMs)
        )
      }),
    /** A request to `StoredRooms`, which counts as a read or a write of the journal. */
    rooms: <A>(
      operation: "journal" | "append",
      request: (rooms: StoredRooms) => Effect.Effect<A, ClusterStorageError>
    ) => ask(operation, request(storage.rooms))
  }
})
