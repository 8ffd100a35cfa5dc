/**
 * Stores a node's group in a directory: the group's id in a JSON file, and its log in SQLite. A node that is killed
 * restarts with its votes and its log intact.
 */
import { Context, Effect, ExecutionStrategy, Exit, Layer, Schema, Scope } from "effect"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import type { Stored } from "../../core/raft/Entry.ts"
import { GroupId } from "../../protocol/Ids.ts"
import { type KeptGroup, RaftGroupStorage } from "../../services/RaftGroupStorage.ts"
import { RaftStorage, RaftStorageError, type RaftStorageService } from "../../services/RaftStorage.ts"
import * as WholeFile from "../identity/WholeFile.ts"
import * as RaftStorageSqlite from "../raft/RaftStorageSqlite.ts"

export const fileName = "group.json"
/** Larger files are not valid group files. */
const fileBytesMax = 4 * 1024

const Kept = Schema.parseJson(
  Schema.Struct({ hostless: Schema.Literal(1), group: GroupId, welcomedAt: Schema.Int.pipe(Schema.greaterThan(-2)) })
)

/** `directory` is created if necessary. It must belong to this node alone, and the caller must hold its lock. */
export type Options = RaftStorageSqlite.Options

const { attempt } = RaftStorageSqlite

/** The directory of a group's log. */
const logOf = (directory: string, { group }: KeptGroup): string => join(directory, `log-${group}`)

const readKept = Effect.fnUntraced(function*(directory: string) {
  const path = join(directory, fileName)
  const text = yield* attempt(`${path} cannot be read`, () => WholeFile.read(directory, fileName, fileBytesMax))
  if (text === null) return null
  return yield* Effect.mapError(Schema.decode(Kept)(text), () =>
    new RaftStorageError({
      reason: "corrupt",
      detail: `${path} is corrupt and has been left unchanged. Restore it from a backup, or move the `
        + "whole directory away so that the node rejoins as a new member."
    }))
})

const make = Effect.fnUntraced(function*({ directory, thread }: Options) {
  yield* attempt(`${directory} cannot be created`, async () => {
    await Fs.mkdir(directory, { recursive: true, mode: 0o700 })
    await WholeFile.sweep(directory, fileName)
  })
  const whole = yield* Effect.scope
  let open: Scope.CloseableScope | null = null

  const close = Effect.suspend(() => {
    const before = open
    open = null
    return before === null ? Effect.void : Scope.close(before, Exit.void)
  })

  const storageOf = Effect.fnUntraced(function*(kept: KeptGroup) {
    open = yield* Scope.fork(whole, ExecutionStrategy.sequential)
    const log = RaftStorageSqlite.layer({ directory: logOf(directory, kept), thread })
    return Context.get(yield* Layer.buildWithScope(log, open), RaftStorage)
  })

  const forgetOthers = (kept: KeptGroup) =>
    attempt(`${directory} cannot be cleaned up`, async () => {
      const own = `log-${kept.group}`
      for (const name of await Fs.readdir(directory)) {
        if (name.startsWith("log-") && name !== own) await Fs.rm(join(directory, name), { recursive: true })
      }
    })

  const file = yield* readKept(directory)
  const kept = file && { group: file.group, welcomedAt: file.welcomedAt }
  const storage = kept === null ? null : yield* storageOf(kept)
  // Load now, so that corruption is reported at start-up.
  const stored = storage === null ? null : yield* storage.load
  const before = kept !== null && storage !== null && stored !== null
    ? { kept, storage: { ...storage, load: Effect.succeed(stored) } satisfies RaftStorageService }
    : null

  return RaftGroupStorage.of({
    last: Effect.succeed(before),
    begin: Effect.fnUntraced(function*({ group, welcomedAt }: KeptGroup, first: Stored) {
      const next = { group, welcomedAt }
      yield* close
      // Discard any log left from an earlier membership of the same group.
      const log = logOf(directory, next)
      yield* attempt(`${log} cannot be removed`, () => Fs.rm(log, { recursive: true, force: true }))
      const storage = yield* storageOf(next)
      yield* storage.load
      yield* storage.write([{ ...first, keepTo: 0 }])
      yield* attempt(
        `${join(directory, fileName)} cannot be written`,
        () => WholeFile.replace(directory, fileName, `${JSON.stringify({ hostless: 1, ...next })}\n`)
      )
      yield* forgetOthers(next)
      return { ...storage, load: Effect.succeed(first) }
    })
  })
})

/**
 * Provides `RaftGroupStorage` on disk. Fails with `RaftStorageError` if the stored data is unreadable or corrupt, and
 * leaves that data unchanged.
 */
export const layer = (options: Options): Layer.Layer<RaftGroupStorage, RaftStorageError> =>
  Layer.scoped(RaftGroupStorage, make(options))
