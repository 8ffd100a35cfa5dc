import { Effect } from "effect"
import { mkdtempSync, readdirSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, it, onTestFinished } from "vitest"
import * as Replay from "../../../../src/core/diagnosis/replay/Replay.ts"
import { DeletionSet } from "../../../../src/core/replication/replica/DeletionSet.ts"
import { apply, numbered, type RoomState } from "../../../../src/core/room/Room.ts"
import * as LogReader from "../../../../src/core/storage/journal/LogReader.ts"
import { LogWriter } from "../../../../src/core/storage/journal/LogWriter.ts"
import { headerOf } from "../../../../src/core/storage/journal/Records.ts"
import { without } from "../../../../src/core/storage/journal/Redaction.ts"
import { ArchiveIndex } from "../../../../src/layers/peer/journal/ArchiveIndex.ts"
import * as DesyncReportsFiles from "../../../../src/layers/peer/journal/DesyncReportsFiles.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as DeletionFile from "../../../../src/layers/peer/port/DeletionFile.ts"
import * as Remains from "../../../../src/layers/peer/port/Remains.ts"
import { noNode } from "../../../../src/protocol/BackendRecord.ts"
import { bucketCount, perBucketMax } from "../../../../src/protocol/Deletion.ts"
import type { Epoch, RoomId } from "../../../../src/protocol/Ids.ts"
import { DesyncReports } from "../../../../src/services/storage/DesyncReports.ts"
import { gameWith } from "../../../matrix/game.ts"

const [game, room, reign] = [gameWith([]), "table" as RoomId, { epoch: 1 as Epoch, host: noNode }]
const deletion = (number: number) => ({ room: `room-${number}` as RoomId, seed: 7, number })
const played = (seed: number, account: string): RoomState => (
  {
    ...apply(game, null, numbered({ _tag: "opened", room, seed }, null), reign) as RoomState,
    former: { ids: [account] }
  }
)

it("remembers the latest 100,000 deletions, and does not learn a forgotten one again", () => {
  const set = new DeletionSet()
  for (let number = 1; number <= 150_000; number++) set.add(deletion(number))
  assert.equal(set.size, bucketCount * perBucketMax)
  assert.isAtMost(Math.max(...set.buckets.map(([oldest]) => oldest!.number)), 50_000)
  assert.deepEqual([set.add(deletion(1)), set.has(deletion(1)), set.has(deletion(50_000))], [false, false, true])
})

it("continues its file after a torn write", () =>
  Effect.runSync(Effect.gen(function*() {
    const disk = new MemoryDisk()
    for (const number of [2, 1, 3]) {
      const file = yield* DeletionFile.open(disk, "lan")
      file.add(deletion(number))
      file.swept(deletion(1))
      yield* file.flush
      for (const name of disk.files.keys()) yield* disk.append(name, Buffer.from("\n{\"room\":"))
    }
    const { set, unswept } = yield* DeletionFile.open(disk, "lan")
    assert.equal(set.size, 3)
    assert.sameDeepMembers([...unswept()], [deletion(2), deletion(3)])
  })))

it("keeps the next match of a deleted room's name in a log", () => {
  const [deleted, next] = [played(1, "account-ada"), played(2, "account-bo")]
  const { start } = new LogWriter(game, [
    headerOf(game),
    { _tag: "snapshot", state: deleted },
    { _tag: "snapshot", state: next }
  ])
  assert.deepEqual(
    LogReader.matchesIn(LogReader.open(without(game, LogReader.open(start), ({ seed }) => seed === 1, false)!)),
    [next]
  )
})

it("reads a replay only once to find its accounts, even across a restart", () =>
  Effect.runSync(Effect.gen(function*() {
    const disk = new MemoryDisk()
    const write = (name: string, text: string) => disk.append(name, Buffer.from(text))
    const read: Array<string> = []
    const accountsIn = (file: Uint8Array) => {
      read.push(Buffer.from(file).toString())
      return read.at(-1)!.split(" ")
    }
    const restarted = Effect.map(disk.list, (all) => new ArchiveIndex(disk, new Map(all.map((one) => [one.name, one]))))
    yield* Effect.all([write("1.a.room", "account-ada account-bo"), write("2.b.room", "account-cy")])
    assert.deepEqual(yield* (yield* restarted).search("account-ada", accountsIn), ["1.a.room"])
    assert.lengthOf(read.splice(0), 2)
    assert.notInclude(Buffer.from(yield* disk.read("accounts.index")).toString(), "account")

    // A crash has torn the index, and has left a replay ahead of it.
    yield* Effect.all([write("accounts.index", "\n[17,"), write("2.b.room", " account-ada")])
    assert.deepEqual(yield* (yield* restarted).search("account-ada", accountsIn), ["1.a.room", "2.b.room"])
    assert.deepEqual(read.splice(0), ["account-cy account-ada"])
    assert.deepEqual(yield* (yield* restarted).search("account-cy", accountsIn), ["2.b.room"])
    assert.isEmpty(read)
  })))

it("finds and removes a desync report", () => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-desyncs-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const before = played(1, "account-ada")
  const event = numbered({ _tag: "tick", inputs: [] }, before)
  const state = apply(game, before, event, reign) as RoomState
  return Effect.gen(function*() {
    const { keep, retain } = yield* DesyncReports
    yield* keep(Replay.encode(game, Replay.ofDesync(game, [{ before, event, state }], state)))
    const reports = Remains.inDesyncReports(game, { keep, retain: retain! })
    yield* reports.remove(new Set([room]), ({ seed }) => seed === 2)
    assert.deepEqual(yield* reports.find({ account: "account-ada" }), [{ room, seed: 1 }])
    yield* reports.remove(new Set([room]), ({ seed }) => seed === 1)
    assert.isEmpty(readdirSync(directory))
  }).pipe(Effect.provide(DesyncReportsFiles.layer(directory)), Effect.runPromise)
})
