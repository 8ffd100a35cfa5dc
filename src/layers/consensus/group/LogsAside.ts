/**
 * Keeps the logs of other games and unrelated versions in `aside/`, and brings one back when its game is started again.
 *
 * This is safe for Raft. Nodes with unrelated rules never link, so they have their own groups, and a group's term,
 * vote and log move together. To its peers, a node that ran another version in between was simply switched off.
 *
 * A move takes two renames, ordered so that a crash between them always leaves the same state: `group.json` in place
 * and its log in `aside/`. The next start completes or reverts the move, depending on which game it runs.
 */
import { Effect } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { basename, dirname, join } from "node:path"
import type { AnyGame } from "../../../games/Game.ts"
import type { LogCopy } from "../../../services/consensus/LogCopy.ts"
import type { RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import { syncDirectory } from "../../network/identity/WholeFile.ts"
import { attempt } from "../raft/RaftStorageSqlite.ts"
import { expired, list } from "./AsideRetention.ts"
import * as GroupFile from "./GroupFile.ts"

const prefixOf = ({ name, shape, version }: GroupFile.Rules): string =>
  `${encodeURIComponent(name)}-v${version}-${shape}-`

const describe = ({ name, version }: Pick<AnyGame, "name" | "version">): string => `${name} version ${version}`

/** Moves an entry between two directories, durably. Does nothing if it has been moved already. */
const move = (name: string, from: string, to: string): Effect.Effect<void, RaftStorageError> =>
  attempt(`${join(from, name)} cannot be moved to ${to}`, async () => {
    if (!existsSync(join(from, name))) return
    await Fs.mkdir(to, { recursive: true, mode: 0o700 })
    await Fs.rename(join(from, name), join(to, name))
    for (const directory of [to, dirname(to), from]) await syncDirectory(directory)
  })

/** Removes a log's directory. The rename is atomic, so a crash cannot leave a part of the log under its name. */
export const discard = (log: string): Effect.Effect<void, RaftStorageError> =>
  attempt(`${log} cannot be removed`, async () => {
    const discarded = join(dirname(log), "log-discarded")
    await Fs.rm(discarded, { recursive: true, force: true })
    if (existsSync(log)) await Fs.rename(log, discarded)
    await Fs.rm(discarded, { recursive: true, force: true })
  })

const copySynced = async (from: string, to: string): Promise<void> => {
  await Fs.copyFile(from, to)
  const handle = await Fs.open(to, "r+")
  await handle.sync().finally(() => handle.close())
}

const undonePlaceOf = (place: string): string => {
  let number = 1
  while (existsSync(`${place}.undone-${number}`)) number++
  return `${place}.undone-${number}`
}

/**
 * Copies a committed game's closed log to a name that `select` ignores. The original stays until its successor is
 * durable. Retention removes a copy that a crash has left incomplete.
 */
export const keepUndone = Effect.fnUntraced(function*(directory: string): Effect.fn.Return<LogCopy, RaftStorageError> {
  const { game, group } = (yield* GroupFile.read(directory))!
  const aside = join(directory, "aside")
  const log = GroupFile.logName(group)
  const place = undonePlaceOf(join(aside, prefixOf(game!) + group))
  const partial = place + expired
  yield* attempt(`${join(directory, log)} cannot be copied to ${place}`, async () => {
    await Fs.rm(partial, { recursive: true, force: true })
    await Fs.mkdir(join(partial, log), { recursive: true, mode: 0o700 })
    const entries = await Fs.readdir(join(directory, log), { withFileTypes: true })
    const files = entries.filter((entry) => entry.isFile()).map(({ name }) => join(log, name))
    for (const file of [GroupFile.fileName, ...files]) await copySynced(join(directory, file), join(partial, file))
    for (const made of [join(partial, log), partial]) await syncDirectory(made)
    await Fs.rename(partial, place)
    for (const changed of [aside, directory]) await syncDirectory(changed)
  })
  return { place, remove: discard(place) }
})

/** The place in `aside/` of the most recently written log that the game continues, if there is one. */
export const find = Effect.fnUntraced(
  function*(directory: string, game: AnyGame): Effect.fn.Return<string | undefined, RaftStorageError> {
    const aside = join(directory, "aside")
    const names = yield* attempt(
      `${aside} cannot be read`,
      async () => existsSync(aside) ? await Fs.readdir(aside) : []
    )
    const writtenAtMs = new Map((yield* list(directory)).map(({ atMs, id }) => [id, atMs]))
    const own = names.filter((name) => /^(.+)-v\d+-\d+-[\da-f]{16}$/.exec(name)?.[1] === encodeURIComponent(game.name))
    for (const name of own.sort((a, b) => (writtenAtMs.get(b) ?? 0) - (writtenAtMs.get(a) ?? 0))) {
      const file = yield* GroupFile.read(join(aside, name))
      if (file !== null && GroupFile.isFor(file, game)) return join(aside, name)
    }
    return undefined
  }
)

/** Ensures that `directory` holds no log of unrelated rules, restores the game's own, and returns the group file. */
export const select = Effect.fnUntraced(function*(
  directory: string,
  game: AnyGame
): Effect.fn.Return<GroupFile.GroupFile | null, RaftStorageError> {
  const placeOf = (one: GroupFile.GroupFile): string => join(directory, "aside", prefixOf(one.game!) + one.group)
  const savedBy = (one: GroupFile.GroupFile): string => describe({ ...one.game!, ...one.use })
  /** 0.4.0 has left earlier copies of a log under the same name. */
  const isTaken = (place: string): boolean => existsSync(join(place, GroupFile.fileName))
  let file = yield* GroupFile.read(directory)

  if (file !== null && !GroupFile.isFor(file, game)) {
    const target = placeOf(file)
    const saved = savedBy(file)
    if (isTaken(target)) yield* attempt(`${target} cannot be renamed`, () => Fs.rename(target, undonePlaceOf(target)))
    yield* move(GroupFile.logName(file.group), directory, target)
    yield* move(GroupFile.fileName, directory, target)
    yield* Effect.logWarning(
      `The stored match was saved by ${saved}, but this is ${describe(game)}. It was kept in ${target}. `
        + `Start ${saved} to continue it.`
    )
    file = null
  }

  if (file === null) {
    const source = yield* find(directory, game)
    if (source === undefined) return null
    file = (yield* GroupFile.read(source))!
    // A crash of 0.4.0 may have left the start of a later version's copy of this log.
    const copy = join(directory, GroupFile.logName(file.group))
    if (existsSync(join(source, basename(copy)))) yield* discard(copy)
    yield* move(GroupFile.fileName, source, directory)
    yield* Effect.logInfo(`Continuing the match of ${savedBy(file)} that was kept in ${source}.`)
  }

  const source = file.game && placeOf(file)
  if (source === undefined || isTaken(source)) return file
  yield* move(GroupFile.logName(file.group), source, directory)
  yield* Effect.ignore(Effect.tryPromise(() => Fs.rmdir(source)))
  return file
})
