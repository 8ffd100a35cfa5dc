/** The games whose rooms a peer has stored in a data directory. */
import { Effect, Stream } from "effect"
import { join } from "node:path"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { StoredRoom } from "../../../protocol/Operation.ts"
import * as AsideRetention from "../../consensus/group/AsideRetention.ts"
import * as GroupFile from "../../consensus/group/GroupFile.ts"
import * as JournalFiles from "../../peer/journal/JournalFiles.ts"
import * as StoredFiles from "../../peer/port/StoredFiles.ts"
import { namesIn } from "../../peer/sleeping/Directory.ts"
import * as SleeperFile from "../../peer/sleeping/SleeperFile.ts"
import type { Failure, Rooms, Source } from "./GameSource.ts"

const stateOf = (room: StoredRoom): RoomState | null => "detail" in room ? null : room

const inJournal = (game: AnyGame, directory: string): Rooms<Failure> =>
  JournalFiles.diskAt(directory).pipe(
    Effect.flatMap((disk) => StoredFiles.inLogs(game, disk, ({ kind }) => kind === "log" || kind === "aside")),
    Effect.map(({ rooms }) => rooms.map(stateOf)),
    Effect.scoped,
    Stream.fromIterableEffect
  )

const inSleep = (game: AnyGame, directory: string): Rooms<Failure> =>
  Stream.unwrapScoped(
    Effect.map(JournalFiles.diskAt(directory), (disk) =>
      Stream.fromIterableEffect(namesIn(disk)).pipe(
        Stream.filter((name) => SleeperFile.parseName(name) !== null),
        Stream.mapConcatEffect((name) => StoredFiles.asleep(game, disk, name)),
        Stream.map(stateOf)
      ))
  )

const inRaftLog = (game: AnyGame, directory: string): Rooms<Failure> =>
  Effect.promise(() => import("../../peer/committed/StoredRooms.ts")).pipe(
    Effect.flatMap(({ roomsAt }) => roomsAt(directory, game)),
    Stream.fromIterableEffect,
    Stream.map(stateOf)
  )

export const sourcesIn = Effect.fnUntraced(function*(dataDir: string, game: AnyGame) {
  const ofFolder = (folder: string, read: typeof inJournal): Effect.Effect<ReadonlyArray<Source>, Failure> =>
    Effect.map(
      JournalFiles.gamesIn(join(dataDir, folder)),
      (names) => names.map((name) => ({ game: name, rooms: read(game, join(dataDir, folder, name)) }))
    )
  const raft = join(dataDir, "raft")
  const current = (yield* GroupFile.read(raft))?.game?.name
  const aside = (yield* AsideRetention.list(raft)).filter(({ isUndone }) => !isUndone)
  const logs = [...current === undefined ? [] : [{ game: current, path: raft }], ...aside]
  return [
    ...yield* ofFolder("journal", inJournal),
    ...yield* ofFolder("sleeping", inSleep),
    ...logs.map((log): Source => ({ game: log.game, rooms: inRaftLog(game, log.path) }))
  ]
})
