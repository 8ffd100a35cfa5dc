import { Effect } from "effect"
import { mkdtempSync, readdirSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, it, onTestFinished } from "vitest"
import { BitWriter } from "../../../src/core/codec/Bits.ts"
import * as LogReader from "../../../src/core/journal/LogReader.ts"
import { LogWriter } from "../../../src/core/journal/LogWriter.ts"
import { mayName } from "../../../src/core/journal/Mentions.ts"
import { headerOf } from "../../../src/core/journal/Records.ts"
import { without } from "../../../src/core/journal/Redaction.ts"
import * as Replay from "../../../src/core/replay/Replay.ts"
import { DeletionSet } from "../../../src/core/replica/DeletionSet.ts"
import { apply, numbered, type RoomState } from "../../../src/core/Room.ts"
import * as DesyncReportsFiles from "../../../src/layers/journal/DesyncReportsFiles.ts"
import { MemoryDisk } from "../../../src/layers/journal/JournalMemory.ts"
import * as DeletionFile from "../../../src/layers/port/DeletionFile.ts"
import * as Remains from "../../../src/layers/port/Remains.ts"
import { noNode } from "../../../src/protocol/BackendRecord.ts"
import { bucketCount, perBucketMax } from "../../../src/protocol/Deletion.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import type { Epoch, RoomId } from "../../../src/protocol/Ids.ts"
import { DesyncReports } from "../../../src/services/DesyncReports.ts"
import { gameWith } from "../../matrix/game.ts"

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
  const { start } = new LogWriter(game, [headerOf(game), { _tag: "snapshot", state: deleted }, {
    _tag: "snapshot",
    state: next
  }])
  assert.deepEqual(
    LogReader.matchesIn(LogReader.open(without(game, LogReader.open(start), ({ seed }) => seed === 1)!)),
    [next]
  )
})

it("notices an account's id at every bit", () => {
  for (let shift = 1; shift <= 8; shift++) {
    const out = new BitWriter()
    out.bits(1, shift)
    for (const byte of encodeBody(["account-ada", "7", true], "msgpack")) out.bits(byte, 8)
    const bytes = out.taken()
    assert.deepEqual(["account-ada", "7", "account-bo"].map((id) => mayName(id)(bytes)), [true, true, false])
  }
})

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
