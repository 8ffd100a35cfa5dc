/**
 * Lists the logs in `aside/` (see `LogsAside`) and removes them under the journal's retention limit.
 *
 * A log is removed together with its term, its vote and the group file that makes this node a member. The node is then
 * in no group for that game, so it cannot vote. If the group still exists, its leader first removes the old member from
 * the voters and then admits the node as a new one, as it does after a restart without a data directory.
 */
import { Clock, Effect, type Scope } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import type { Keep } from "../../../core/storage/Keep.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migratesFrom } from "../../../games/Migrate.ts"
import type { RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import { background, every } from "../../../services/node/Supervisor.ts"
import { syncDirectory } from "../../network/identity/WholeFile.ts"
import { attempt } from "../raft/RaftStorageSqlite.ts"
import * as GroupFile from "./GroupFile.ts"

export interface AsideLog {
  /** The name of the log's directory. */
  readonly id: string
  readonly path: string
  readonly game: string
  readonly version: number
  /** The later version whose log continues this one, if that version ran last. */
  readonly continuedBy?: number
  /** Set if another history has replaced this one. It is never continued. */
  readonly isUndone?: true
  /** When the log was last written. */
  readonly atMs: number
  /** When it was set aside. Its age counts from then, so that an old match is not removed as soon as it is moved. */
  readonly asideAtMs: number
  readonly bytes: number
}

/** Anything with another name, such as a backup, is the user's. */
const ownName = /^.+-v\d+-\d+-[\da-f]{16}(?:\.undone-\d+)?$/
const hourMs = 3_600_000
/** The suffix of a directory that is only waiting to be removed. */
export const expired = ".expired"

const namesIn = (aside: string): Effect.Effect<ReadonlyArray<string>, RaftStorageError> =>
  attempt(`${aside} cannot be read`, async () => existsSync(aside) ? await Fs.readdir(aside) : [])

const inspect = Effect.fnUntraced(function*(aside: string, id: string) {
  const path = join(aside, id)
  const groupFile = yield* GroupFile.read(path)
  const { name } = yield* Effect.fromNullable(groupFile?.game)
  const { version } = GroupFile.useOf(groupFile!)!
  return yield* attempt(`${path} cannot be read`, async (): Promise<AsideLog> => {
    const names = await Fs.readdir(path, { recursive: true })
    const files = (await Promise.all(names.map((file) => Fs.stat(join(path, file))))).filter((file) => file.isFile())
    return {
      id,
      path,
      game: name,
      version,
      ...(/\.undone-\d+$/.test(id) && { isUndone: true }),
      atMs: Math.round(Math.max(...files.map(({ mtimeMs }) => mtimeMs))),
      asideAtMs: (await Fs.stat(path)).mtimeMs,
      bytes: files.reduce((sum, { size }) => sum + size, 0)
    }
  })
})

/** The logs set aside in a group's directory, oldest first. Skips any that is being moved or cannot be read. */
export const list = Effect.fnUntraced(function*(
  directory: string
): Effect.fn.Return<ReadonlyArray<AsideLog>, RaftStorageError> {
  const aside = join(directory, "aside")
  const names = (yield* namesIn(aside)).filter((name) => ownName.test(name))
  const logs = yield* Effect.allSuccesses(names.map((name) => inspect(aside, name)))
  const { game, group } = (yield* Effect.orElseSucceed(GroupFile.read(directory), () => null)) ?? {}
  // A migration by 0.4.0 kept the group's id.
  const isContinued = (log: AsideLog): boolean =>
    log.game === game?.name && log.version < game.version && log.id.endsWith(`-${group}`)
  return logs.map((log) => isContinued(log) ? { ...log, continuedBy: game!.version } : log)
    .sort((a, b) => a.asideAtMs - b.asideAtMs)
})

export const isMigratable = (running: AnyGame, { game, isUndone, version }: AsideLog): boolean =>
  !isUndone && game === running.name && migratesFrom(running, version)

const expire = Effect.fnUntraced(function*(directory: string, keep: Keep, running: AnyGame | undefined) {
  const aside = join(directory, "aside")
  // Such a log may hold a match that has not been migrated yet.
  const logs = (yield* list(directory)).filter((log) => running === undefined || !isMigratable(running, log))
  const nowMs = yield* Clock.currentTimeMillis
  let total = logs.reduce((sum, { bytes }) => sum + bytes, 0)
  for (const { asideAtMs, bytes, game, path, version } of logs) {
    if ("bytes" in keep ? total <= keep.bytes : nowMs - asideAtMs <= keep.days * 24 * hourMs) break
    // A rename is atomic, so a crash cannot leave a group file with part of its log.
    yield* attempt(`${path} cannot be removed`, async () => {
      await Fs.rm(path + expired, { recursive: true, force: true })
      await Fs.rename(path, path + expired)
      await syncDirectory(aside)
    })
    yield* Effect.logWarning(`Retention has removed ${path}, a match of ${game} version ${version} that was set aside.`)
    total -= bytes
  }
  for (const name of yield* namesIn(aside)) {
    if (!name.endsWith(expired) || !ownName.test(name.slice(0, -expired.length))) continue
    yield* attempt(`${join(aside, name)} cannot be removed`, () => Fs.rm(join(aside, name), { recursive: true }))
  }
})

/** Applies `keep` now, and then every hour until the scope closes. A failure is logged and does not stop the node. */
export const retain = (directory: string, keep: Keep, running?: AnyGame): Effect.Effect<void, never, Scope.Scope> => {
  const once = Effect.catchAll(expire(directory, keep, running), ({ detail }) => Effect.logWarning(detail))
  return Effect.zipRight(once, background("retention of logs set aside", every(hourMs, once)))
}
