/**
 * Decides at start-up which stored matches a node continues, and writes nothing. A log of related rules is continued with
 * its rooms as they are. Any other is moved aside with a warning, until its game, cluster and node return.
 */
import { Array as Arr, Clock, Effect } from "effect"
import { isRelated, originOf, rulesOf } from "../../../core/host/RulesId.ts"
import { awaitsMigration, type Reservation, reservationOf } from "../../../core/replication/updates/Namesakes.ts"
import type { Return } from "../../../core/room/Renewal.ts"
import { matchesIn } from "../../../core/storage/journal/LogReader.ts"
import { formatProblem, misfitOf, rulesIn } from "../../../core/storage/journal/Records.ts"
import type { Restoring } from "../../../core/storage/journal/Restoring.ts"
import { verdictOf } from "../../../core/storage/journal/Returning.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { mainRoom } from "../../../protocol/Ids.ts"
import * as Earlier from "../../../upgrade/Journal.ts"
import * as BlockedFiles from "./BlockedFiles.ts"
import { Copies, named, type Unusable, type Write } from "./Copies.ts"
import { type Disk, movedName, type Numbered, numbered, wholeName } from "./Disk.ts"
import * as Loading from "./Loading.ts"
import * as Owner from "./Owner.ts"
import { checkFormat, readLog, type StoredLog } from "./StoredLog.ts"

/**
 * Brings back the rooms of logs that were set aside, once their owner starts with related rules.
 *
 * Adds their rooms to the current log, whose first checkpoint then supersedes these files.
 */
const bringBack = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, current: Restoring<StoredLog>, aside: ReadonlyArray<StoredLog>, copies: Copies) {
    const { files, log } = current
    const before = log.held.rooms
    const unloadable: Array<Loading.Unloadable> = []
    const yields = Earlier.outranksAside(game, files)
    let hasReturned = false

    for (const file of [...aside].reverse()) {
      const newer = [...aside, ...files].filter(({ hasCheckpoint, number }) => hasCheckpoint && number > file.number)
      const waits = yield* Earlier.waitingIn(disk, game, file, newer)
      const restored = Earlier.restore(game, [file])
      const ends = new Map(log.held.ends.map((end) => [end.room, end]))
      for (const one of Loading.removeBlocked(game, restored).filter(({ head }) => waits(head.room))) {
        const { room } = one.head
        const wasSupplied = yield* Earlier.wasSupplied(disk, file, one.head, before)
        const name = copies.keep(file)
        if (!wasSupplied && (room === mainRoom || !log.newestOf(room))) unloadable.push({ ...one, log: name })
        else yield* Effect.logInfo(`Room "${room}" in ${name} is not continued, because it has been played since.`)
      }
      const verdicts = restored.log.held.rooms.filter(({ room }) => waits(room))
        .map((old) => [old.room, verdictOf(old, log.newestOf(old.room), ends.get(old.room), yields)] as const)
      const roomsWith = (wanted: (typeof verdicts)[number][1]) =>
        verdicts.flatMap(([room, verdict]) => verdict === wanted ? [room] : [])
      const rooms = roomsWith("returns")
      const outranked = roomsWith("outranked")

      for (const end of Earlier.precedesUpdate(file, newer) ? [] : restored.log.held.ends) {
        if (ends.has(end.room) || log.newestOf(end.room)) continue
        if (restored.log.newestOf(end.room)) log.restore(end)
        else log.adopt(restored.log, end.room)
      }
      for (const room of rooms) log.adopt(restored.log, room)
      if (rooms.length > 0) {
        yield* Effect.logInfo(`Continuing ${named(rooms)} from ${file.name}, which was set aside.`)
      }
      hasReturned ||= rooms.length > 0
      yield* copies.replaced(file, outranked)
      yield* copies.continued(file, restored, false)
      if (Earlier.precedesUpdate(file, newer)) copies.keep(file)
    }
    const replaced = before.filter(({ room, seed }) => log.newestOf(room)?.seed !== seed).map(({ room }) => room)
    for (const file of files) yield* copies.replaced(file, replaced)
    return { unloadable, hasReturned }
  }
)

/** The changes to the directory that must precede the first checkpoint. */
export interface Plan {
  readonly writes: ReadonlyArray<Write>
  /** The files that the first checkpoint supersedes. */
  readonly logs: ReadonlyArray<string>
  /** The files that retention must not remove. */
  readonly spared: ReadonlyArray<string>
  /** The highest number of any file, including those to write. */
  readonly number: number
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

/** A node may have stored rooms of related rules without having such rules itself. */
const unrelatedTo = (game: AnyGame, file: StoredLog): Unusable | null => {
  const { header } = file
  const rules = rulesOf(game)
  if (header === null) return null
  const isUsable = header.game === game.name && formatProblem(header) === null
    && (isRelated(rules, rulesIn(header)) || matchesIn(file).map(originOf).some((one) => one && isRelated(rules, one)))
  return isUsable
    ? null
    : { why: misfitOf(game, header)!, remedy: "Start the version of the game that saved it to continue it." }
}

const highestIn = ({ header }: StoredLog): number => header?.highestVersion ?? header?.version ?? 0

/** The older build has kept the newer rooms closed, which must not count against their lifetimes. */
const returnIn = (game: AnyGame, last: StoredLog | undefined, nowMs: number): Return | undefined => {
  const { highestVersion = 0, returned, version = Infinity } = last?.header ?? {}
  return version < Math.min(game.version, highestVersion) ? { atMs: Math.round(nowMs), above: version } : returned
}

const reservedIn = (game: AnyGame, file: StoredLog, nowMs: number): ReadonlyArray<Reservation> =>
  file.header?.game !== game.name || formatProblem(file.header) !== null || !awaitsMigration(game, file.header.version)
    ? []
    : Earlier.restore(game, [file]).log.held.rooms
      .flatMap((state) => reservationOf(game, originOf(state)!.version, state) ?? [])
      .filter(({ untilMs }) => untilMs > nowMs)

export const recover = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, owner: Owner.Owner, isGuest: boolean = false, hasQuorum: boolean = false) {
    const all = yield* disk.list
    const files = numbered(all)
    const stored = yield* Owner.read(disk)
    // Releases that recorded no owner had no private clusters.
    const previous: Owner.Owner = stored ?? { ...owner, topic: undefined }
    const ownTag = Owner.tagOf(owner)
    const storedTag = Owner.tagOf(previous)
    const inherited = foreignTo(owner, previous, isGuest) === null ? Owner.tagsOf(previous) : []
    const formerTags = inherited.filter((tag) => tag !== ownTag)
    const ownTags = [ownTag, ...formerTags]
    const read = (wanted: (file: Numbered) => boolean) =>
      Effect.forEach(files.filter(wanted), (file) => readLog(disk, file))
    const copies = new Copies(disk.place, ownTag, files.at(-1)?.number ?? 0)

    const lastRun = yield* read(({ kind }) => kind === "log")
    const current: Array<StoredLog> = []
    const unused: Array<StoredLog> = []
    for (const file of lastRun) {
      yield* checkFormat(disk, file.name, file.header)
      const unusable = unrelatedTo(game, file) ?? foreignTo(owner, previous, isGuest)
      if (unusable === null) current.push(file)
      else if (file.isDamaged || matchesIn(file).length > 0) {
        unused.push(file)
        yield* copies.move(file, "aside", unusable, storedTag)
      }
    }
    const newest = current.findLast(({ hasCheckpoint }) => hasCheckpoint)
    yield* Earlier.checkUpdate(disk, game, newest, hasQuorum)

    const restored = Earlier.restore(game, current)
    const { log, rules } = restored
    // Only a power cut during the very first start leaves no complete checkpoint, and then there is no marker either.
    const isMarked = all.some(({ name }) => name === wholeName)
    for (const file of current) yield* copies.continued(file, restored, !newest && (isMarked || file.bytes > 0))
    const removed = Loading.removeBlocked(game, restored).map((one) => ({ ...one, log: copies.keep(one.file) }))

    const [aside, setAside] = Arr.partition(
      yield* read(({ id, kind }) => kind === "aside" && ownTags.includes(id)),
      (file) => unrelatedTo(game, file) !== null
    )
    const back = yield* bringBack(disk, game, restored, aside, copies)
    if (isMarked && lastRun.length + aside.length === 0) {
      yield* Effect.logWarning(`The write-ahead log (*.log) is missing from ${disk.place}, so no match is continued.`)
    }

    const undone = back.hasReturned ? unused.filter(Earlier.wasMigrated) : []
    const highest = Math.max(game.version, ...[...current, ...aside, ...undone].map(highestIn))
    const earlier = yield* BlockedFiles.read(disk, all, ownTags, rules.oldest, highest)
    const unloadable = [...removed, ...back.unloadable]
    const blocked = yield* Loading.settle(disk, game, log, { earlier, unloadable, ownTag, hasQuorum })
    yield* Earlier.addUndoPoints(disk, game, log, ownTags)
    const nowMs = yield* Clock.currentTimeMillis
    const reserving = [...setAside, ...unused.filter(() => foreignTo(owner, previous, isGuest) === null)]
      .map((file) => ({
        name: file.kind === "aside" ? file.name : movedName(file.number, "aside", storedTag),
        rooms: reservedIn(game, file, nowMs)
      }))
      .filter(({ rooms }) => rooms.length > 0)

    const writes = [...copies.writes, ...blocked.writes]
    if (stored === null || storedTag !== ownTag) {
      writes.push({
        name: Owner.fileName,
        bytes: Owner.encode({ ...owner, ...formerTags.length > 0 && { formerTags } })
      })
    }
    const logs = [
      ...Earlier.orphansIn(all),
      ...aside,
      ...lastRun.filter((file) => !unused.includes(file)),
      ...blocked.lifted
    ]
    const spared = [...blocked.spared, ...reserving.map(({ name }) => name)]
    const plan: Plan = { writes, logs: logs.map(({ name }) => name), spared, number: copies.number }
    const isWhole = isMarked && newest !== undefined && !copies.hasLoss && removed.length === 0 && !back.hasReturned
    const versions = {
      highestVersion: highest,
      returned: returnIn(game, newest, nowMs),
      reserved: reserving.flatMap(({ rooms }) => rooms)
    }
    return { log, rules, ...versions, isMarked, isWhole, plan, files, blocked, unused, damaged: copies.damaged }
  }
)
