/** One contract for the journals of every cluster storage. */
import { Effect, Layer } from "effect"
import { randomBytes } from "node:crypto"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { Store } from "../../../../src/core/cluster/Store.ts"
import * as ClusterStorageSqlite from "../../../../src/layers/server/storage/embedded/ClusterStorageSqlite.ts"
import * as ClusterStoragePostgres from "../../../../src/layers/server/storage/postgres/ClusterStoragePostgres.ts"
import * as PostgresReader from "../../../../src/layers/server/storage/postgres/PostgresReader.ts"
import { type Epoch, RoomId, Seq } from "../../../../src/protocol/Ids.ts"
import { snapshotPage } from "../../../../src/protocol/JournalLimits.ts"
import { duePerPage, type JournalRow, movedEpoch } from "../../../../src/protocol/Registry.ts"
import type {
  ClusterStorage,
  ClusterStorageService,
  StorageContents
} from "../../../../src/services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { storageOver } from "../../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import { temporaryDirectory } from "../../../journeys/process/nodes.ts"
import { hasPgBouncer, hasPostgres, postgres, unusualPostgres } from "../../../journeys/process/postgres.ts"
import { children } from "../../../setup/children.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { dice, group, journalOf, listingOf, open, rowOf, run, takeOver } from "./journals.ts"

const child = children()
const game = tallyOf({ tickRate: 10, lifetime: { roomMs: 60_000 } })
const heir = "v2-1"

const inMemory = (): ClusterStorageService => storageOver(new Store(), Effect.sync)

interface Place {
  readonly layer: Layer.Layer<ClusterStorage, unknown>
  readonly fill: (contents: StorageContents) => Effect.Effect<boolean, unknown>
  readonly journals: Effect.Effect<ReadonlyArray<readonly [string, ReadonlyArray<JournalRow>]>, unknown>
}

const inSqlite = async (): Promise<Place> => {
  const options = { file: join(temporaryDirectory(), "rooms.sqlite"), thread: child("sqliteThread") }
  const { fill } = ClusterStorageSqlite
  return {
    layer: ClusterStorageSqlite.layer(options),
    fill: (contents) => fill(options, contents),
    journals: ClusterStorageSqlite.journals(options)
  }
}

const inPostgres = async (start: () => Promise<{ readonly url: string }> = postgres): Promise<Place> => {
  const { url } = await start()
  const { cluster } = Effect.runSync(Effect.provide(ClusterConfig, ClusterConfig.layer()))
  return {
    layer: Layer.provide(ClusterStoragePostgres.layer({ url }), [ClusterConfig.layer(), CurrentGame.layer(game)]),
    fill: (contents) => ClusterStoragePostgres.fill(url, `${game.name}/${cluster}`, contents),
    journals: PostgresReader.journals(url, `${game.name}/${cluster}`)
  }
}

const contract = (start: () => Promise<ClusterStorageService>): void => {
  it("keeps the rows after the last snapshot, drops late ones, and fences an old epoch", async () => {
    const storage = await start()
    const old = await takeOver(storage)
    const odd = "象'{,}"
    const rows = [rowOf("a", old, 3, true), rowOf("a", old, 4, false, ""), rowOf("a", old, 5, false)]
    for (const row of [rowOf("a", old, 1, true), rowOf("a", old, 2, false), ...rows, rowOf("a", old, 2, false)]) {
      assert.isTrue(await run(storage.append(group, [row])))
    }
    assert.deepEqual(await journalOf(storage, "a"), rows)

    const epoch = await takeOver(storage)
    const current = rowOf(odd, epoch, 1, false)
    assert.isFalse(await run(storage.append(group, [rowOf("a", old, 6, false)])))
    assert.isFalse(await run(storage.append(group, [rowOf("a", old, 6, true)])))
    assert.isFalse(await run(storage.append(group, [rowOf("a", old, 6, false), current])))
    assert.isFalse(await run(storage.append(group, [{ ...rowOf("a", epoch, 6, false), shard: 1 }])))
    assert.deepEqual([await journalOf(storage, "a"), await journalOf(storage, odd)], [rows, [current]])
  })

  it("returns a row of the largest size, and thousands of small ones", async () => {
    const storage = await start()
    const epoch = await takeOver(storage)
    const large = [1, 2].map((seq) => rowOf("large", epoch, seq, seq === 1, randomBytes(4 * 1024 * 1024)))
    const small = Array.from({ length: 3_000 }, (_, at) => rowOf("small", epoch, at + 1, at === 0))
    for (const rows of [[large[0]!], [large[1]!], small.slice(0, 1), small.slice(1)]) {
      assert.isTrue(await run(storage.append(group, rows)))
    }
    const found = await journalOf(storage, "large")
    assert.deepEqual(found.map(({ bytes }, at) => Buffer.compare(bytes, large[at]!.bytes)), [0, 0])
    assert.deepEqual(await journalOf(storage, "small"), small)
  })

  it("pages through names and due rooms", async () => {
    const storage = await start()
    const epoch = await takeOver(storage)
    const names = Array.from({ length: duePerPage + 5 }, (_, at) => RoomId.make(`r${1_000 + at}`))
    await run(storage.append(group, names.map((room) => ({ ...rowOf(room, epoch, 1, true), listing: listingOf(7) }))))
    await run(storage.append(group, names.slice(2).map((room) => rowOf(room, epoch, 2, false))))
    for (const [isUnfinished, all] of [[false, names], [true, names.slice(2)]] as const) {
      const first = await run(storage.rooms.names({ group, isUnfinished, after: null }))
      const second = await run(storage.rooms.names({ group, isUnfinished, after: first.at(-1)! }))
      assert.deepEqual([first, second], [all.slice(0, duePerPage), all.slice(duePerPage)])
    }
    const first = await run(storage.rooms.due({ group, untilMs: 7, after: null }))
    const second = await run(storage.rooms.due({ group, untilMs: 7, after: first.at(-1)! }))
    assert.deepEqual([first.length, [...first, ...second].map(({ room }) => room)], [duePerPage, names])
    assert.isEmpty(await run(storage.rooms.due({ group, untilMs: 6, after: null })))
  })

  it("a snapshot has every name once, with all its groups, whatever is written meanwhile", async () => {
    const storage = await start()
    const epoch = await takeOver(storage)
    const later = await takeOver(storage, heir)
    const names = Array.from(
      { length: 2 * snapshotPage.names + 5 },
      (_, at) => `${["r", "象", "😀", "ｚ"][at % 4]}${at}`
    )
    const bytesOf = (at: number) => at % 100 === 0 ? randomBytes(300 * 1024) : `room ${at}`
    await run(storage.append(group, names.map((room, at) => rowOf(room, epoch, 1, true, bytesOf(at)))))
    await run(storage.append(group, names.map((room) => rowOf(room, epoch, 2, false))))
    await run(storage.append(heir, names.slice(100).map((room) => rowOf(room, later, 3, true))))
    const pages = await run(Effect.scoped(Effect.gen(function*() {
      const snapshot = yield* storage.snapshot
      const found = []
      for (let after = ""; found.at(-1)?.length !== 0; after = found.at(-1)!.at(-1)?.room ?? "") {
        yield* storage.append(group, [...names, "new"].map((room) => rowOf(room, epoch, 4 + found.length, true)))
        found.push(yield* snapshot.journals(after))
      }
      return found
    })))
    const described = pages.flat().map((one) => `${one.group} ${one.room} ${one.rows.map(({ seq }) => seq)}`)
    assert.sameMembers(described, [
      ...names.map((room) => `${group} ${room} 1,2`),
      ...names.slice(100).map((room) => `${heir} ${room} 3`)
    ])
    const namesOfPages = pages.flatMap((page) => [...new Set(page.map(({ room }) => room))])
    assert.lengthOf(namesOfPages, names.length)
  })

  it("moves a room once, from the row that was read, and keeps late writes out of a purged one", async () => {
    const storage = await start()
    const { purge, transfer } = storage.rooms
    const epoch = await takeOver(storage)
    const row = rowOf("a", await takeOver(storage, heir), 5, true)
    const stored = ["a", "b"].map((room) => rowOf(room, epoch, 5, true))
    await run(storage.append(group, stored))
    const last = { shard: 0, epoch, seq: Seq.make(5) }
    const move = { from: group, last, isSealed: true, to: heir, row }
    for (const wrong of [{ isSealed: false }, { last: { ...last, seq: Seq.make(4) } }, { row: { ...row, epoch } }]) {
      assert.isFalse(await run(transfer({ ...move, ...wrong })))
    }
    assert.deepEqual([await run(transfer(move)), await run(transfer(move))], [true, false])
    const targets = [{ group, room: RoomId.make("b"), last, isSealed: true, leavesMark: true }]
    assert.isFalse(await run(purge({ group, shard: 0, epoch: row.epoch, targets, rows: [] })))
    assert.isTrue(await run(purge({ group, shard: 0, epoch, targets, rows: [] })))
    for (const isSnapshot of [false, true]) {
      await run(storage.append(group, ["a", "b"].map((room) => rowOf(room, epoch, 6, isSnapshot))))
    }
    const epochsOf = async (room: string, of: string) => (await journalOf(storage, room, of)).map((one) => one.epoch)
    assert.deepEqual(
      [await epochsOf("a", group), await epochsOf("b", group), await epochsOf("a", heir)],
      [[epoch, movedEpoch], [movedEpoch], [row.epoch]]
    )
  })
}

const groups = [group, heir]
const rooms = ["a", "b", "c", "d", "e"].map((name) => RoomId.make(name))
const accounts = ["ada", "bo\u0000", "象"]

/** All that a runner can find out. */
const viewOf = async (storage: ClusterStorageService) => {
  const { due, listed, names, search } = storage.rooms
  const searches = [{}, { account: "ada" }, { containing: Buffer.from("3") }, { after: rooms[0]!, before: rooms[3]! }]
  const ordered = <A>(all: ReadonlyArray<A>): ReadonlyArray<string> => all.map((one) => JSON.stringify(one)).sort()
  const found: Array<unknown> = [(await run(storage.rooms.groups)).toSorted(), await run(storage.registry)]
  for (const of of groups) {
    for (const room of rooms) found.push(await journalOf(storage, room, of))
    for (const isUnfinished of [false, true]) found.push(await run(names({ group: of, isUnfinished, after: null })))
    found.push(await run(due({ group: of, untilMs: 5, after: null })))
  }
  for (const account of accounts) {
    found.push(ordered((await run(listed(account))).map(({ listing, room }) => [room, listing.wakeAtMs])))
  }
  for (const more of searches) {
    const page = await run(search({ groups, after: null, limit: 3, ...more }))
    found.push(page.next, ordered(page.found.map((one) => [one.group, one.room, one.listing?.wakeAtMs])))
  }
  return found
}

/** Does the same random writes on both. */
const play = async (model: ClusterStorageService, storage: ClusterStorageService, steps: number): Promise<void> => {
  const draw = dice(1)
  const epochs: Record<string, Epoch> = {}
  const both = async <A>(request: (one: ClusterStorageService) => Promise<A>): Promise<A> => {
    const expected = await request(model)
    assert.deepEqual(await request(storage), expected)
    return expected
  }
  for (const of of groups) epochs[of] = await both((one) => takeOver(one, of))
  for (let seq = 1; seq <= steps; seq++) {
    const from = groups[draw(2)]!
    const to = groups[draw(2)]!
    const room = rooms[draw(rooms.length)]!
    const next = (name: RoomId, of: string, isSnapshot: boolean): JournalRow => ({
      ...rowOf(name, epochs[of]! - Number(draw(12) === 0) as Epoch, seq, isSnapshot),
      ...(draw(4) === 0 && { listing: listingOf(draw(8) || null, ...accounts.filter(() => draw(2) === 0)) })
    })
    const found = (await journalOf(model, room, from)).at(-1)
    const last = found && { shard: 0, epoch: found.epoch, seq: found.seq }
    const kind = draw(12)
    if (kind === 0) epochs[from] = await both((one) => takeOver(one, from))
    else if (kind <= 2 && last) {
      const transfer = { from, last, isSealed: draw(4) > 0, to, row: next(room, to, true) }
      await both((one) => run(one.rooms.transfer(transfer)))
    } else if (kind <= 4 && last) {
      const targets = [{ group: from, room, last, isSealed: draw(4) > 0, leavesMark: draw(3) === 0 }]
      await both((one) => run(one.rooms.purge({ group: to, shard: 0, epoch: epochs[to]!, targets, rows: [] })))
    } else {
      const rows = rooms.filter(() => draw(3) === 0).map((name) => next(name, from, draw(5) === 0))
      await both((one) => run(one.append(from, rows)))
    }
    if (seq % 5 === 0) await both(viewOf)
  }
}

describe("the virtual database", () => contract(async () => inMemory()))

for (
  const [name, start, isThere] of [
    ["SQLite", inSqlite, true],
    ["PostgreSQL", inPostgres, hasPostgres],
    [
      "PostgreSQL with unusual settings, behind PgBouncer",
      () => inPostgres(() => unusualPostgres(2)),
      hasPostgres && hasPgBouncer
    ]
  ] as const
) {
  describe.skipIf(!isThere)(`a storage in ${name} (skipped where none is installed)`, () => {
    contract(async () => open((await start()).layer))

    it("answers as the virtual database does after random writes, also once it is opened again", async () => {
      const { layer } = await start()
      const model = inMemory()
      const storage = await open(layer)
      await play(model, storage, 400)
      await storage.close()
      assert.deepEqual(await viewOf(await open(layer)), await viewOf(model))
    })

    it("is filled once, with rows of any epoch", async () => {
      const { fill, journals, layer } = await start()
      const store = new Store()
      const model = storageOver(store, Effect.sync)
      await play(model, inMemory(), 100)
      const stored = [...store.journals].map(([key, rows]) => (
        { group: key.split("/")[0]!, rows, listing: store.listings.get(key) ?? null }
      ))
      assert.isTrue(await run(fill({ registry: store.registry, rooms: stored })))
      const other = { group, rows: [rowOf("z", movedEpoch, 1, true)], listing: listingOf(1) }
      assert.isFalse(await run(fill({ registry: store.registry, rooms: [other] })))
      assert.sameMembers(
        (await run(journals)).map(([of, rows]) => `${of}/${rows[0]!.room} ${rows.length}`),
        [...store.journals].map(([key, rows]) => `${key} ${rows.length}`)
      )
      assert.deepEqual(await viewOf(await open(layer)), await viewOf(model))
    })
  })
}

it.skipIf(!hasPostgres || !hasPgBouncer)(
  "a snapshot gives way if it would take a pooler's only connection",
  async () => {
    const storage = await open((await inPostgres(unusualPostgres)).layer)
    const epoch = await takeOver(storage)
    const { detail } = await run(Effect.flip(Effect.scoped(storage.snapshot)))
    assert.match(detail, /pooler, give it one more connection/)
    await run(storage.append(group, [rowOf("a", epoch, 1, true)]))
  }
)
