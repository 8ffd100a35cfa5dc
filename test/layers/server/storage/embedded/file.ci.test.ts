/** The embedded storage's file: ownership, damage, crashes, a full disk, erasure and retention. */
import { Clock, Effect, Layer, Logger, LogLevel } from "effect"
import { execFileSync } from "node:child_process"
import * as Fs from "node:fs"
import { dirname, join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { assert, beforeAll, describe, inject, it, vi } from "vitest"
import * as PrivateFiles from "../../../../../src/layers/http/assets/PrivateFiles.ts"
import * as PublicFiles from "../../../../../src/layers/http/assets/PublicFiles.ts"
import * as ClusterStorageSqlite from "../../../../../src/layers/server/storage/embedded/ClusterStorageSqlite.ts"
import { copyOf } from "../../../../../src/layers/sqlite/SqliteCopy.ts"
import { encodeBody } from "../../../../../src/protocol/Frame.ts"
import { RoomId } from "../../../../../src/protocol/Ids.ts"
import type { JournalRow } from "../../../../../src/protocol/Registry.ts"
import type { ClusterStorageError } from "../../../../../src/services/cluster/ClusterStorage.ts"
import { temporaryDirectory } from "../../../../journeys/process/nodes.ts"
import { children } from "../../../../setup/children.ts"
import { slow } from "../../../../setup/slow.ts"
import { dice, group, journalOf, listingOf, open, rowOf, run, takeOver } from "../journals.ts"
import { queryFromOutside, viewFromOutside } from "./neighbours.ts"

const child = children()

const library = join(inject("scratch"), "faultyDisk.so")
beforeAll(() => {
  execFileSync("gcc", ["-shared", "-fPIC", "-o", library, join(import.meta.dirname, "faultyDisk.c")])
  vi.stubEnv("FAULTY_DISK_LIBRARY", library)
  vi.stubEnv("FAULTY_DISK_THREAD", child("sqliteThread"))
})

const place = (thread: "sqliteFaultyThread" | "sqliteThread" = "sqliteThread") => {
  const home = temporaryDirectory()
  const file = join(home, "data", "rooms.sqlite")
  const layerAt = (path: string) => ClusterStorageSqlite.layer({ file: path, thread: child(thread) })
  const files = () => [file, `${file}-wal`].filter((path) => Fs.existsSync(path))
  return {
    home,
    file,
    files,
    layerAt,
    layer: layerAt(file),
    bytes: (): Buffer => Buffer.concat(files().map((path) => Fs.readFileSync(path))),
    /** See `faultyDisk.c`. */
    set: (name: string, value: number | null): void =>
      value === null ? Fs.rmSync(join(home, name)) : Fs.writeFileSync(join(home, name), `${value}`)
  }
}

const refusalOf = async (layer: ReturnType<typeof place>["layer"]): Promise<string> => {
  const { detail, reason } = await run(Effect.flip(Effect.scoped(Layer.build(layer))))
  assert.equal(reason, "refused")
  return detail
}

const change = (sql: string) => (file: string): void => {
  const db = new DatabaseSync(file)
  db.exec(`pragma locking_mode = exclusive; ${sql}`)
  db.close()
}

const replace = (path: string, content: Buffer | string): void => {
  Fs.writeFileSync(`${path}.next`, content)
  Fs.renameSync(`${path}.next`, path)
}

describe("the embedded storage's file", () => {
  it("is private, and has one owner at a time", async () => {
    const { file, files, layer } = place()
    const first = await open(layer)
    await takeOver(first)
    assert.deepEqual([dirname(file), ...files()].map((path) => Fs.statSync(path).mode & 0o777), [0o700, 0o600, 0o600])
    assert.include(await refusalOf(layer), `${file} is in use by another process`)
    await takeOver(first)
    await first.close()
    assert.equal((await run((await open(layer)).registry)).joined, 2)
  })

  it.each<[string, (file: string) => void, RegExp]>([
    ["newer", change("pragma user_version = 2"), /has format 2.*left untouched/],
    ["from another program", change("pragma application_id = 7"), /not a storage of hostless/],
    ["text", (file) => Fs.writeFileSync(file, "my notes"), /not a storage of hostless/],
    ["empty", (file) => Fs.truncateSync(file), /damaged: the file is empty/],
    ["cut short", (file) => Fs.truncateSync(file, 3 * 4_096), /damaged/],
    ["missing beside its log", (file) => Fs.renameSync(file, `${file}-wal`), /damaged: the file is missing/],
    ["without a table", change("drop table journal"), /damaged/],
    ["without its registry", change("delete from registry"), /damaged/],
    ["spoilt in its registry", change("update registry set json = '{'"), /damaged/],
    ["newer in its registry", change("update registry set json = json_set(json, '$.format', 99)"), /has format 99/]
  ])("is refused and left alone if it is %s", async (_, spoil, message) => {
    const { bytes, file, layer } = place()
    const storage = await open(layer)
    await run(storage.append(group, [rowOf("a", await takeOver(storage), 1, true)]))
    await storage.close()
    spoil(file)
    const before = bytes()
    assert.match(await refusalOf(layer), message)
    assert.isTrue(bytes().equals(before))
  })

  it("locks other SQLite programs out, also after this process has cleared, copied or been asked to serve it", async () => {
    const { file, home, layer } = place()
    const storage = await open(layer)
    const epoch = await takeOver(storage)
    Fs.linkSync(file, join(home, "link.bin"))
    const steps: ReadonlyArray<() => unknown> = [
      () => {},
      () => run(storage.append(group, [{ ...rowOf("a", epoch, 1, true), erases: true }])),
      () => refusalOf(layer),
      () => run(Effect.scoped(copyOf(file))),
      () => PrivateFiles.startOf(join(home, "link.bin")),
      async () => assert.isNull(await PublicFiles.find(home, "link.bin"))
    ]
    for (const step of steps) {
      await step()
      assert.equal(queryFromOutside(file), "database is locked")
      assert.equal(queryFromOutside(file, { readOnly: true }), "database is locked")
    }
    await storage.close()
    assert.equal(queryFromOutside(file), "ok")
  })

  it("is refused while another SQLite program has it open", async () => {
    const { file, layer } = place()
    const first = await open(layer)
    await takeOver(first)
    await first.close()
    const closeViewer = await viewFromOutside(file)
    assert.include(await refusalOf(layer), `Cannot lock ${file}. Close the program`)
    await closeViewer()
    assert.equal((await run((await open(layer)).registry)).joined, 1)
  })

  it.each<[string, (file: string) => void, RegExp]>([
    ["log is deleted", (file) => Fs.rmSync(`${file}-wal`), /-wal was deleted or replaced.*rescued/],
    ["log is replaced", (file) => replace(`${file}-wal`, ""), /-wal was deleted or replaced.*rescued/],
    ["file is replaced", (file) => replace(file, Fs.readFileSync(file)), /sqlite was deleted, moved or replaced/]
  ])("acknowledges nothing more, and has lost nothing, once its %s", async (_, spoil, message) => {
    const { file, layer, layerAt } = place()
    const storage = await open(layer)
    const epoch = await takeOver(storage)
    const rows = [1, 2, 3].map((seq) => rowOf("a", epoch, seq, seq === 1))
    await run(storage.append(group, rows.slice(0, 2)))
    spoil(file)
    for (const write of [storage.append(group, rows.slice(2)), storage.probe!]) {
      assert.match((await run(Effect.flip<unknown, ClusterStorageError, never>(write))).detail, message)
    }
    const killed = join(temporaryDirectory(), "data")
    Fs.cpSync(dirname(file), killed, { recursive: true, filter: (path) => !path.endsWith(".owner") })
    await storage.close()
    for (const path of [join(killed, "rooms.sqlite"), file]) {
      assert.deepEqual(await journalOf(await open(layerAt(path)), "a"), rows.slice(0, 2))
    }
  })

  it("acknowledges nothing once its directory is deleted", async () => {
    const { file, layer } = place()
    const storage = await open(layer)
    const epoch = await takeOver(storage)
    Fs.rmSync(dirname(file), { recursive: true })
    const { detail } = await run(Effect.flip(storage.append(group, [rowOf("a", epoch, 1, true)])))
    assert.include(detail, `${file} was deleted`)
  })

  it("logs a checkpoint that fails, and keeps the writes", async () => {
    const { file, layer } = place()
    const warnings: Array<unknown> = []
    const logger = Logger.make(({ annotations, message }) =>
      void warnings.push([message, Object.fromEntries(annotations)])
    )
    const storage = await open(
      Layer.provide(layer, [Logger.replace(Logger.defaultLogger, logger), Logger.minimumLogLevel(LogLevel.Warning)])
    )
    const epoch = await takeOver(storage)
    // The lock does not keep out the app's own connections.
    using reader = new DatabaseSync(file)
    reader.exec("begin; select * from rooms")
    for (let seq = 1; seq <= 7; seq++) {
      assert.isTrue(await run(storage.append(group, [rowOf("a", epoch, seq, seq === 1, Buffer.alloc(1_000_000))])))
    }
    assert.lengthOf(await journalOf(storage, "a"), 7)
    const cause = `Cannot use ${file}: another connection is reading it.`
    assert.deepEqual(warnings, [[["checkpoint failed"], { file, cause }]])
  })

  it("is refused by another game", async () => {
    const layerOf = (game: string) => ClusterStorageSqlite.layer({ file, game, thread: child("sqliteThread") })
    const { file } = place()
    await (await open(layerOf("chess"))).close()
    assert.include(await refusalOf(layerOf("go")), `the game "chess", not of "go"`)
    await (await open(layerOf("chess"))).close()
  })

  it("opens in a directory whose name has the special characters of a URL", async () => {
    const { home, layerAt } = place()
    const file = join(home, "50% #1?é", "rooms.sqlite")
    const storage = await open(layerAt(file))
    await run(storage.append(group, [rowOf("a", await takeOver(storage), 1, true, "white wins")]))
    await storage.close()
    assert.include(Fs.readFileSync(file, "latin1"), "white wins")
  })

  it("keeps the rows of a room apart after millions of other rooms", async () => {
    const { file, layer } = place()
    const first = await open(layer)
    const epoch = await takeOver(first)
    await first.close()
    change("insert into rooms (id, shard_group, room) values (100000000, 'other', 'last')")(file)
    const storage = await open(layer)
    const rows = [1, 2, 3].map((seq) => rowOf("a", epoch, seq, seq === 1))
    await run(storage.append(group, rows))
    assert.deepEqual(await journalOf(storage, "a"), rows)
  })

  it("continues the write-ahead log, and ignores the lock, that the driver of earlier releases has left", async () => {
    const { file, layer, layerAt } = place()
    const first = await open(layer)
    await takeOver(first)
    await first.close()
    const earlier = new DatabaseSync(file)
    earlier.exec("pragma locking_mode = exclusive; update registry set json = json_set(json, '$.joined', 41)")
    const left = join(temporaryDirectory(), "data")
    Fs.cpSync(dirname(file), left, { recursive: true })
    Fs.mkdirSync(join(left, "rooms.sqlite.lock"))
    earlier.close()
    assert.equal((await run((await open(layerAt(join(left, "rooms.sqlite")))).registry)).joined, 41)
  })

  it("tells a damaged write-ahead log from a torn last write", async () => {
    const { file, layer, layerAt } = place()
    const running = await open(layer)
    const epoch = await takeOver(running)
    const ends: Array<number> = []
    for (let seq = 1; seq <= 20; seq++) {
      await run(running.append(group, [rowOf("a", epoch, seq, seq === 1, Buffer.alloc(seq < 20 ? 50 : 9_000, seq))]))
      ends.push(Fs.statSync(`${file}-wal`).size)
    }
    const spoiltAt = (offset: number): string => {
      const copy = join(temporaryDirectory(), "rooms.sqlite")
      Fs.copyFileSync(file, copy)
      Fs.writeFileSync(`${copy}-wal`, Fs.readFileSync(`${file}-wal`).fill(7, offset, offset + 64))
      return copy
    }
    for (const offset of [0, ends[3]!, ends[9]! + 2_000]) {
      assert.match(await refusalOf(layerAt(spoiltAt(offset))), /-wal is damaged at byte/)
    }
    const copy = spoiltAt(ends[9]! + 2_000)
    Fs.truncateSync(`${copy}-wal`, Number(/shorten that file to (\d+)/.exec(await refusalOf(layerAt(copy)))![1]))
    assert.lengthOf(await journalOf(await open(layerAt(copy)), "a"), 10)
    for (let offset = ends[18]!; offset < ends[19]!; offset += 4_120) {
      assert.isAtLeast((await journalOf(await open(layerAt(spoiltAt(offset + 100))), "a")).length, 19)
    }
  })

  it("reports a damaged room, and still reads the others", async () => {
    const { file, layer } = place()
    const first = await open(layer)
    const epoch = await takeOver(first)
    await run(first.append(group, [rowOf("a", epoch, 1, true, "white wins"), rowOf("b", epoch, 1, true)]))
    await first.close()
    Fs.writeFileSync(file, Fs.readFileSync(file, "latin1").replace("white wins", "black wins"), "latin1")
    const storage = await open(layer)
    assert.match((await run(Effect.flip(storage.journal(group, RoomId.make("a"))))).detail, /damaged.*room "a"/)
    assert.lengthOf(await journalOf(storage, "b"), 1)
  })

  it("has every acknowledged write after a power cut", async () => {
    const { home, layer, layerAt, set } = place("sqliteFaultyThread")
    set("power", 1)
    const storage = await open(layer)
    const epoch = await takeOver(storage)
    const rows: Array<JournalRow> = []
    // These pass a checkpoint.
    for (let seq = 1; seq <= 6; seq++) {
      rows.push(rowOf("a", epoch, seq, seq === 1, Buffer.alloc(1_000_000, seq)))
      await run(storage.append(group, rows.slice(-1)))
      await run(storage.rooms.groups)
      const left = join(temporaryDirectory(), "data")
      Fs.cpSync(join(home, "synced"), left, { recursive: true })
      const restarted = await open(layerAt(join(left, "rooms.sqlite")))
      assert.lengthOf(await journalOf(restarted, "a"), seq)
      await restarted.close()
    }
  })

  it("has all or nothing of an erasure after a kill at any write, and then finishes it", async () => {
    for (let writes = 1, isDone = false; !isDone; writes += 2) {
      const { bytes, layer, set } = place("sqliteFaultyThread")
      const killed = await open(layer)
      const epoch = await takeOver(killed)
      const before = ["a", "b"].map((room) => rowOf(room, epoch, 1, true, "secret".repeat(500)))
      const after = ["a", "b"].map((room) => rowOf(room, epoch, 2, true))
      await run(killed.append(group, before))
      set("die", writes)
      isDone = await run(Effect.isSuccess(killed.append(group, after.map((row) => ({ ...row, erases: true })))))
      await killed.close()
      set("die", null)

      const storage = await open(layer)
      await takeOver(storage)
      const found = [...await journalOf(storage, "a"), ...await journalOf(storage, "b")]
      const isErased = found[0]!.seq === 2
      assert.deepEqual(found, isDone || isErased ? after : before)
      assert.equal(bytes().includes("secret"), !isErased)
      await storage.close()
    }
  })

  it("names a full disk, keeps reading, and recovers", async () => {
    const { layer, set } = place("sqliteFaultyThread")
    const storage = await open(layer)
    const epoch = await takeOver(storage)
    const rows = [rowOf("a", epoch, 1, true), rowOf("a", epoch, 2, false)]
    await run(storage.append(group, rows.slice(0, 1)))
    const registry = await run(storage.registry)
    set("full", 1)
    const writes: ReadonlyArray<Effect.Effect<unknown, ClusterStorageError>> = [
      storage.append(group, [rowOf("a", epoch, 2, true), rowOf("b", epoch, 1, true)]),
      storage.commit({ _tag: "say", by: 1, what: "leaving" }),
      storage.probe!,
      storage.probe!
    ]
    for (const write of writes) {
      const { detail, reason } = await run(Effect.flip(write))
      assert.match(`${reason}: ${detail}`, /^away: .*its disk is full/)
    }
    assert.deepEqual([await journalOf(storage, "a"), await run(storage.registry)], [rows.slice(0, 1), registry])
    set("full", null)
    await run(storage.probe!)
    assert.isTrue(await run(storage.append(group, rows.slice(1))))
    assert.deepEqual([await journalOf(storage, "a"), await journalOf(storage, "b")], [rows, []])
  })

  slow(it)("holds no bytes of erased or purged rooms, however their rows have moved between pages", async () => {
    const { bytes, layer } = place()
    const storage = await open(layer)
    const epoch = await takeOver(storage)
    const draw = dice(2)
    const names = Array.from({ length: 150 }, (_, at) => RoomId.make(`r${at}`))
    const steps = 300
    for (let seq = 1; seq <= steps; seq++) {
      const rows = names.filter(() => seq === steps || draw(4) === 0).map((room) => ({
        ...rowOf(room, epoch, seq, draw(10) === 0, `<${room}>`.repeat(1 + draw(draw(50) === 0 ? 2_000 : 40))),
        ...(draw(5) === 0 && { listing: listingOf(draw(1_000), `<${room}>`, "x".repeat(1 + draw(60))) })
      }))
      await run(storage.append(group, rows))
    }
    assert.isTrue(names.every((room) => bytes().includes(`<${room}>`)))
    for (const [at, room] of names.entries()) {
      const last = rowOf(room, epoch, steps, false)
      const targets = [{ group, room, last, isSealed: true, leavesMark: false }]
      const erasure = at % 2 === 0
        ? storage.append(group, [{ ...rowOf(room, epoch, steps + 1, true), erases: true, listing: listingOf(1) }])
        : storage.rooms.purge({ group, shard: 0, epoch, targets, rows: [] })
      assert.isTrue(await run(erasure))
      await run(storage.append(group, names.slice(at + 1, at + 9).map((next) => rowOf(next, epoch, steps, false))))
      assert.notInclude(new Set(bytes().toString("latin1").match(/<r\d+>/g)), `<${room}>`)
    }
  })

  it("deletes an unlisted room 30 days after it has ended or been spent, and no other", async () => {
    const { layer } = place()
    const first = await open(layer)
    const epoch = await takeOver(first)
    const stored = (room: string, seq: number, ended: boolean) =>
      rowOf(room, epoch, seq, true, encodeBody({ room, ended }, "msgpack"))
    const listed = { ...stored("listed", 1, true), listing: listingOf(1) }
    await run(
      first.append(group, [stored("ended", 1, true), stored("idle", 1, false), stored("reused", 1, true), listed])
    )
    const spent = (room: string) => ({ ...stored(room, 1, false), isSpent: true as const })
    await run(first.append(group, [spent("rematch"), spent("spent"), { ...spent("timed"), listing: listingOf(1) }]))
    await run(first.append(group, [stored("reused", 2, false), stored("rematch", 2, false)]))
    await first.close()
    const namesAfter = async (days: number) => {
      const clock = Object.assign(Clock.make(), { unsafeCurrentTimeMillis: () => Date.now() + days * 86_400_000 })
      const storage = await open(Layer.provide(layer, Layer.setClock(clock)))
      // The cleanup starts with the storage, and the thread answers in order.
      await run(Effect.sleep(10))
      const names = await run(storage.rooms.names({ group, isUnfinished: false, after: null }))
      await storage.close()
      return names
    }
    assert.deepEqual<unknown>(await namesAfter(29), ["ended", "idle", "listed", "rematch", "reused", "spent", "timed"])
    assert.deepEqual<unknown>(await namesAfter(3_000), ["idle", "listed", "rematch", "reused", "timed"])
  })
})
