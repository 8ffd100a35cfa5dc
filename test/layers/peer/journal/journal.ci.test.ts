/** What a journal recovers after a process crash, power failure or disk failure. */
import { Effect, Layer, Logger, LogLevel } from "effect"
import { assert, describe, it } from "vitest"
import * as Replay from "../../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../../src/core/diagnosis/replay/Verify.ts"
import { FrameWriter } from "../../../../src/core/storage/journal/Frames.ts"
import * as Records from "../../../../src/core/storage/journal/Records.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as JournalOver from "../../../../src/layers/peer/journal/JournalOver.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { JournalError, type JournalService } from "../../../../src/services/storage/Journal.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { slow } from "../../../setup/slow.ts"
import { soaked } from "../../../setup/soak.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { copyOf, matchOf } from "./disks.ts"

const tally = tallyOf()
const played = matchOf(tally, 6_000)
const periodMs = 20
const stateAt = (seq: number) => played[seq - 2]?.state ?? played[0]!.before

const open = (disk: MemoryDisk, options: JournalOver.Options = {}) =>
  JournalOver.make(disk, options).pipe(
    Effect.provide(Layer.merge(ClusterConfig.layer(), CurrentGame.layer(tally))),
    Logger.withMinimumLogLevel(LogLevel.None)
  )

const foundOn = (disk: MemoryDisk) => Effect.scoped(Effect.map(open(disk), ({ found }) => found))

const play = Effect.fnUntraced(
  function*(journal: JournalService, from: number, to: number, told?: (seq: number) => void) {
    if (from === 0) journal.append(played[0]!.before, null)
    for (const { event, state } of played.slice(from, to)) {
      journal.append(state, event)
      told?.(event.seq)
      yield* Effect.sleep(periodMs)
    }
  }
)

const withSyncsOf = Effect.fnUntraced(function*(syncMs: number, options?: JournalOver.Options) {
  let delayMs = 0
  const disk = new MemoryDisk({ write: Effect.void, sync: Effect.suspend(() => Effect.sleep(delayMs)) })
  const journal = yield* open(disk, options)
  yield* play(journal, 0, 10)
  yield* Effect.sleep(2_000)
  delayMs = syncMs
  return { disk, journal }
})

const logOf = ({ files }: MemoryDisk) => [...files].find(([name]) => name.endsWith(".log"))![1]

describe("a journal", () => {
  for (const [sync, lostMsMax] of [["ack", 0], ["100ms", 100]] as const) {
    it(`with ${sync} loses nothing in a crash and at most ${lostMsMax} ms in a power failure, before each write and sync`, () =>
      VirtualTime.runSync(Effect.gen(function*() {
        const cuts: Array<{ readonly left: MemoryDisk; readonly acknowledged: number }> = []
        let newest = 0
        const cut = Effect.sync(() => {
          // There is a checkpoint at 500.
          if (newest === 0 || (newest > soaked(20, 500) && newest < 497) || newest > 515) return
          cuts.push({ left: copyOf(disk), acknowledged: Math.min(newest, journal.keptUpTo(mainRoom)) })
        })
        const disk: MemoryDisk = new MemoryDisk({ write: Effect.delay(cut, 1), sync: Effect.delay(cut, 15) })
        const journal: JournalService = yield* open(disk, { sync })
        yield* play(journal, 0, 520, (seq) => newest = seq)
        let lostMost = 0
        for (const { acknowledged, left } of cuts) {
          for (const share of [0, 0.5, 1]) {
            const after = copyOf(left)
            after.cutPower((bytes) => Math.floor(bytes * share))
            const { isWhole, rooms: [state] } = yield* foundOn(after)
            if (acknowledged === 0) continue
            assert.deepEqual([isWhole, state], [true, stateAt(state!.seq)])
            assert.isAtMost((acknowledged - state!.seq) * periodMs, share === 1 ? 0 : lostMsMax)
            lostMost = Math.max(lostMost, acknowledged - state!.seq)
          }
        }
        assert.isAbove(cuts.length, 40)
        assert.equal(lostMost > 0, sync === "100ms")
      })))
  }

  it.each(
    [
      [undefined, 100, 100],
      [undefined, 2_000, 2_000],
      ["actions", 2_000, 2_000],
      ["off", 2_000, 0]
    ] as const
  )(
    "with sync %s and a disk that syncs in %i ms holds back a lasting change for %i ms",
    (sync, syncMs, heldMs) =>
      VirtualTime.runSync(Effect.gen(function*() {
        const { journal } = yield* withSyncsOf(syncMs, { sync })
        journal.append(stateAt(20), null)
        let waitedMs = 0
        for (; journal.keptUpTo(mainRoom) < 20; waitedMs++) yield* Effect.sleep(1)
        assert.closeTo(waitedMs, heldMs, 2)
      }))
  )

  it.each([5, 100, 600, 5_000])(
    "keeps what it has acknowledged in a power cut during syncs of %i ms",
    (syncMs) =>
      VirtualTime.runSync(Effect.gen(function*() {
        const { disk, journal } = yield* withSyncsOf(syncMs)
        // The last of these changes come after a checkpoint.
        for (let seq = 20; seq < 150; seq++) {
          journal.append(stateAt(seq), null)
          while (journal.keptUpTo(mainRoom) < seq) yield* Effect.sleep(5)
          const left = copyOf(disk)
          left.cutPower(() => 0)
          assert.equal((yield* foundOn(left)).rooms[0]!.seq, seq)
          yield* play(journal, seq - 1, seq)
          yield* Effect.sleep(50)
        }
        assert.equal(journal.trouble()?.what, syncMs < 250 ? undefined : "slow")
      }))
  )

  it("shows the ticks of other rooms during a sync, and tells a waiting room when the sync has ended", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { journal } = yield* withSyncsOf(5_000)
      const room = "other" as typeof mainRoom
      let isShown = false
      journal.append({ ...stateAt(20), room }, null)
      journal.watch(Effect.sync(() => isShown = journal.keptUpTo(room) >= 20))
      yield* play(journal, 10, 15)
      assert.deepEqual([journal.keptUpTo(mainRoom), isShown], [Infinity, false])
      yield* Effect.sleep(4_800)
      assert.isFalse(isShown)
      yield* Effect.sleep(200)
      assert.isTrue(isShown)
    })))

  it("is read up to a flipped bit, and reports being incomplete until it is written again", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = new MemoryDisk()
      yield* play(yield* open(disk), 0, 30)
      const after = copyOf(disk)
      const { writes } = logOf(after)
      writes[11] = writes[11]!.with(6, writes[11]![6]! ^ 4)
      for (let start = 0; start < 2; start++) {
        assert.deepInclude(yield* foundOn(after), { isWhole: false, rooms: [stateAt(11)] })
      }
      yield* play(yield* open(after), 10, 12)
      assert.deepInclude(yield* foundOn(copyOf(after)), { isWhole: true, rooms: [stateAt(13)] })
    })))

  it("stops and reports a full disk, lets a player's clients continue, and remembers it at the next start", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      let isFull = false
      const write = Effect.suspend(() =>
        isFull ? new JournalError({ reason: "disk", detail: "no space" }) : Effect.void
      )
      const disk = new MemoryDisk({ write, sync: Effect.void })
      const journal = yield* open(disk)
      yield* play(journal, 0, 20, (seq) => isFull = seq > 10)
      assert.match(journal.trouble()!.detail, /has stopped: no space. Play continues/)
      assert.equal(journal.keptUpTo(mainRoom), Infinity)
      assert.deepInclude(yield* foundOn(copyOf(disk)), { isWhole: false, rooms: [stateAt(10)] })
    })))

  for (const refused of ["write", "sync"] as const) {
    it(`resumes with a snapshot once the disk takes a ${refused} again, and leaves no files of failed attempts`, () =>
      VirtualTime.runSync(Effect.gen(function*() {
        let isFull = false
        const refusal = Effect.suspend(() =>
          isFull ? new JournalError({ reason: "disk", detail: "no space" }) : Effect.void
        )
        const disk = new MemoryDisk({ write: Effect.void, sync: Effect.void, [refused]: refusal })
        const journal = yield* open(disk)
        yield* play(journal, 0, 600, (seq) => isFull = seq > 10)
        assert.equal(journal.trouble()?.what, "stopped")
        assert.lengthOf([...disk.files.keys()].filter((name) => name.endsWith(".log")), 1)
        isFull = false
        yield* play(journal, 600, 750)
        assert.isNull(journal.trouble())
        assert.deepInclude(yield* foundOn(copyOf(disk)), { isWhole: true, rooms: [stateAt(751)] })
        assert.isNull(verify(tally, Replay.seal(tally, yield* journal.read("main-00000007"))))
      })))
  }

  it("keeps a history that is undone as a replay of its own, from the start of the match", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const journal = yield* open(new MemoryDisk())
      yield* play(journal, 0, 700)
      const id = journal.keepUndone!(mainRoom, stateAt(1).seed)!
      journal.append(stateAt(300), null)
      yield* play(journal, 299, 320)
      assert.deepInclude((yield* journal.recordings).find((one) => one.id === id), { note: "undone" })
      const undone = Replay.seal(tally, yield* journal.read(id))
      assert.deepEqual([verify(tally, undone), undone.segments[0]!.first, undone.trailer!.seq], [null, 2, 701])
      assert.equal((yield* journal.read("main-00000007")).at(-1)!.last, 321)
    })))

  it("on a hanging disk briefly delays plain ticks, then drops its backlog and records a gap", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const running = yield* Effect.makeLatch(true)
      const journal = yield* open(new MemoryDisk({ write: running.await, sync: Effect.void }))
      yield* play(journal, 0, 10)
      yield* running.close
      yield* play(journal, 10, 15)
      assert.equal(journal.keptUpTo(mainRoom), 11)
      yield* play(journal, 15, 50)
      assert.equal(journal.keptUpTo(mainRoom), Infinity)
      yield* play(journal, 50, 5_000)
      assert.match(journal.trouble()!.detail, /slow; 4801 events/)
      yield* running.open
      yield* play(journal, 5_000, 5_010)
      assert.isNull(journal.trouble())
      assert.include(verify(tally, Replay.seal(tally, yield* journal.read("main-00000007"))), { kind: "gap", tick: 11 })
    })))

  it("warns if its disk hangs while it closes", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const [running, lines] = [yield* Effect.makeLatch(true), [] as Array<string>]
      const logger = Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => lines.push(String(message))))
      yield* JournalOver.make(new MemoryDisk({ write: running.await, sync: Effect.void }), {}).pipe(
        Effect.flatMap((journal) => play(journal, 0, 10)),
        Effect.zipRight(running.close),
        Effect.scoped,
        Effect.provide([ClusterConfig.layer(), CurrentGame.layer(tally), logger])
      )
      assert.match(lines.join("\n"), /did not respond, so this stop counts as a crash/)
    })))

  it("keeps one replay of a match across kills, up to its last event and within its size limit", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = new MemoryDisk()
      yield* play(yield* open(disk), 0, 700)
      const after = copyOf(disk)
      const journal = yield* open(after)
      yield* play(journal, 700, 1_400)
      const [{ bytes, id }] = yield* journal.recordings
      const replay = Replay.seal(tally, yield* journal.read(id))
      assert.deepEqual([verify(tally, replay), replay.segments[0]!.first, replay.trailer!.seq], [null, 2, 1_401])
      const thrifty = yield* open(copyOf(after), { keep: { bytes: bytes / 2 } })
      assert.isAtMost((yield* thrifty.recordings)[0]!.bytes, bytes / 2)
      assert.deepEqual(thrifty.found.rooms, [stateAt(1_401)])
    })))

  it("still archives everything when it stops during a checkpoint", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = new MemoryDisk({ write: Effect.void, sync: Effect.sleep(100) })
      const journal = yield* Effect.scoped(Effect.tap(open(disk), (opened) => play(opened, 0, 498)))
      const replay = Replay.seal(tally, yield* journal.read("main-00000007"))
      assert.deepEqual([verify(tally, replay), replay.segments[0]!.first, replay.trailer!.seq], [null, 2, 499])
    })))

  it("refuses another format in a sentence", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = new MemoryDisk()
      yield* Effect.scoped(Effect.flatMap(open(disk), (journal) => play(journal, 0, 5)))

      logOf(disk).writes = [
        new FrameWriter().write([Records.frameOf(tally, { ...Records.headerOf(tally), format: 3 })])
      ]
      assert.match((yield* Effect.flip(open(disk))).detail, /is in format 3, and this hostless reads formats 1 and 2/)
    })))
})

slow(it)(
  "loses nothing to a checkpoint torn at any byte, even one that starts with the end of an earlier room of that name",
  () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = new MemoryDisk()
      const journal = yield* open(disk)
      const { reign, room, seed, seq } = stateAt(1)
      journal.conclude({ room, reign, seq, seed: seed + 1, ended: true })
      yield* play(journal, 0, 10)
      const next = copyOf(disk)
      yield* foundOn(next)
      const [name, { writes: [checkpoint] }] = [...next.files].find(([name]) => name.endsWith(".log"))!
      for (let bytes = 0; bytes <= checkpoint!.length; bytes++) {
        const torn = copyOf(disk)
        yield* torn.append(name, checkpoint!.subarray(0, bytes))
        const { isWhole, rooms } = yield* foundOn(torn)
        assert.deepEqual([isWhole, rooms], [true, [played[9]!.state]], `after ${bytes} bytes`)
      }
    }))
)
