/**
 * Stores a node's group in a directory: the group's id in a JSON file, and its log in SQLite. A node that is killed
 * restarts with its votes and its log intact.
 */
import { Context, Effect, ExecutionStrategy, Exit, Layer, Option, Scope, Struct } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import { gameShape } from "../../../core/data/Shape.ts"
import { rulesOf } from "../../../core/host/RulesId.ts"
import type { Stored } from "../../../core/raft/Entry.ts"
import { openedBy } from "../../../core/replication/committed/LogUse.ts"
import { type Keep, usualKeep } from "../../../core/storage/Keep.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { formatOfBody, formats, tooNew } from "../../../protocol/StoredFormat.ts"
import { type KeptGroup, RaftGroupStorage } from "../../../services/consensus/RaftGroupStorage.ts"
import { RaftStorage, RaftStorageError, type RaftStorageService } from "../../../services/consensus/RaftStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { fitsSchemas } from "../../../upgrade/RaftGroup.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"
import * as RaftStorageSqlite from "../raft/RaftStorageSqlite.ts"
import { payloadsOf } from "../raft/StoredPayloads.ts"
import * as AsideRetention from "./AsideRetention.ts"
import * as GroupFile from "./GroupFile.ts"
import * as LogsAside from "./LogsAside.ts"

const recordedRulesOf = (game: AnyGame): GroupFile.Rules => ({
  name: game.name,
  version: game.version,
  shape: gameShape(game)
})

/**
 * Checks the stored log of a committed game before any of it is applied.
 *
 * Refuses a log from a newer release. Older releases did not record the game: such a log is attributed to `game` if
 * it fits that game's schemas, and refused otherwise.
 */
const checkStoredMatch = Effect.fnUntraced(function*(
  directory: string,
  file: GroupFile.GroupFile,
  stored: Stored,
  game: AnyGame
): Effect.fn.Return<void, RaftStorageError> {
  const payloads = payloadsOf(stored)
  const log = `The match in ${join(directory, GroupFile.logName(file.group))}`
  for (const body of [payloads.snapshot ?? [], payloads.commands].flat()) {
    const detail = tooNew(log, formatOfBody(body), formats.committed)
    if (detail !== null) return yield* new RaftStorageError({ reason: "version", detail })
  }
  if (file.game !== undefined) return

  const running = `${game.name} version ${game.version}`
  if (!fitsSchemas(game, payloads)) {
    return yield* new RaftStorageError({
      reason: "version",
      detail: `${log} does not fit the schemas of ${running} and was left untouched. `
        + `Start the game that saved it, or move ${directory} away to begin a new match.`
    })
  }
  yield* GroupFile.write(directory, { ...file, game: recordedRulesOf(game) })
  // Version 1 has no predecessor that could have saved the match.
  if (game.version === 1) return
  yield* Effect.logWarning(
    `${log} has no recorded game version and is assumed to be from ${running}. If another version saved it, `
      + `stop this node now, remove "game" from ${join(directory, GroupFile.fileName)} and start that version.`
  )
})

export const fileName = GroupFile.fileName

/** `directory` is created if necessary. It must belong to this node alone, and the caller must hold its lock. */
export type Options = RaftStorageSqlite.Options & {
  /**
   * How much to keep of the logs that were set aside for other games or versions. The oldest are removed first.
   * @default 256 MB
   */
  readonly keep?: Keep | undefined
}

const { attempt } = RaftStorageSqlite

/** The directory of a group's log. */
const logOf = (directory: string, { group }: KeptGroup): string => join(directory, GroupFile.logName(group))

/** Only the log of a committed game depends on the rules. Other logs just elect a host. */
const committedGame: Effect.Effect<AnyGame | undefined> = Effect.map(
  Effect.serviceOption(CurrentGame),
  (game) => Option.getOrUndefined(Option.filter(game, ({ ordering }) => ordering === "committed"))
)

/** An undo discards the later version's play, so a copy is kept before one can happen. */
const keepBeforeUndo = (directory: string, version: number): Effect.Effect<void, RaftStorageError> =>
  Effect.flatMap(
    LogsAside.keepUndone(directory),
    ({ place }) =>
      Effect.annotateLogs(Effect.logInfo("keeping a copy of the Raft log, which a later version has used"), {
        version,
        kept: place
      })
  )

const readAside = Effect.fnUntraced(function*(
  { path: place, version }: AsideRetention.AsideLog,
  game: AnyGame,
  thread: Options["thread"]
) {
  const file = (yield* GroupFile.read(place))!
  const kept = GroupFile.keptOf(file)
  const log = yield* Layer.build(RaftStorageSqlite.layer({ directory: logOf(place, kept), thread }))
  const stored = yield* Context.get(log, RaftStorage).load
  if (stored === null) return []
  yield* checkStoredMatch(place, file, stored, game)
  return [{ version, place, kept, stored }]
}, Effect.scoped)

const make = Effect.fnUntraced(function*({ directory, keep = usualKeep, thread }: Options) {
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
      const own = GroupFile.logName(kept.group)
      for (const entry of await Fs.readdir(directory, { withFileTypes: true })) {
        // Groups have ids of 16 hexadecimal digits. Anything else, such as a backup, is the user's.
        const isLog = entry.isDirectory() && /^log-[\da-f]{16}$/.test(entry.name)
        if (isLog && entry.name !== own) await Fs.rm(join(directory, entry.name), { recursive: true })
      }
    })

  const load = Effect.fnUntraced(function*(game: AnyGame | undefined) {
    yield* close
    const rules = game && recordedRulesOf(game)
    const file = yield* game === undefined ? GroupFile.read(directory) : LogsAside.select(directory, game)
    const before = file === null ? undefined : GroupFile.useOf(file)
    const use = game && openedBy(rulesOf(game), before)
    if (rules !== undefined) yield* Scope.extend(AsideRetention.retain(directory, keep, game), whole)
    if (file === null) return { rules, use, last: null }
    const kept = GroupFile.keptOf(file)
    if (before && use && before.version > use.version && existsSync(logOf(directory, kept))) {
      yield* keepBeforeUndo(directory, before.version)
    }
    const opened = yield* storageOf(kept)
    const stored = yield* opened.load
    if (stored === null) return { rules, use, last: null }
    if (game !== undefined) yield* checkStoredMatch(directory, file, stored, game)
    if (use && (use.version !== before?.version || use.oldest !== before.oldest)) {
      yield* GroupFile.write(directory, { game: rules, ...file, use })
    }
    const storage: RaftStorageService = { ...opened, load: Effect.succeed(stored) }
    return { rules, use, last: { kept, storage } }
  })

  // Load now, so that corruption is reported at start-up.
  let loaded = yield* Effect.flatMap(committedGame, load)

  return RaftGroupStorage.of({
    setAside: Effect.zipRight(close, LogsAside.keepUndone(directory)),
    earlier: Effect.gen(function*() {
      const game = yield* committedGame
      if (game === undefined) return []
      const logs = (yield* AsideRetention.list(directory)).filter((log) => AsideRetention.isMigratable(game, log))
      return (yield* Effect.forEach(logs, (log) => readAside(log, game, thread))).flat()
    }),
    last: Effect.gen(function*() {
      // A program may provide the game to the engine but not to this layer.
      const game = yield* committedGame
      if (game !== undefined && loaded.rules === undefined) loaded = yield* load(game)
      return loaded.last
    }),
    begin: Effect.fnUntraced(function*(next: KeptGroup, first: Stored) {
      yield* close
      // Discard any log left from an earlier membership of the same group.
      yield* LogsAside.discard(logOf(directory, next))
      const storage = yield* storageOf(next)
      yield* storage.load
      yield* storage.write([{ ...first, keepTo: 0 }])
      const { rules, use } = loaded
      const game = rules && { ...rules, ...(next.rules && Struct.pick(next.rules, "version", "shape")) }
      yield* GroupFile.write(directory, { ...next, game, use })
      yield* forgetOthers(next)
      return { ...storage, load: Effect.succeed(first) }
    })
  })
})

/**
 * Provides `RaftGroupStorage` on disk. Fails with `RaftStorageError` if the stored data is unreadable or corrupt, and
 * leaves that data unchanged.
 *
 * The name and version of a committed game are stored with the log. Versions that `migrations` connect share it. A log of
 * any other game or version is moved to `aside/`, until that version is started again or `keep` removes it.
 */
export const layer = (options: Options): Layer.Layer<RaftGroupStorage, RaftStorageError> =>
  Layer.scoped(RaftGroupStorage, make({ ...options, directory: expandHome(options.directory) }))
