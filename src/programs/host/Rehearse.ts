/** `hostless rehearse`: tries new rules on the stored rooms. It only reads, so their servers can keep running. */
import { Command, Options } from "@effect/cli"
import { Chunk, Clock, Effect, Logger, LogLevel, Option, Stream } from "effect"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { markOf, outranksIn } from "../../core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../games/Game.ts"
import * as RuleTimeouts from "../../layers/hosting/process/RuleTimeouts.ts"
import * as RoomFile from "../../layers/http/rooms/RoomFile.ts"
import { expandHome } from "../../layers/network/identity/UserPath.ts"
import type { Disk, FileInfo } from "../../layers/peer/journal/Disk.ts"
import * as JournalFiles from "../../layers/peer/journal/JournalFiles.ts"
import * as Owner from "../../layers/peer/journal/Owner.ts"
import * as Recovery from "../../layers/peer/journal/Recovery.ts"
import { scan } from "../../layers/peer/sleeping/Scanning.ts"
import * as SleeperFile from "../../layers/peer/sleeping/SleeperFile.ts"
import { type ByStore, type StoreName, storeNames } from "../../protocol/Stores.ts"
import { DetailedError } from "../../services/node/DetailedError.ts"
import { JournalError } from "../../services/storage/Journal.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as Figures from "../cli/Figures.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as ClusterOptions from "../cluster/ClusterOptions.ts"
import type { StoredState } from "../cluster/StoredStates.ts"
import { gameOf } from "../look/replay/Files.ts"
import * as BackendToken from "../node/BackendToken.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as BackupPages from "./backend/BackupPages.ts"
import * as Calling from "./backend/Calling.ts"
import * as TableRehearsal from "./backend/TableRehearsal.ts"
import { describe, failed, type Judge, judgeOf, type Result } from "./RehearsalReport.ts"

/** A running node may replace a file between the listing and the read. */
const attempts = 4

const readOnly = ({ list, place, read }: Disk): Disk => {
  const skip = () => Effect.void
  return { place, list, read, append: skip, sync: skip, close: skip, remove: skip }
}

const recover = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, hasQuorum: boolean) {
  const owner = (yield* Owner.read(disk)) ?? { cluster: "", peerId: null }
  const once = Recovery.recover(disk, game, owner, false, hasQuorum)
  let found = yield* once
  for (let left = attempts; left > 1 && !found.isWhole; left--) found = yield* once
  const { header } = found.unused[0] ?? {}
  if (header == null) return found
  return yield* new JournalError({
    reason: "format",
    detail: `The rooms in ${disk.place} were saved by version ${header.version} of ${header.game}. No migration `
      + `connects that with version ${game.version}, which would set them aside.`
  })
})

/**
 * Finds the rooms in a journal and in the files of sleeping rooms as a start would, even while their node is writing.
 */
export const rehearseTickingRooms = Effect.fnUntraced(function*(
  disks: Readonly<Record<"journal" | "sleeping", Disk>>,
  game: AnyGame,
  hasQuorum: boolean,
  judge: Judge
): Effect.fn.Return<ReadonlyArray<Result>, JournalError> {
  // The journal comes first, because a room leaves it only once its file is complete.
  const { blocked, damaged, log } = yield* recover(readOnly(disks.journal), game, hasQuorum)
  const { ends, rooms } = log.held
  const outranks = outranksIn(game.tickRate, hasQuorum)
  const journaled = new Set([...rooms, ...ends].map(({ room }) => SleeperFile.keyOf(room)))
  const results = new Map(rooms.map((state) => [SleeperFile.keyOf(state.room), judge(state)]))

  const add = (key: string, { sleeper, state }: SleeperFile.SleeperFile): void => {
    const awake = log.newestOf(sleeper.room)
    if (awake !== undefined && outranks(markOf(game.version, awake), sleeper)) return
    if (state === null || ends.some(({ room, seed }) => room === state.room && seed === state.seed)) results.delete(key)
    else results.set(key, judge(state))
  }

  const disk = readOnly(disks.sleeping)
  const done = new Set<string>()
  const unreadable = new Set<string>()
  for (let left = attempts; left > 0; left--) {
    const all = yield* disk.list
    const keyOf = ({ name }: FileInfo): string => SleeperFile.parseName(name)?.key ?? ""
    const changed = new Set(all.filter(({ name }) => !done.has(name)).map(keyOf))
    const list = Effect.succeed(all.filter((file) => changed.has(keyOf(file))))
    unreadable.clear()
    for (const [key, { name }] of (yield* scan({ ...disk, list }, game, outranks, journaled)).files) {
      const file = SleeperFile.open(game, yield* disk.read(name))
      if (typeof file === "string") unreadable.add(name)
      else add(key, file)
    }
    for (const { name } of all) if (!unreadable.has(name)) done.add(name)
  }
  return [
    ...results.values(),
    ...Array.from(blocked.reasons, ([room, reason]) => failed(room, reason)),
    ...[...damaged, ...unreadable].map((name) => failed(name, "the file is damaged"))
  ]
}, Logger.withMinimumLogLevel(LogLevel.None))

class RehearsalError extends DetailedError<RehearsalError>()("RehearsalError", {}) {}

const options = {
  game: Options.text("game").pipe(
    Options.withPseudoName("FILE"),
    Options.withDescription("the rules that you are about to deploy, such as ./game.js")
  ),
  dataDir: OptionChecks.optional(
    Options.text("data-dir"),
    "DIR",
    "the server's data directory (default: that of a server without --data-dir)"
  ),
  storage: ClusterOptions.storage("without --data-dir, the servers' database, as postgres://… (or GAME_STORAGE)"),
  url: OptionChecks.optional(
    Options.text("url"),
    "URL",
    "reads the rooms through this running server instead, as a backup does; needs the backend token"
  ),
  token: BackendToken.ofCaller,
  cluster: NodeOptions.cluster,
  json: Options.boolean("json").pipe(Options.withDescription("prints the result of every room as JSON"))
}

const runners = Effect.promise(() => import("../cluster/StoredStates.ts"))

const judgeAll = (rooms: ReadonlyArray<StoredState> | null, judge: Judge): ReadonlyArray<Result> =>
  (rooms ?? []).map((one) => "state" in one ? judge(one.state) : failed(one.room, one.problem))

const ofTicking = Effect.fnUntraced(function*(directory: string, game: AnyGame, judge: Judge) {
  const journal = yield* JournalFiles.diskAt(join(JournalFiles.within(directory), game.name))
  const sleeping = yield* JournalFiles.diskAt(join(directory, "sleeping", game.name))
  return yield* rehearseTickingRooms({ journal, sleeping }, game, existsSync(join(directory, "election")), judge)
}, Effect.scoped)

const ofCommitted = Effect.fnUntraced(function*(directory: string, game: AnyGame, judge: Judge) {
  const { read } = yield* Effect.promise(() => import("../../layers/peer/committed/StoredRooms.ts"))
  const { rooms = [], unreadable = [] } = (yield* read(join(directory, "raft"), game)) ?? {}
  return [
    ...rooms.filter(({ ended }) => !ended).map(judge),
    ...unreadable.map((room) => failed(room, "its state cannot be decoded"))
  ]
})

const inDirectory = Effect.fnUntraced(function*(directory: string, game: AnyGame, cluster: string, judge: Judge) {
  if (!existsSync(directory)) {
    return yield* new RehearsalError({
      detail: `${directory} does not exist. Give the server's --data-dir or --storage.`
    })
  }
  const own = game.ordering === "committed"
    ? yield* ofCommitted(directory, game, judge)
    : yield* ofTicking(directory, game, judge)
  return [...own, ...judgeAll(yield* (yield* runners).inDirectory(directory, game, cluster), judge)]
})

/** Where the stored data is read. The players and the replays come as the lines of a backup. */
interface Source extends TableRehearsal.Tables {
  readonly place: string
  readonly rooms: Effect.Effect<ReadonlyArray<Result>, { readonly _tag: string; readonly detail: string }>
}

const asRehearsalError = Effect.mapError((detail: string) => new RehearsalError({ detail }))

const throughServer = Effect.fnUntraced(
  function*(server: Parameters<typeof Calling.connect>[0], game: AnyGame, judge: Judge) {
    const source = yield* BackupPages.open(yield* Calling.connect(server), "rehearsal")
    if (source.game !== game.name) return yield* Effect.fail(`The server runs ${source.game}, not ${game.name}.`)
    const pagesOf = (store: StoreName): TableRehearsal.Pages =>
      Stream.mapError(source.pages(store), (error) => typeof error === "string" ? error : error.detail)
    const judgeLine = (line: string): Effect.Effect<Result, string> => {
      const saved = RoomFile.savedIn(game, line)
      return typeof saved === "string"
        ? Effect.fail(`The server has sent a room that cannot be read. ${saved}`)
        : Effect.succeed(judge(saved.state))
    }
    const rooms = pagesOf("rooms").pipe(
      Stream.mapConcatEffect(({ lines, unreadable }) =>
        Effect.map(
          Effect.forEach(lines, judgeLine),
          (results) => [...results, ...unreadable.map(({ detail, id }) => failed(id, detail))]
        )
      ),
      Stream.runCollect,
      Effect.map(Chunk.toReadonlyArray),
      asRehearsalError
    )
    return { place: "The server", rooms, players: pagesOf("players"), replays: pagesOf("replays") } satisfies Source
  },
  asRehearsalError
)

/** What one store adds to the report. */
interface Finding {
  readonly result: unknown
  readonly text: string
  readonly tried: number
  readonly failures: number
}

/** Null if the game has no rules for the store. */
const rehearsals: ByStore<
  (game: AnyGame, source: Source) => Effect.Effect<Finding, Effect.Effect.Error<Source["rooms"]>> | null
> = {
  players: (game, { players }) =>
    game.remembers === undefined ? null : Effect.map(
      asRehearsalError(TableRehearsal.rehearsePlayers(game, players)),
      (result) => ({ ...result, result, tried: result.count, text: TableRehearsal.describePlayers(result) })
    ),
  replays: (game, { replays }) =>
    game.replays === undefined ? null : Effect.map(
      asRehearsalError(TableRehearsal.rehearseReplays(game, replays)),
      (result) => ({ ...result, result, tried: result.count, text: TableRehearsal.describeReplays(result) })
    ),
  rooms: (game, { rooms }) =>
    Effect.map(rooms, (result) => ({
      result,
      text: describe(game, result),
      tried: result.length,
      failures: result.filter(({ outcome }) => outcome === "failed").length
    }))
}

export const command = Command.make("rehearse", options, (given) =>
  Effect.gen(function*() {
    const { cluster } = given
    if (Option.isSome(given.url) && Option.isSome(given.dataDir)) {
      return yield* new RehearsalError({ detail: "Give only one of --url and --data-dir." })
    }
    const storage = Option.getOrNull(given.storage)
    const database = storage !== null && storage !== "embedded" && Option.isNone(given.dataDir) ? storage.url : null
    const game = yield* gameOf(given.game)
    const judge = judgeOf(game, yield* Clock.currentTimeMillis)
    const directory = Option.getOrNull(given.dataDir) ?? (yield* (yield* runners).defaultDirectory)
    const source: Source = Option.isSome(given.url)
      ? yield* throughServer(given, game, judge)
      : database === null
      ? {
        place: directory,
        rooms: inDirectory(expandHome(directory), game, cluster, judge),
        ...TableRehearsal.inDirectory(expandHome(directory), game, cluster)
      }
      : {
        place: "The database",
        rooms: Effect.map((yield* runners).inDatabase(database, game, cluster), (rooms) => judgeAll(rooms, judge)),
        ...TableRehearsal.inDatabase(database, game, cluster)
      }
    const findings = new Map<StoreName, Finding>()
    for (const store of storeNames.toReversed()) {
      const rehearsal = rehearsals[store](game, source)
      if (rehearsal !== null) findings.set(store, yield* rehearsal)
    }
    const all = [...findings.values()]
    if (all.every(({ tried }) => tried === 0)) {
      return yield* new RehearsalError({
        detail: `${source.place} holds no room that version ${game.version} of ${game.name} would continue. `
          + "Check the game's migrations, and give the server's --data-dir or --storage, and its --cluster."
      })
    }
    const isSound = () => all.every(({ failures }) => failures === 0)
    yield* Figures.printReport(given, () => all.map(({ text }) => text).join(""), isSound)(
      Object.fromEntries(Array.from(findings, ([store, { result }]) => [store, result]))
    )
  }).pipe(Effect.scoped, Effect.provide(RuleTimeouts.layer), Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Tries new rules on the stored rooms without writing, and lists those that would fail.")
  )
