/**
 * Decides at start-up which stored matches a node continues. A log that it cannot use is never deleted or applied with
 * other rules: it is moved aside with a warning, and continued when the game, cluster and node that wrote it return.
 * The rooms of an older version are migrated, if the game can do that.
 */
import { Effect } from "effect"
import { readFrames } from "../../core/journal/Frames.ts"
import type { RecordedGame } from "../../core/journal/Recorded.ts"
import { headerIn } from "../../core/journal/Records.ts"
import type { WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { AnyGame } from "../../games/Game.ts"
import * as BlockedFiles from "./BlockedFiles.ts"
import { type Disk, type FileInfo, idOf, type Moved, movedName, type Numbered, numbered, wholeName } from "./Disk.ts"
import * as Loading from "./Loading.ts"
import * as Migrating from "./Migrating.ts"
import * as Misfits from "./Misfits.ts"
import * as Owner from "./Owner.ts"
import * as Reading from "./Reading.ts"
import * as RoomLists from "./RoomLists.ts"

/** The changes to the directory that must precede the first checkpoint. */
export interface Plan {
  /** Files to write, in order, each replacing any file of its name. `from` is removed once the copy is synced. */
  readonly writes: ReadonlyArray<{ readonly name: string; readonly bytes: Uint8Array; readonly from?: string }>
  /** The files that the first checkpoint supersedes. */
  readonly logs: ReadonlyArray<string>
  /** Appended to files once the first checkpoint is synced. */
  readonly notes: ReadonlyArray<{ readonly name: string; readonly bytes: Uint8Array }>
  /** The files that retention must not remove. */
  readonly spared: ReadonlyArray<string>
}

interface Unusable {
  readonly why: string
  readonly remedy: string
}

/** A founder may take its matches to a new invitation. A guest may not bring them into the cluster that it joins. */
export const foreignTo = (own: Owner.Owner, stored: Owner.Owner, isGuest: boolean): Unusable | null =>
  stored.cluster !== own.cluster
    ? {
      why: `was saved in cluster "${stored.cluster}", but this node is in cluster "${own.cluster}"`,
      remedy: `Start the node with --cluster ${stored.cluster} to continue it.`
    }
    : stored.peerId !== own.peerId
    ? {
      why: `was saved by node ${stored.peerId}, but this node has another identity`,
      remedy: "Restore that node's identity.json to continue it."
    }
    : isGuest && stored.topic !== own.topic
    ? {
      why: "was not saved in the cluster of this invitation",
      remedy: stored.topic === undefined
        ? "Remove invitation.json and start the node without --join to continue it."
        : "Start the node with the earlier invitation, which invitation.json lists, to continue it."
    }
    : null

const otherRules = (why: string | null): Unusable | null =>
  why === null ? null : { why, remedy: "Start the version of the game that saved it to continue it." }

const lengthOf = ({ held }: WriteAhead): number => held.rooms.reduce((longest, { seq }) => Math.max(longest, seq), 0)

/** Adds the other log's rooms that this one lacks or has a shorter match of, unless it has seen them end. */
const addLonger = (game: RecordedGame, log: WriteAhead, other: WriteAhead): void => {
  const ended = new Set(log.held.ends.map(({ room }) => room))
  const longer = other.held.rooms.filter(({ room, seq }) =>
    seq > (log.newestOf(room)?.seq ?? (ended.has(room) ? seq : 0))
  )
  log.replay(game, longer.map((state) => ({ _tag: "snapshot", state })))
}

const { named } = Migrating

const matchesIn = ({ snapshots }: Reading.File): string =>
  [...new Set(snapshots().map(idOf))].slice(0, 8).join(", ") || "none readable"

const exportIt = "\"hostless replay list\" shows it, and \"hostless replay export\" saves what is readable."

const damageOf = ({ isDamaged, records }: Reading.File, rooms: ReadonlyArray<string> = []): Unusable => ({
  why: isDamaged || rooms.length === 0
    ? `is damaged after its first ${records.length} records`
    : `is damaged in ${named(rooms)}, but not in any other room`,
  remedy: `Other nodes fill in the rest if they can. ${exportIt}`
})

/** The lists of rooms whose logs are gone. */
const orphansIn = (all: ReadonlyArray<FileInfo>, files: ReadonlyArray<Numbered>): ReadonlyArray<FileInfo> =>
  all.filter(({ name }) => {
    const noted = RoomLists.logOf(name)
    return noted !== null && !files.some(({ number }) => number === noted)
  })

export const recover = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, owner: Owner.Owner, isGuest: boolean = false, hasQuorum: boolean = false) {
    const all = yield* disk.list
    const files = numbered(all)
    const stored = yield* Owner.read(disk)
    // Releases that recorded no owner had no private clusters.
    const unrecorded: Owner.Owner = { ...owner, topic: undefined }
    const [ownTag, storedTag] = [Owner.tagOf(owner), Owner.tagOf(stored ?? unrecorded)]
    const read = (wanted: (file: Numbered) => boolean) =>
      Effect.forEach(files.filter(wanted), (file) => Reading.readFile(disk, game, file))

    const writes: Array<Plan["writes"][number]> = []
    /** Unusable logs that hold no room. */
    const empty: Array<Reading.File> = []
    const move = (file: Reading.File, kind: Moved, { remedy, why }: Unusable, isInUse = false) => {
      if (!isInUse && file.snapshots().length === 0 && readFrames(file.content).ending !== "damaged") {
        return Effect.sync(() => void empty.push(file))
      }
      const name = movedName(file.number, kind, storedTag)
      // A file that is partly in use stays until the first checkpoint has replaced it.
      writes.push({ name, bytes: file.content, ...(!isInUse && { from: file.name }) })
      return Effect.annotateLogs(
        Effect.logWarning(`${file.name} in ${disk.place} ${why}. It is kept there as ${name}. ${remedy}`),
        { matches: matchesIn(file) }
      )
    }

    const current: Array<Reading.File> = []
    const aside = yield* read(({ id, kind }) => kind === "aside" && id === ownTag)
    const older = yield* Effect.forEach(aside, (file) => Migrating.sourceOf(disk, game, file, file.name))
    const { closedBeside, lists, reject } = yield* Misfits.make(disk, game, aside, storedTag)
    /** The moves of the logs that are migrated. */
    const kept: typeof writes = []
    const unloadable: Array<Loading.Unloadable> = []
    const lastRun = yield* read(({ kind }) => kind === "log")
    for (const file of lastRun) {
      yield* Reading.checkFormat(disk, file)
      const foreign = foreignTo(owner, stored ?? unrecorded, isGuest)
      const name = movedName(file.number, "aside", ownTag)
      const source = foreign === null ? yield* Migrating.sourceOf(disk, game, file, name) : null
      const unusable = otherRules(file.misfit) ?? foreign
      if (source !== null) {
        older.push(source)
        kept.push({ name, bytes: file.content, from: file.name })
      } else if (unusable === null) current.push(file)
      else {
        const remedy = foreign === null ? reject(file) : undefined
        yield* move(file, "aside", { ...unusable, ...(remedy && { remedy }) })
        const cause = { log: movedName(file.number, "aside", storedTag), reason: `its log ${unusable.why}` }
        if (remedy) unloadable.push(...Loading.outlinesOfMisfit(game, file).map((one) => ({ ...one, ...cause })))
      }
    }
    const waiting = aside.filter(({ misfit }) => misfit === null)

    // Both can fit if the game's schema changed but its version did not. The longer match then continues.
    const [latest, earlier] = [Reading.replay(game, current), Reading.replay(game, waiting)]
    const removed = [earlier, latest].flatMap(({ applied, log }) => Loading.removeBlocked(game, log, applied))
    const isBack = lengthOf(earlier.log) > lengthOf(latest.log)
    const [used, unused] = isBack ? [waiting, current] : [current, waiting]
    const { damaged, hasCheckpoint, log } = isBack ? earlier : latest
    if (isBack) yield* Effect.logInfo("continuing a match that was set aside", { files: used.map(({ name }) => name) })
    addLonger(game, log, (isBack ? latest : earlier).log)
    for (const file of used.filter(({ misfits }) => misfits.length > 0)) {
      const why = `holds ${named(file.misfits)}, whose state does not match the State schema of this ${game.name}`
      yield* move(file, "aside", {
        why,
        remedy: `The other rooms continue. ${reject(file) ?? otherRules(why)!.remedy}`
      }, true)
    }
    for (const file of unused) {
      yield* move(file, "replaced", { why: "is not continued, because a longer match is stored", remedy: exportIt })
    }

    // Only a power cut during the very first start leaves no complete checkpoint, and then there is no marker either.
    const isMarked = all.some(({ name }) => name === wholeName)
    const flawed = used.filter((file) => damaged.has(file) || (!hasCheckpoint && (isMarked || file.bytes > 0)))
    for (const file of flawed) yield* move(file, "damaged", damageOf(file, damaged.get(file)), true)

    for (const { file, ...room } of removed) {
      // A log that is set aside returns as a whole, but here the other rooms move on.
      const name = movedName(file.number, file.misfits.includes(room.head.room) ? "aside" : "damaged", storedTag)
      if (!writes.some((one) => one.name === name)) writes.unshift({ name, bytes: file.content })
      unloadable.push({ ...room, log: name })
    }

    const sources = older.filter((source) => source !== null)
    const migration = yield* Migrating.into(log, used.at(-1)?.number ?? 0, sources, game, disk.place)
    for (const file of migration.replaced.length === 0 ? [] : used) {
      const why = `holds ${named(migration.replaced)}, where a migrated match continues instead`
      yield* move(file, "replaced", { why, remedy: exportIt }, true)
    }
    if (isMarked && used.length + empty.length + writes.length === 0 && migration.before === undefined) {
      yield* Effect.logWarning(`The write-ahead log (*.log) is missing from ${disk.place}, so no match is continued.`)
    }

    unloadable.push(...migration.blocked)
    const known = yield* BlockedFiles.read(disk, all, game, ownTag)
    const blocked = yield* Loading.settle(disk, game, log, { earlier: known, unloadable, ownTag, hasQuorum })

    const isIntact = migration.before === undefined ? hasCheckpoint && !migration.hasMigrated : migration.isExact
    const isWhole = isMarked && isIntact && writes.length === 0 && !isBack
    // Remove the marker before the next checkpoint makes the log look intact.
    if (isMarked && !isWhole) yield* disk.remove(wholeName)
    if (stored === null || storedTag !== ownTag) writes.push({ name: Owner.fileName, bytes: Owner.encode(owner) })
    const { before, notes } = migration
    const closed = closedBeside(log)
    const spared = [...migration.spared, ...closed.logs, ...lists.map(({ name }) => name), ...blocked.spared]
    const logs = [...orphansIn(all, files), ...empty, ...used, ...blocked.lifted].map(({ name }) => name)
    return {
      log,
      isWhole,
      plan: { writes: [...blocked.writes, ...lists, ...kept, ...writes], logs, notes, spared } satisfies Plan,
      files,
      before,
      blocked: blocked.entries,
      beginsUndo: isBack && lastRun.some(({ content }) => (headerIn(content)?.version ?? 0) > game.version),
      unmigrated: [...closed.rooms, ...migration.unmigrated]
    }
  }
)
