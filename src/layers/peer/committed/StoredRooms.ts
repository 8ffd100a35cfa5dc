/** Reads the rooms of a committed game from a directory that a running node may be using. */
import { Context, Effect, Layer } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { rulesOf } from "../../../core/host/RulesId.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { StoredRoom } from "../../../protocol/Operation.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import { RaftStorage, RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import * as AsideRetention from "../../consensus/group/AsideRetention.ts"
import * as GroupFile from "../../consensus/group/GroupFile.ts"
import * as LogsAside from "../../consensus/group/LogsAside.ts"
import { defaults } from "../../consensus/raft/RaftLogOptions.ts"
import * as RaftStorageSqlite from "../../consensus/raft/RaftStorageSqlite.ts"
import { retry } from "../../network/queues/Retry.ts"
import * as SqliteCopy from "../../sqlite/SqliteCopy.ts"
import { type Contents, contentsOf } from "./StoredLog.ts"

const { attempt } = RaftStorageSqlite

/** Opening a database locks it, so this opens a copy. The mark goes first, because it must not be ahead of the rest. */
const load = Effect.fnUntraced(function*(log: string, thread: RaftStorageSqlite.Options["thread"]) {
  const directory = yield* Effect.acquireRelease(
    attempt("A temporary directory cannot be created", () => Fs.mkdtemp(join(tmpdir(), "hostless-"))),
    (made) => Effect.promise(() => Fs.rm(made, { recursive: true, force: true }))
  )
  yield* attempt(`${log} cannot be read`, async () => {
    for (const name of ["raft.mark", "raft.sqlite", "raft.sqlite-wal"]) {
      if (existsSync(join(log, name))) await SqliteCopy.copyFile(join(log, name), join(directory, name))
    }
  })
  return yield* Layer.build(RaftStorageSqlite.layer({ directory, thread })).pipe(
    Effect.flatMap((context) => Context.get(context, RaftStorage).load),
    Effect.mapError(({ detail, reason }) => new RaftStorageError({ reason, detail: detail.replaceAll(directory, log) }))
  )
}, Effect.scoped)

const contentsAt = Effect.fnUntraced(function*(
  place: string,
  game: AnyGame,
  thread?: RaftStorageSqlite.Options["thread"]
): Effect.fn.Return<Contents | null, RaftStorageError> {
  const file = yield* GroupFile.read(place)
  if (file === null) return null
  // A node that writes meanwhile can make the copy inconsistent.
  const stored = yield* retry(load(join(place, GroupFile.logName(file.group)), thread), { times: 2 })
  const contents = stored && contentsOf(game, stored, GroupFile.keptOf(file).rules ?? rulesOf(game), defaults.sessions)
  return typeof contents === "string" ? yield* new RaftStorageError({ reason: "version", detail: contents }) : contents
})

/** `directory` is that of the group's storage. Returns null if it has no log that the game would continue. */
export const read = Effect.fnUntraced(function*(
  directory: string,
  game: AnyGame,
  thread?: RaftStorageSqlite.Options["thread"]
): Effect.fn.Return<Contents | null, RaftStorageError> {
  const present = yield* GroupFile.read(directory)
  const place = present !== null && GroupFile.isFor(present, game) ? directory : yield* LogsAside.find(directory, game)
  return place === undefined ? null : yield* contentsAt(place, game, thread)
})

/** The rooms of the log whose group file is in `place`, whichever game it belongs to. */
export const roomsAt = (place: string, game: AnyGame): Effect.Effect<ReadonlyArray<StoredRoom>> =>
  Effect.match(contentsAt(place, game), {
    onSuccess: (contents) => [
      ...contents?.rooms ?? [],
      ...contents?.unreadable.map((room) => ({ id: idOfRoom(room), detail: `Its state in ${place} is damaged.` })) ?? []
    ],
    onFailure: ({ detail }) => [{ id: place, detail }]
  })

/** The game's matches in the logs that have been set aside for their version. */
export const setAside = (directory: string, game: AnyGame): Effect.Effect<ReadonlyArray<StoredRoom>> =>
  AsideRetention.list(directory).pipe(
    Effect.map((logs) =>
      logs.filter((log) => log.game === game.name && !log.isUndone && log.continuedBy === undefined)
    ),
    Effect.flatMap(Effect.forEach(({ path }) => roomsAt(path, game))),
    Effect.map((all) => all.flat().filter((one) => "detail" in one || !(one.ended || isUnused(one)))),
    Effect.catchAll(({ detail }) => Effect.succeed([{ id: directory, detail }]))
  )
