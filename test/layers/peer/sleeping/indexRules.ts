/** What the stored index of sleeping rooms promises. A rule fails with `<promise>: <detail>`. */
import { Effect, Logger, LogLevel } from "effect"
import { annsRooms, sleepers } from "../../../../bench/archive/Sleepers.ts"
import type { RoomState } from "../../../../src/core/room/Room.ts"
import { matches } from "../../../../src/core/storage/sleep/Listings.ts"
import { outranksIn } from "../../../../src/core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as ArchiveFiles from "../../../../src/layers/peer/sleeping/ArchiveFiles.ts"
import { isWanted } from "../../../../src/layers/peer/sleeping/Copying.ts"
import * as SleeperFile from "../../../../src/layers/peer/sleeping/SleeperFile.ts"
import * as SleepStore from "../../../../src/layers/peer/sleeping/SleepStore.ts"
import { RoomId } from "../../../../src/protocol/Ids.ts"
import { JournalError } from "../../../../src/services/storage/Journal.ts"
import { check } from "./check.ts"
import { post, second } from "./post.ts"

const count = 100
const room = RoomId.make("room-0")

const run = <A>(effect: Effect.Effect<A, unknown>): A =>
  Effect.runSync(Logger.withMinimumLogLevel(effect, LogLevel.None))

export const fill = (disk: MemoryDisk, rooms: number, wallMs: number): void => {
  for (const { bytes, name } of sleepers(post, rooms, wallMs)) {
    disk.files.set(name, { writes: [bytes], synced: 1, atMs: 0 })
  }
}

export const fileOf = (disk: MemoryDisk, of: string): string =>
  [...disk.files.keys()].find((name) => name.startsWith(SleeperFile.keyOf(RoomId.make(of))))!

export const damage = (disk: MemoryDisk, name: string, at = 20): void => {
  const bytes = disk.files.get(name)!.writes[0]!
  bytes[(at + bytes.length) % bytes.length]! ^= 1
}

/** `reads` counts the rooms' files that the start has read. */
const start = (disk: MemoryDisk, game: AnyGame = post, journaled: ReadonlyArray<RoomId> = []) => {
  let reads = 0
  const read = (name: string) => Effect.tap(disk.read(name), () => reads += Number(name.endsWith(".room")))
  const journal = { rooms: journaled.map((one) => ({ room: one })), ends: [] } as never
  const store = run(SleepStore.open({ ...disk, read }, game, outranksIn(10, false), journal))
  const archive = ArchiveFiles.make(store)
  const change = (name: string, fields: object = {}): void => {
    const state = run(archive.read(RoomId.make(name)))!
    run(store.keep(SleeperFile.ofState(post, { ...state, seq: state.seq + 1, ...fields } as RoomState, 0)!))
  }
  return { ...store, archive, change, reads }
}

/** A directory of release 0.4.0 after its first start. */
const indexed = (disk = new MemoryDisk()): MemoryDisk => {
  fill(disk, count, 0)
  run(start(disk).saveIndex)
  return disk
}

const isSegment = (name: string): boolean => name.endsWith(".index")

const copyOf = (from: MemoryDisk, isCopied: (name: string) => boolean, to = new MemoryDisk()): MemoryDisk => {
  for (const [name, file] of from.files) if (isCopied(name)) to.files.set(name, structuredClone(file))
  return to
}

/** A start must find the same rooms as one without the index. */
const agrees = (disk: MemoryDisk): void => {
  const [expected, actual] = [copyOf(disk, (name) => !isSegment(name)), disk].map((one) => start(one).index)
  check(
    "index",
    [actual!.live, actual!.hashes, ...actual!.all()],
    [expected!.live, expected!.hashes, ...expected!.all()]
  )
}

const mentions = (disk: MemoryDisk, text: string): ReadonlyArray<string> =>
  [...disk.files].filter(([, { writes }]) => Buffer.concat(writes).includes(text)).map(([name]) => name)

export const indexRules = {
  "a start after a power cut reads only the files that are newer than the index": (): void => {
    const disk = indexed()
    const { change, reads } = start(disk)
    change(room)
    disk.cutPower()
    check("reads", [reads, start(disk).reads], [0, 1])
    agrees(disk)
  },

  "missing, torn, damaged and misplaced segments are rebuilt": (): void => {
    const disk = indexed()
    const names = [...disk.files.keys()].filter(isSegment)
    disk.files.set(names[0]!, structuredClone(disk.files.get(names[1]!)!))
    names.slice(1).forEach((name, at) => {
      const { writes } = disk.files.get(name)!
      if (at % 3 === 0) disk.files.delete(name)
      else if (at % 3 === 1) writes[0] = writes[0]!.subarray(0, 4 * at)
      else damage(disk, name, 5 * at)
    })
    agrees(disk)
    run(start(disk).saveIndex)
    check("reads", start(disk).reads, 0)
  },

  "the files count, whichever part of a backup is restored": (): void => {
    const disk = indexed()
    const [backup, { change, remove, saveIndex }] = [copyOf(disk, () => true), start(disk)]
    for (let at = 1; at < 80; at++) change(`room-${at}`)
    run(Effect.zipRight(remove(room, () => true), saveIndex))
    for (const [files, index] of [[disk, backup], [backup, disk]] as const) {
      agrees(copyOf(index, isSegment, copyOf(files, (name) => !isSegment(name))))
      agrees(copyOf(index, () => true, copyOf(files, () => true)))
    }
  },

  "a file that was replaced under its name corrects its entry": (): void => {
    const [disk, other] = [indexed(), indexed()]
    start(other).change(room, { seq: 77 })
    disk.files.set(fileOf(disk, room), other.files.get(fileOf(other, room))!)
    const { index, read } = start(disk)
    check("index", [run(read(room))?.sleeper.seq, index.get(room)?.seq], [77, 77])
  },

  "a room that cannot be read stays listed, until its file is repaired": (): void => {
    const rebuilt = copyOf(indexed(), (name) => !isSegment(name))
    for (const [disk, at] of [[indexed(), 20], [rebuilt, -20]] as const) {
      damage(disk, fileOf(disk, room), at)
      for (let starts = 0; starts < 3; starts++) {
        const { archive, saveIndex } = start(disk)
        check("damage", run(Effect.flip(archive.read(room))).reason, "unreadable")
        check("listing", run(archive.list({ account: "ann", after: null, limit: count })).rooms.length, annsRooms)
        run(saveIndex)
      }
      check("damage", start(disk).isWhole, false)
      damage(disk, fileOf(disk, room), at)
      agrees(disk)
    }
  },

  "with a quorum, a host takes no older copy for its damaged file": (): void => {
    const stored = start(indexed())
    const own = stored.index.get(room)!
    stored.index.markDamaged(room)
    const takes = (quorum: boolean, seq: number): boolean =>
      isWanted({ stored, context: { config: { quorum } } } as never, { ...own, seq } as never)
    check("moves", [takes(true, own.seq - 1), takes(true, own.seq), takes(false, own.seq - 1)], [false, true, true])
  },

  "the index does not vouch for the file of a room in the journal": (): void => {
    const disk = indexed()
    damage(disk, fileOf(disk, room))
    check("damage", start(disk, post, [room]).index.get(room), undefined)
  },

  "a version without a migration takes no room from the index": (): void => {
    const disk = indexed()
    check("index", [second(null), second((old) => old)].map((game) => start(disk, game).index.live), [0, count])
  },

  "the index drops the accounts of rooms that are gone, despite a crash or a full disk": (): void => {
    for (const trouble of ["none", "crash", "full"]) {
      let write: Effect.Effect<void, JournalError> = Effect.void
      const disk = indexed(new MemoryDisk({ write: Effect.suspend(() => write), sync: Effect.void }))
      const { archive, end, index, keep, remove, saveIndex } = start(disk)
      run(archive.list({ pastAccount: "white-5", after: null, limit: count })).rooms.forEach((one, at) =>
        run(at % 2 === 0 ? remove(one.room, () => true) : keep(end(index.get(one.room)!)!))
      )
      if (trouble === "full") write = new JournalError({ reason: "disk", detail: "the disk is full" })
      run(Effect.ignore(trouble === "crash" ? start(disk).saveIndex : saveIndex))
      check("traces", mentions(disk, "white-5"), [])
    }
  },

  "pages have each matching room once, in order of name": (): void => {
    const { archive, change, index } = start(indexed())
    for (const at of [3, 33, 77]) change(`room-${at}`, { seats: [], former: { ids: ["ann"] } })
    for (const at of [4, 44]) {
      const sleeper = index.get(RoomId.make(`room-${at}`))!
      index.set({ ...sleeper, listing: { ...sleeper.listing!, status: "over" } })
    }
    const filters = [
      {},
      { account: "ann" },
      { pastAccount: "ann" },
      { status: "over" },
      { status: "asleep" },
      { account: "over" }
    ] as const
    const lengths = filters.map((filter) => {
      const found: Array<RoomId> = []
      for (let after: RoomId | null | undefined; after !== null;) {
        const page = run(archive.list({ ...filter, after: found.at(-1) ?? null, limit: 7 }))
        found.push(...page.rooms.map((one) => one.room))
        after = page.next
      }
      check("listing", found, [...index.all()].flatMap((one) => matches(one.listing!, filter) ? one.room : []).sort())
      return found.length
    })
    check("listing", lengths, [100, 19, 22, 2, 98, 0])
  }
}
