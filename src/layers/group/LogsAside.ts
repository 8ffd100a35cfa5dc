/**
 * Keeps the logs of other games and game versions in `aside/`, and brings one back when its game is started again.
 *
 * This is safe for Raft. Nodes with different rules never link, so each version has its own group, and a group's term,
 * vote and log move together. To its peers, a node that ran another version in between was simply switched off.
 *
 * A move takes two renames, ordered so that a crash between them always leaves the same state: `group.json` in place
 * and its log in `aside/`. The next start completes or reverts the move, depending on which game it runs.
 */
import { Effect } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { basename, dirname, join } from "node:path"
import type { LogCopy } from "../../services/LogCopy.ts"
import type { RaftStorageError } from "../../services/RaftStorage.ts"
import { syncDirectory } from "../identity/WholeFile.ts"
import { attempt } from "../raft/RaftStorageSqlite.ts"
import { expired } from "./AsideRetention.ts"
import * as GroupFile from "./GroupFile.ts"

const prefixOf = ({ name, shape, version }: GroupFile.Rules): string =>
  `${encodeURIComponent(name)}-v${version}-${shape}-`

const describe = ({ name, version }: GroupFile.Rules): string => `${name} version ${version}`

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

/**
 * Copies a committed game's closed log to a name that `select` ignores. The original stays until its successor is
 * durable. Retention removes a copy that a crash has left incomplete.
 */
export const keepUndone = Effect.fnUntraced(function*(directory: string): Effect.fn.Return<LogCopy, RaftStorageError> {
  const { game, group } = (yield* GroupFile.read(directory))!
  const [aside, log] = [join(directory, "aside"), GroupFile.logName(group)]
  const placeOf = (number: number): string => join(aside, `${prefixOf(game!)}${group}.undone-${number}`)
  let number = 1
  while (existsSync(placeOf(number))) number++
  const [place, partial] = [placeOf(number), placeOf(number) + expired]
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

/** The directory with the most recently written group of these rules, if there is one. */
const find = (aside: string, rules: GroupFile.Rules): Effect.Effect<string | undefined, RaftStorageError> =>
  attempt(`${aside} cannot be read`, async () => {
    const names = existsSync(aside) ? await Fs.readdir(aside) : []
    const files = names.filter((name) => /^(.+-)[\da-f]{16}$/.exec(name)?.[1] === prefixOf(rules))
      .map((name) => join(aside, name, GroupFile.fileName)).filter((file) => existsSync(file))
    const dated = await Promise.all(files.map(async (file) => ({ file, atMs: (await Fs.stat(file)).mtimeMs })))
    return dated.sort((a, b) => b.atMs - a.atMs).map(({ file }) => dirname(file))[0]
  })

/** Ensures that `directory` holds no log of other rules, restores that of `rules`, and returns the group file. */
export const select = Effect.fnUntraced(function*(
  directory: string,
  rules: GroupFile.Rules,
  migratesFrom: (version: number) => boolean
): Effect.fn.Return<GroupFile.GroupFile | null, RaftStorageError> {
  const aside = join(directory, "aside")
  let file = yield* GroupFile.read(directory)

  if (file?.game !== undefined && prefixOf(file.game) !== prefixOf(rules)) {
    const target = join(aside, prefixOf(file.game) + file.group)
    yield* move(GroupFile.logName(file.group), directory, target)
    yield* move(GroupFile.fileName, directory, target)
    const [saved, running] = [describe(file.game), describe(rules)]
    const migrates = file.game.name === rules.name && migratesFrom(file.game.version)
    yield* migrates ? Effect.logInfo(`The log of ${saved} was kept in ${target}.`) : Effect.logWarning(
      saved === running
        ? `The stored match was saved by ${saved} with other State or Input schemas. It was kept in ${target}. `
          + "Start the game with its earlier schemas to continue it."
        : `The stored match was saved by ${saved}, but this is ${running}. It was kept in ${target}. `
          + `Start ${saved} to continue it.`
    )
    file = null
  }

  if (file === null) {
    const source = yield* find(aside, rules)
    if (source === undefined) return null
    file = yield* GroupFile.read(source)
    // A crash may have left the start of a later version's copy of this log.
    const copy = join(directory, GroupFile.logName(file!.group))
    if (existsSync(join(source, basename(copy)))) yield* discard(copy)
    yield* move(GroupFile.fileName, source, directory)
    yield* Effect.logInfo(`Continuing the match of ${describe(rules)} that was kept in ${source}.`)
  }

  if (file === null) return null
  const source = join(aside, prefixOf(rules) + file.group)
  yield* move(GroupFile.logName(file.group), source, directory)
  yield* Effect.ignore(Effect.tryPromise(() => Fs.rmdir(source)))
  return file
})
