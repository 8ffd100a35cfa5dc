/**
 * Moves rooms from the Raft storage, in which runners up to 0.6.0 kept them, to a storage of today. A log is marked as
 * converted only when another storage has all of its rooms, and that storage serves only once the mark keeps earlier
 * releases away from the log.
 */
import { Clock, Effect, type Scope } from "effect"
import * as Fs from "node:fs"
import { basename, dirname, join, resolve } from "node:path"
import { messageOf, Refusal } from "../../layers/consensus/storage/StorageRefusal.ts"
import * as DirectoryLock from "../../layers/network/identity/DirectoryLock.ts"
import { syncDirectory } from "../../layers/network/identity/WholeFile.ts"
import { retry } from "../../layers/network/queues/Retry.ts"
import {
  fill as fillSqlite,
  type Options as FileOptions
} from "../../layers/server/storage/embedded/ClusterStorageSqlite.ts"
import { ClusterStorageError, type StorageContents } from "../../services/cluster/ClusterStorage.ts"
import type { Place } from "../../services/Discovery.ts"
import * as Majority from "./Majority.ts"
import { contentsOf, Unreadable } from "./StorageLog.ts"
import * as VoterDirectories from "./VoterDirectories.ts"
import { type ClusterName, logIn, type VoterDirectory } from "./VoterDirectories.ts"
import * as VoterFiles from "./VoterFiles.ts"

type Converting<A, R = never> = Effect.Effect<A, ClusterStorageError, R>

const refused = (detail: string): ClusterStorageError => new ClusterStorageError({ reason: "refused", detail })

const problemOf = (path: string, cause: unknown): string =>
  cause instanceof Unreadable
    ? `${path} cannot be converted, and was left untouched. ${cause.message} If the release that wrote it still opens it, `
      + "move its rooms with \"hostless backup\" and \"hostless restore\"."
    : cause instanceof Refusal && cause.reason === "corrupt"
    ? `${cause.problem} Convert the directories of other voters or a copy of this one, or move it away and restore a backup.`
    : cause instanceof Refusal
    ? cause.message
    : `Cannot convert the Raft storage: ${path} cannot be used (${
      messageOf(cause)
    }). Check that the disk is writable and not full.`

const attempt = <A>(path: string, run: () => A | Promise<A>): Converting<A> =>
  Effect.tryPromise({ try: async () => run(), catch: (cause) => refused(problemOf(path, cause)) })

/** Locks a directory as its runner did, and reads it. */
const claim = (path: string): Converting<VoterFiles.VoterFile | null, Scope.Scope> =>
  DirectoryLock.acquire(logIn(path)).pipe(
    Effect.mapError(({ detail, reason }) =>
      refused(
        reason === "locked"
          ? `${path} is in use by a running server, so its rooms cannot be converted. Stop that server first.`
          : problemOf(path, detail)
      )
    ),
    Effect.zipRight(attempt(path, () => VoterFiles.read(path)))
  )

const note = (path: string): Converting<void> =>
  Effect.flatMap(Clock.currentTimeMillis, (nowMs) => attempt(path, () => VoterDirectories.noteConversion(path, nowMs)))

const commandFor = ({ cluster }: ClusterName, ...sources: ReadonlyArray<string>): string =>
  `hostless convert --game FILE --cluster ${JSON.stringify(cluster)} --data-dir DIR ${sources.join(" ")}`

/** The directory that was last used at this place, or else the only one. */
const ownAmong = (all: ReadonlyArray<VoterDirectory>, place: Place): VoterDirectory | null => {
  const here = all.filter((one) => one.place?.address === place.address && one.place.port === place.port)
  return here.length === 1 ? here[0]! : all.length === 1 ? all[0]! : null
}

/** Where a conversion writes the new file, and where that waits, complete, until the log is marked. */
const stagesOf = (file: string) => ({ draft: `${file}.converting`, complete: `${file}.converted` })

const removeStages = (file: string): void => {
  for (const path of Object.values(stagesOf(file))) Fs.rmSync(path, { recursive: true, force: true })
}

/** Writes the contents beside a file that does not exist yet. On return, they are synced in its `complete` stage. */
const stage = Effect.fnUntraced(function*({ file, thread }: FileOptions, contents: StorageContents) {
  const { complete, draft } = stagesOf(file)
  const created = join(draft, basename(file))
  yield* attempt(file, () => {
    if (Fs.existsSync(`${file}-wal`)) throw new Error("the file is missing, but its write-ahead log is there")
    removeStages(file)
  })
  yield* fillSqlite({ file: created, thread }, contents)
  yield* attempt(file, async () => {
    const logBytes = Fs.statSync(`${created}-wal`, { throwIfNoEntry: false })?.size ?? 0
    if (logBytes > 0) throw new Error("the new file could not be closed")
    Fs.renameSync(created, complete)
    Fs.rmSync(draft, { recursive: true })
    await syncDirectory(dirname(file))
  })
})

const publish = (file: string): Converting<void> =>
  attempt(file, () => {
    Fs.renameSync(stagesOf(file).complete, file)
    return syncDirectory(dirname(file))
  })

/** Like `ClusterStorageSqlite.fill`, but a kill leaves no empty file, on which a server would start without its rooms. */
export const fillFile = (options: FileOptions) => (contents: StorageContents): Converting<boolean> =>
  Fs.existsSync(options.file)
    ? fillSqlite(options, contents)
    : Effect.as(Effect.zipRight(stage(options, contents), publish(options.file)), true)

/** Converts the directory of a sole voter, and refuses any other. A kill at any point leaves a state from which it continues. */
export const convertOwn = (
  all: ReadonlyArray<VoterDirectory>,
  name: ClusterName,
  place: Place,
  options: FileOptions
): Converting<void> =>
  Effect.scoped(Effect.gen(function*() {
    const { file } = options
    const own = ownAmong(all, place)
    if (own === null) {
      return yield* refused(
        `${dirname(file)} holds the Raft storage of several runners: ${all.map(({ path }) => path).join(", ")}. `
          + `Convert those of one cluster with: ${commandFor(name, "VOTER_DIR...")}`
      )
    }
    const { path } = own
    const found = Fs.existsSync(logIn(path)) ? yield* claim(path) : null
    // Another process may have converted it meanwhile.
    if (found === null || Fs.existsSync(file)) return
    if (found.isConverted && !Fs.existsSync(stagesOf(file).complete)) {
      return yield* refused(
        `The rooms in ${path} have been converted, but ${file} does not exist. Start with the storage that has them. `
          + `To start without them, delete that directory. To return to the time of their conversion, run: `
          + commandFor(name, path)
      )
    }
    if (!found.isConverted) {
      if (!Majority.isSole(found.log)) {
        return yield* refused(
          `${path} holds the Raft storage of one of several voters, and may lack moves that the others have. Stop all `
            + `runners, copy their data directories to one machine, and run: ${commandFor(name, "VOTER_DIR...")}. `
            + "For several runners, give it --storage postgres://… instead of --data-dir."
        )
      }
      yield* stage(options, yield* attempt(path, () => contentsOf(found.log)))
      yield* attempt(path, () => VoterFiles.mark(path))
    }
    yield* publish(file)
    yield* note(path)
    yield* Effect.annotateLogs(
      Effect.logWarning("Converted the Raft storage. The original is deleted at the first erasure, or after 30 days."),
      { original: path, file }
    )
  }))

/**
 * Looks at a directory without a note that lies beside an existing storage. Either a kill has kept its conversion from
 * being noted, or the storage lacks its rooms.
 */
export const settle = ({ path }: VoterDirectory, file: string): Effect.Effect<void> =>
  Effect.scoped(Effect.gen(function*() {
    const found = yield* claim(path)
    yield* attempt(path, () => removeStages(file))
    if (found?.isConverted === true) return yield* note(path)
    if (found !== null) yield* refused("Use \"hostless convert\" to move its rooms to another storage, or delete it.")
  })).pipe(
    Effect.catchAll(({ detail }) =>
      Effect.annotateLogs(Effect.logWarning(`A Raft storage of an earlier release is not used. ${detail}`), {
        directory: path
      })
    )
  )

/** A source is a voter's own directory, or the data directory that contains it. */
const directoriesIn = Effect.fnUntraced(function*(source: string, name: ClusterName) {
  if (!Fs.existsSync(source)) return yield* refused(`${source} does not exist.`)
  const found = yield* attempt(source, () => VoterDirectories.within(resolve(source), name))
  return found.length > 0 ? found : yield* refused(
    `${source} holds no Raft storage of game "${name.game}" and cluster "${name.cluster}". Check --game and --cluster, `
      + "and keep the names of the directories that you copy."
  )
})

export interface Converted {
  /** The directories that have been marked. */
  readonly paths: ReadonlyArray<string>
  /** The one with the newest log. */
  readonly newest: string
}

/** Fills a storage from the directories of a majority of the voters, and then marks them. A refusal changes nothing. */
export const convertMajority = (
  sources: ReadonlyArray<string>,
  name: ClusterName,
  { allowsMinority, fill }: {
    readonly allowsMinority: boolean
    /** Returns false if the storage has been used. */
    readonly fill: (contents: StorageContents) => Converting<boolean>
  }
): Converting<Converted> =>
  Effect.scoped(Effect.gen(function*() {
    const directories = (yield* Effect.forEach(sources, (source) => directoriesIn(source, name))).flat()
    const all: Array<Majority.Found> = []
    for (const path of new Set(directories.map((one) => Fs.realpathSync(one.path)))) {
      const found = yield* claim(path)
      if (found !== null) all.push({ path, log: found.log })
    }
    if (all.length === 0) return yield* refused("These runners have never stored anything.")
    const choice = Majority.choose(all)
    if (choice._tag === "separate") {
      return yield* refused(
        `${choice.paths.join(" and ")} belong to separately founded clusters. Give only the directories of one.`
      )
    }
    const { minority, newest } = choice
    if (minority !== null && !allowsMinority) {
      return yield* refused(
        `These directories belong to ${minority.count} of ${minority.voters} voters, so they may lack acknowledged moves. `
          + "Add those of a majority. If the others are lost for good, add --accept-loss."
      )
    }
    const contents = yield* attempt(newest.path, () => contentsOf(newest.log))
    if (!(yield* fill(contents))) {
      return yield* refused(
        `The new storage has already been used for game "${name.game}" and cluster "${name.cluster}", and was left `
          + "untouched. Convert into an empty one."
      )
    }
    for (const { path } of all) {
      yield* attempt(path, () => VoterFiles.mark(path))
      yield* note(path)
    }
    return { paths: all.map(({ path }) => path), newest: newest.path }
  }))

/** Reads the newest unconverted log in a data directory, whose voters may be running. It changes nothing. */
export const peek = Effect.fnUntraced(
  function*(dataDir: string, name: ClusterName): Effect.fn.Return<StorageContents | null, ClusterStorageError> {
    const all: Array<Majority.Found> = []
    for (const { path } of yield* attempt(dataDir, () => VoterDirectories.within(dataDir, name))) {
      const found = yield* retry(attempt(path, () => VoterFiles.readCopy(path)), { times: 2 })
      if (found?.isConverted === false) all.push({ path, log: found.log })
    }
    if (all.length === 0) return null
    const choice = Majority.choose(all)
    return choice._tag === "separate"
      ? yield* refused(`${choice.paths.join(" and ")} belong to separately founded clusters. Move one of them away.`)
      : yield* attempt(choice.newest.path, () => contentsOf(choice.newest.log))
  }
)
