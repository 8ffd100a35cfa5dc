/** A journal that is opened by a newer version of its game. */
import { Effect, Layer, Logger, LogLevel, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { after } from "../../../src/core/journal/Recorded.ts"
import type { Draft, RoomState } from "../../../src/core/Room.ts"
import { numbered } from "../../../src/core/Room.ts"
import { headOf } from "../../../src/core/RoomStore.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import * as NodeIdentityFixed from "../../../src/layers/identity/NodeIdentityFixed.ts"
import { type Disk, idOf as matchId } from "../../../src/layers/journal/Disk.ts"
import { MemoryDisk } from "../../../src/layers/journal/JournalMemory.ts"
import * as JournalOver from "../../../src/layers/journal/JournalOver.ts"
import { recordings } from "../../../src/layers/journal/Reading.ts"
import { RoomId, SeatId, type Seq } from "../../../src/protocol/Ids.ts"
import { ClusterConfig } from "../../../src/services/ClusterConfig.ts"
import { CurrentGame } from "../../../src/services/CurrentGame.ts"
import type { JournalService } from "../../../src/services/Journal.ts"
import { history } from "../../../src/simulation/BotMatch.ts"
import * as VirtualTime from "../../../src/simulation/time/VirtualTime.ts"
import { idOf } from "../../cluster/cluster.ts"
import { tallyAt, tallyOf } from "../../cluster/tally.ts"

const [v1, v2, v3] = [tallyOf(), tallyAt(2), tallyAt(3)]
const main = [...history(v1, 1, 5)].at(-1)!.state
const side: RoomState = { ...main, room: RoomId.make("side"), game: { ...main.game as object, mark: 13 } }
const unlucky = (version: number) =>
  tallyAt(version, (state) => state.mark === 13 ? { ...state, upgrades: "one" } : { ...state, upgrades: 1 })

const copyOf = (disk: MemoryDisk): MemoryDisk => {
  const copy = new MemoryDisk()
  for (const [name, file] of disk.files) copy.files.set(name, { ...file, writes: [...file.writes] })
  return copy
}

interface Start extends JournalOver.Options {
  readonly play?: (journal: JournalService, game: AnyGame) => Effect.Effect<unknown>
  readonly cluster?: string
  readonly isTab?: boolean
}

/** Opens the journal, plays and stops cleanly. `killed` is the disk just before the stop. */
const run = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, { cluster, play, ...options }: Start = {}) {
  const warnings: Array<string> = []
  const journal = yield* JournalOver.make(disk, options).pipe(Effect.provide([
    ClusterConfig.layer({ cluster: cluster ?? "lan" }),
    CurrentGame.layer(game),
    NodeIdentityFixed.layer({ peerId: idOf(1) }),
    Layer.merge(
      Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => warnings.push(String(message)))),
      Logger.minimumLogLevel(LogLevel.Warning)
    )
  ]))
  yield* play?.(journal, game) ?? Effect.void
  yield* Effect.sleep(1)
  const { isWhole, rooms } = journal.found
  return {
    isWhole,
    rooms,
    /** Each room's name, last event and number of migrations. */
    summary: rooms.map(({ game, room, seq }) =>
      `${room} +${seq - main.seq} ${(game as { upgrades?: number }).upgrades ?? 0}`
    ).sort(),
    warnings: warnings.join("\n"),
    killed: disk instanceof MemoryDisk ? copyOf(disk) : new MemoryDisk()
  }
}, Effect.scoped)

const tick: Draft = { _tag: "tick", inputs: [] }
const ticks = (length: number): ReadonlyArray<Draft> => Array.from({ length }, () => tick)

/** Applies the events to these rooms, or else to those that were found. */
const playing = (drafts: number | ReadonlyArray<Draft>, ...fresh: ReadonlyArray<RoomState>): Start => ({
  play: Effect.fnUntraced(function*(journal, game) {
    for (const state of fresh) journal.append(state, null)
    const rooms = [...fresh.length > 0 ? fresh : journal.found.rooms]
    for (const draft of typeof drafts === "number" ? ticks(drafts) : drafts) {
      yield* Effect.sleep(16)
      rooms.forEach((state, at) => {
        const event = numbered(draft, state)
        journal.append(rooms[at] = after(game, state, event), event)
      })
    }
  })
})

// oxlint-disable-next-line typescript/no-explicit-any -- the body of an `Effect.gen`
type Steps = Generator<any, void, any>

const test = (name: string, body: (disk: MemoryDisk) => Steps) =>
  it(name, () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = new MemoryDisk()
      yield* run(disk, v1, playing(10, main, side))
      yield* body(disk)
    }) as Effect.Effect<void>))

describe("the journal of an older version", () => {
  test("continues where it stopped, and is migrated once", function*(disk) {
    const first = yield* run(disk, v2, playing(3))
    assert.deepInclude(first, { summary: ["main +10 1", "side +10 1"], warnings: "", isWhole: true })
    assert.deepEqual(first.rooms[0].seats, main.seats)
    assert.deepInclude(yield* run(disk, v2), { summary: ["main +13 1", "side +13 1"], warnings: "", isWhole: true })
    assert.deepInclude(yield* run(disk, v3), { summary: ["main +13 2", "side +13 2"], warnings: "", isWhole: true })
  })

  test("is listed as set aside only for the matches that do not continue", function*(disk) {
    const listed = Effect.map(recordings(disk), (all) => all.map(({ id, note }) => `${id} ${note}`).sort())
    const [ofMain, ofSide] = [main, side].map(matchId)
    yield* run(disk, v1, playing(0, side))
    const rival = { ...side, seed: 5, seq: main.seq + 900 as Seq, game: { ...main.game as object, upgrades: 1 } }
    yield* run(disk, unlucky(2), playing(0, rival))
    assert.includeMembers(yield* listed, [`${ofMain} undefined`, `${ofSide} aside`])
    assert.match((yield* run(disk, v2)).warnings, /same name/)
    assert.includeMembers(yield* listed, [`${ofMain} undefined`, `${ofSide} aside`])
  })

  test("crosses several versions at once", function*(disk) {
    assert.deepEqual((yield* run(disk, v3)).summary, ["main +10 2", "side +10 2"])
  })

  test("is migrated after a start without the migration has set it aside", function*(disk) {
    assert.isEmpty((yield* run(disk, { ...v1, version: 2 })).rooms)
    assert.deepEqual((yield* run(disk, v2)).summary, ["main +10 1", "side +10 1"])
  })

  test("is migrated after a start whose State had changed without a new version", function*(disk) {
    const forgot: AnyGame = { ...v2, version: 1, migrations: undefined, lifetime: { roomMs: 1e9 } }
    const game = { ...main.game as object, upgrades: 0 }
    const opened = [{ ...main, seed: 5, seats: [], game }, { ...main, room: RoomId.make("new"), game }]
    const first = yield* run(disk, forgot, { ...playing(1, ...opened), keep: { bytes: 1 } })
    assert.match(first.warnings, /upgrades: is missing.*raise "version"/)
    yield* run(disk, forgot, { keep: { bytes: 1 } })
    const strict = tallyAt(2, (old) => "upgrades" in old ? null : { ...old, upgrades: 1 })
    for (let start = 0; start < 2; start++) {
      const { summary, warnings } = yield* run(disk, strict)
      assert.deepEqual(summary, ["main +10 1", "side +10 1"])
      assert.match(warnings, /Room "new" cannot be migrated.*version 1 has run with two different schemas/)
      assert.notMatch(warnings, /Room "main" cannot/)
    }
    assert.include((yield* run(disk, v2)).summary, "new +1 1")
  })

  test("supplies only the rooms that a changed State rejected", function*(disk) {
    const State = v1.State.pipe(Schema.filter((state) => (state as { mark?: number }).mark !== 13))
    yield* run(disk, v1, playing(0, side, { ...main, room: RoomId.make("gone") }))
    const play = (journal: JournalService) => Effect.sync(() => journal.release!(RoomId.make("gone")))
    assert.lengthOf((yield* run(disk, { ...v1, State }, { play })).rooms, 2)
    assert.deepInclude(yield* run(disk, v2), { summary: ["main +10 1", "side +0 1"], warnings: "" })
  })

  test("is not migrated into another cluster", function*(disk) {
    assert.isEmpty((yield* run(disk, v2, { cluster: "class" })).rooms)
    assert.lengthOf((yield* run(disk, v2)).rooms, 2)
  })

  test("does not bring back a room that has ended, even if its name has been used since", function*(disk) {
    const conclude = (journal: JournalService, seed: number) => journal.conclude({ ...headOf(side), seed, ended: true })
    yield* run(disk, v2, { play: (journal) => Effect.sync(() => [side.seed, 99].map((n) => conclude(journal, n))) })
    assert.deepEqual((yield* run(disk, v2)).summary, ["main +10 1"])
    assert.deepEqual((yield* run(disk, v3)).summary, ["main +10 2"])
  })

  test("undoes a bad update, and a later version continues from there", function*(disk) {
    yield* run(disk, v2, playing(30))
    assert.deepEqual((yield* run(disk, v1, playing(2))).summary, ["main +10 0", "side +10 0"])
    assert.deepInclude(yield* run(disk, v3), { summary: ["main +12 2", "side +12 2"], warnings: "" })
    assert.lengthOf([...disk.files.keys()].filter((name) => name.endsWith(".migrated")), 2)
  })

  test("loses no newer play if the old version was started by mistake", function*(disk) {
    yield* run(disk, v2, playing(30))
    yield* run(disk, v1, playing(2))
    assert.deepEqual((yield* run(disk, v2)).summary, ["main +40 1", "side +40 1"])
  })

  test("is migrated again if the old version has played on", function*(disk) {
    yield* run(disk, v2)
    yield* run(disk, v1, playing(2))
    assert.deepEqual((yield* run(disk, v2)).summary, ["main +12 1", "side +12 1"])
  })

  for (const corrected of [v2, v3]) {
    test(`keeps a room that fails, beyond retention, until version ${corrected.version} is correct`, function*(disk) {
      yield* run(disk, v1, playing(0, side))
      const bytes = yield* disk.read([...disk.files.keys()].find((name) => name.endsWith(".log"))!)
      for (const summary of [["main +10 1"], ["main +11 1"]]) {
        const broken = yield* run(disk, unlucky(2), { ...playing(1), keep: { bytes: 1 } })
        assert.deepEqual(broken.summary, summary)
        assert.match(broken.warnings, /Room "side" cannot be migrated from version 1 to 2.*upgrades/)
        assert.deepEqual(yield* disk.read(/kept as (\S+)/.exec(broken.warnings)![1]!), bytes)
      }
      const count = corrected.version - 1
      assert.deepInclude(yield* run(disk, corrected), {
        summary: [`main +12 ${count}`, `side +0 ${count}`],
        warnings: ""
      })
    })
  }

  for (
    const [seats, summary, warning] of [[[], "side +0 1", /replaced/], [
      main.seats,
      "side +900 1",
      /same name/
    ]] as const
  ) {
    test(`weighs a corrected room against a longer one of its name with ${seats.length} players`, function*(disk) {
      yield* run(disk, v1, playing(0, side))
      const game = { ...main.game as object, upgrades: 1 }
      yield* run(disk, unlucky(2), playing(0, { ...side, seed: 5, seq: main.seq + 900 as Seq, seats, game }))
      const corrected = yield* run(disk, v2)
      assert.include(corrected.summary, summary)
      assert.match(corrected.warnings, warning)
      assert.deepInclude(yield* run(disk, v2), { summary: corrected.summary, warnings: "" })
    })
  }

  test("waits after a crash until the old version has been started and stopped", function*(disk) {
    const { killed } = yield* run(disk, v1, playing(4))
    const early = yield* run(killed, v2)
    assert.deepInclude(early, { rooms: [], isWhole: false })
    assert.match(early.warnings, /rooms "main", "side".*did not stop cleanly.*start version 1 once/)
    yield* run(killed, v1)
    assert.deepInclude(yield* run(killed, v2), { summary: ["main +14 1", "side +14 1"], warnings: "" })
  })

  test("is no longer mentioned after a crash once other nodes have supplied the match", function*(disk) {
    const { killed } = yield* run(disk, v1, playing(4))
    yield* run(killed, v2, playing(0, ...(yield* run(disk, v2)).rooms))
    assert.deepInclude(yield* run(killed, v2), { summary: ["main +14 1", "side +14 1"], warnings: "" })
  })

  test("is wholly old or wholly new after a power cut at any step", function*(disk) {
    const cuts: Array<MemoryDisk> = []
    const watched = <A extends Array<unknown>, B>(step: (...all: A) => Effect.Effect<void, B>) => (...all: A) =>
      Effect.tap(step(...all), () => {
        for (const share of [0, 0.3, 0.9, 1]) {
          cuts[cuts.push(copyOf(disk)) - 1]!.cutPower((bytes) => Math.floor(bytes * share))
        }
      })
    yield* run({ ...disk, append: watched(disk.append), sync: watched(disk.sync), remove: watched(disk.remove) }, v2)
    assert.isAbove(cuts.length, 30)
    for (const cut of cuts) {
      for (const game of [v1, v2, v3]) {
        const count = game.version - 1
        assert.deepEqual((yield* run(copyOf(cut), game)).summary, [`main +10 ${count}`, `side +10 ${count}`])
      }
    }
  })

  test("in a tab that is killed has every event but the last ticks", function*(disk) {
    const away: Draft = { _tag: "away", seat: SeatId.make(1) }
    for (const [drafts, seq] of [[[tick, tick, away, tick, tick], 13], [ticks(20), 27]] as const) {
      const { killed } = yield* run(copyOf(disk), v1, { ...playing(drafts), isTab: true })
      assert.deepInclude(yield* run(copyOf(killed), v2), {
        summary: [`main +${seq} 1`, `side +${seq} 1`],
        warnings: ""
      })
      assert.equal((yield* run(killed, v1)).rooms[0].seq, main.seq + 10 + drafts.length)
    }
  })
})
