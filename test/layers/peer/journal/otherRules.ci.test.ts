/** A journal that is opened by other rules than those that wrote it. */
import { Effect, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { rulesOf } from "../../../../src/core/host/RulesId.ts"
import { headOf } from "../../../../src/core/replication/RoomStore.ts"
import type { RoomState } from "../../../../src/core/room/Room.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { migrate } from "../../../../src/games/Migrate.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { tagOf } from "../../../../src/layers/peer/journal/Owner.ts"
import { RoomId, type Seq } from "../../../../src/protocol/Ids.ts"
import { tallyAt, tallyOf } from "../../node/mesh/tally.ts"
import { copyOf, matchOf } from "./disks.ts"
import {
  asDefined,
  away,
  changeOf,
  diskWith,
  edition,
  legacyLog,
  playing,
  run,
  tallyWithFormerRules,
  tick,
  ticks
} from "./starts.ts"

const [v1, v2, v3] = [edition(tallyOf(), "first"), tallyAt(2), tallyAt(3)]
const forgot = tallyAt(2, undefined, { migrations: {} })
const main = matchOf(v1, 5).at(-1)!.state
const side: RoomState = { ...main, room: RoomId.make("side") }

/** Each room's name, last event and version. */
const summary = ({ rooms }: { readonly rooms: ReadonlyArray<RoomState> }): string =>
  rooms.map(({ room, rules, seq }) => `${room} +${seq - main.seq} v${rules!.version}`).sort().join(", ")

const crashed = (): MemoryDisk => run(new MemoryDisk(), v1, playing([tick, away], main, side)).killed
const both = "main +2 v1, side +2 v1"

/** The disk after a power cut at each step of a start. */
const cutsOf = (disk: MemoryDisk, game: AnyGame): ReadonlyArray<MemoryDisk> => {
  const cuts: Array<MemoryDisk> = []
  const watched = <A extends Array<unknown>, B>(step: (...all: A) => Effect.Effect<void, B>) => (...all: A) =>
    Effect.tap(step(...all), () => {
      for (const share of [0, 0.6, 1]) cuts[cuts.push(copyOf(disk)) - 1]!.cutPower((bytes) => Math.floor(bytes * share))
    })
  disk.cutPower((bytes) => bytes)
  run({ ...disk, append: watched(disk.append), sync: watched(disk.sync), remove: watched(disk.remove) }, game)
  return cuts
}

describe("a log of related rules", () => {
  it.each<[string, AnyGame]>([
    ["a later version", v3],
    ["edited code", edition(v1, "second")],
    ["another Input schema", edition(tallyOf({ Input: Schema.Literal("x", "y") }), "first")],
    [
      "another State schema",
      edition(
        tallyOf({ State: Schema.Struct({ other: Schema.Int }), setup: () => ({ other: 0 }), scores: () => ({}) }),
        "first"
      )
    ]
  ])("is continued as it is by %s", (_, game) => {
    const [disk, { rooms }] = [crashed(), run(crashed(), v1)]
    for (const one of [game, game, v1]) assert.deepInclude(run(disk, one), { rooms, isWhole: true, warnings: "" })
  })

  it("is continued by an earlier version, and the later one learns that it has been away", () => {
    const disk = crashed()
    assert.isUndefined(run(disk, v3, playing(ticks(2))).returned)
    assert.equal(summary(run(disk, v1)), "main +5 v3, side +5 v3")
    assert.deepEqual([v1, v3, v3].map((game) => run(disk, game).returned?.above), [undefined, 1, 1])
  })

  it("is continued by a version that is related only to its rooms", () => {
    const disk = crashed()
    run(disk, v2, playing([]))
    run(disk, v1)
    const fromV2 = tallyAt(3, undefined, { migrations: { 2: (old) => old } })
    assert.equal(summary(run(disk, fromV2)), "main +3 v2, side +3 v2")
  })

  it("is not continued in another cluster", () => {
    const disk = crashed()
    assert.deepEqual([run(disk, v2, { cluster: "class" }), run(disk, v2)].map(summary), ["", both])
  })

  it("survives a power cut at any step of a start", () => {
    const cuts = [cutsOf(crashed(), v2), cutsOf(crashed(), forgot), cutsOf(run(crashed(), forgot).killed, v2)].flat()
    assert.isAbove(cuts.length, 60)
    for (const cut of cuts) for (const game of [v1, v2]) assert.equal(summary(run(copyOf(cut), game)), both)
  })
})

describe("once a forgotten migration is added", () => {
  const rival = { ...matchOf(forgot, 1)[0]!.state, seed: 5, seq: main.seq + 900 as Seq }

  it.each([[[], both], [main.seats, "main +900 v2, side +2 v1"]])(
    "a match with players returns, unless a longer one has some",
    (seats, expected) => {
      const disk = crashed()
      assert.isEmpty(run(disk, forgot, playing([], { ...rival, seats })).rooms)
      const [first, second] = [run(disk, v2), run(disk, v2)]
      assert.match(first.warnings, /room "main", where another match of the same name continues/)
      assert.deepEqual([summary(first), summary(second), second.warnings], [expected, expected, ""])
    }
  )

  it("a match returns only once, even if it ends and its name is used again", () => {
    const disk = run(crashed(), forgot).killed
    run(disk, v2, {
      play: (journal) =>
        Effect.sync(() => [side.seed, 99].map((seed) => journal.conclude({ ...headOf(side), seed, ended: true })))
    })
    assert.equal(summary(run(disk, v3)), "main +2 v1")
  })
})

describe("the journal of release 0.4.0", () => {
  const aside = `1.${tagOf({ cluster: "lan", peerId: null })}.aside`
  const peers = JSON.stringify([{ peerId: main.reign.host, name: "Bo", hasLeft: false }])
  const migrated = { ...migrate(v2, 1, main) as RoomState, seq: main.seq + 9 as Seq }
  const updated = () =>
    diskWith({
      [aside]: legacyLog(v1, [main, side]),
      "1.migrated": "\nmain .",
      "2.log": legacyLog(v2, [migrated]),
      whole: ""
    })

  it("continues under the next version after a clean stop, and in a tab", () => {
    for (const log of [legacyLog(v1, [main]), legacyLog(v1, [main], [tick], true)]) {
      const found = run(diskWith({ "1.log": log, whole: "", peers: "[]" }), v2)
      assert.deepEqual([summary(found), found.isWhole, found.warnings], ["main +0 v1", true, ""])
    }
  })

  it("of a node with peers needs a majority for that, or one start of the old game", () => {
    const disk = diskWith({ "1.log": legacyLog(v1, [main]), peers })
    assert.throws(() => run(disk, v2), /other nodes may have played on/)
    assert.equal(summary(run(copyOf(disk), v2, { quorum: true })), "main +0 v1")
    assert.equal(summary(run(run(disk, v1).killed, v2)), "main +0 v1")
  })

  it("supplies the rooms that still wait for a migration, after a power cut at any step", () => {
    for (const cut of cutsOf(updated(), v2)) assert.equal(summary(run(cut, v2)), "main +9 v2, side +0 v1")
  })

  it("does not bring back a migrated room that has left the log", () => {
    const disk = diskWith({ [aside]: legacyLog(v1, [side]), "1.migrated": "\nside .", "2.log": legacyLog(v2, []) })
    for (const game of [v2, v2, v1]) assert.isEmpty(run(disk, game).rooms)
  })

  it("keeps an update undoable, at once and after a host's snapshot", () => {
    const atOnce = run(updated(), v1)
    assert.equal(summary(atOnce), "main +0 v1, side +0 v1")
    const { killed } = run(updated(), v2, playing([tick], { ...migrated, rules: rulesOf(v2) }))
    const change = changeOf(v1, run(killed, v1).rooms[0]!)!
    assert.deepEqual([change._tag, change.state.game], ["undone", main.game])
  })

  it("supplies only the rooms that a changed State has rejected, to a later version", () => {
    const changed: AnyGame = { ...forgot, version: 1 }
    const disk = diskWith({
      [aside]: legacyLog(v1, [main, side]),
      "1.waiting": "\nside .",
      "2.log": legacyLog(changed, [])
    })
    assert.equal(summary(run(copyOf(disk), v2)), "side +0 v1")
    assert.deepEqual(run(disk, changed, { keep: { bytes: 1 } }).blocked, [headOf(side)])
    assert.equal(summary(run(disk, v2)), "side +0 v1")
  })

  it("blocks the rooms of a crashed version until its rules have run again", () => {
    const disk = diskWith({ [aside]: legacyLog(v1, [asDefined(side)], [away]), "2.log": legacyLog(v2, []) })
    assert.match(
      run(disk, v2, { keep: { bytes: 1 } }).warnings,
      /"side" cannot be continued: version 1 did not stop cleanly/
    )
    assert.deepEqual([v2, tallyWithFormerRules(), v2].map((game) => summary(run(disk, game))), [
      "",
      "side +1 v1",
      "side +1 v1"
    ])
  })

  it("ends a room whose rules throw, as that release did", () => {
    const throwing = tallyWithFormerRules(() => JSON.parse(""))
    const { ends } = run(diskWith({ "1.log": legacyLog(v1, [asDefined(side)], [tick]) }), throwing)
    assert.deepEqual(ends.map(({ why }) => why), ["rules"])
  })
})
