/** The replay of a match that several versions of its game have played. */
import { Effect, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { marksOf } from "../../../src/core/diagnosis/replay/Marks.ts"
import * as Parts from "../../../src/core/diagnosis/replay/Parts.ts"
import * as Replay from "../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../src/core/diagnosis/replay/Verify.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import { idOf } from "../../../src/layers/peer/journal/Disk.ts"
import * as History from "../../../src/layers/peer/journal/History.ts"
import { MemoryDisk } from "../../../src/layers/peer/journal/JournalMemory.ts"
import { recordings } from "../../../src/layers/peer/journal/Reading.ts"
import { verifyAll } from "../../../src/programs/look/replay/Checking.ts"
import { tallyAt, tallyOf } from "../../layers/node/mesh/tally.ts"
import { matchOf } from "../../layers/peer/journal/disks.ts"
import { away, edition, playing, run, ticks } from "../../layers/peer/journal/starts.ts"

const [v1, v2, v4] = [edition(tallyOf(), "first"), tallyAt(2), tallyAt(4)]
const { before: opened, event: seated } = matchOf(v1, 1)[0]!

/** Each game in turn opens the journal, hosts the match for ten ticks, and stops. */
const playedBy = (...games: ReadonlyArray<AnyGame>): MemoryDisk => {
  const disk = new MemoryDisk()
  games.forEach((game, at) => run(disk, game, at === 0 ? playing([seated, ...ticks(10)], opened) : playing(ticks(10))))
  return disk
}

const fileOf = (parts: History.History["parts"]): Uint8Array =>
  Parts.joined(parts.map(({ game, segments }) => Replay.encode(game, Replay.seal(game, segments))))

const exported = (disk: MemoryDisk, ...games: ReadonlyArray<AnyGame>) => {
  const { missing, parts } = Effect.runSync(History.read(disk, games, idOf(opened)))
  return { missing, file: fileOf(parts) }
}

const verdictsOf = (file: Uint8Array, games: ReadonlyArray<AnyGame>, allowGaps = false) =>
  verifyAll(games, Parts.partsIn(file), { allowGaps })
    .map(({ flaw, start, ticks, version }) => `v${version} ${ticks?.join("-")} ${flaw?.detail ?? start}`)

describe("a match of three versions", () => {
  const disk = playedBy(v1, v2, v4)
  const { file } = exported(disk, v2, v4, v1)

  it("verifies from its opening to its end, with the migrations", () =>
    assert.deepStrictEqual(verdictsOf(file, [v4, v1, v2]), [
      "v1 0-10 opening",
      "v2 10-20 migration",
      "v4 20-30 migration"
    ]))

  it("names the version that each part needs", () => {
    assert.deepStrictEqual(verdictsOf(file, [v1, v4]), [
      "v1 0-10 opening",
      "v2 10-20 Not verified. Add --game with the file of version 2.",
      "v4 20-30 unverified"
    ])
    assert.isNull(verify(v2, file))
    assert.equal(
      verify(tallyAt(3), file)?.detail,
      "The file was saved by versions 1, 2 and 4 of tally, but this is version 3."
    )
    assert.deepStrictEqual(exported(disk, v4).missing, [1, 2])
  })

  it("does not verify with another migration", () => {
    const other = tallyAt(2, (state) => ({ ...state, upgrades: 7 }))
    assert.include(verdictsOf(file, [v1, other])[1], "the migration from version 1 produces a different state")
  })

  it("has a gap if a part is removed, and is damaged if it is cut anywhere inside a part", () => {
    const [first, second, third] = Parts.partsIn(file).map(({ bytes }) => bytes)
    const without = Parts.joined([first!, third!])
    assert.include(verdictsOf(without, [v1, v4])[1], "does not follow from tick 10 of version 1")
    assert.equal(verdictsOf(without, [v1, v4], true)[1], "v4 20-30 unverified")
    for (const extra of [3, 200, second!.length - 1]) {
      assert.match(verdictsOf(file.subarray(0, first!.length + extra), [v1, v2]).at(-1)!, /damaged or cut short/)
    }
  })
})

it("after an undo, the match continues from before the update, and the undone history is a recording of its own", () => {
  const disk = playedBy(v1, v2, v1)
  const { file } = exported(disk, v1, v2)
  assert.deepStrictEqual(verdictsOf(file, [v1]), ["v1 0-20 opening"])
  assert.notInclude([...marksOf(v1, Replay.decode(v1, file) as Replay.Replay)].map((mark) => mark?.kind), "gap")
  const { id } = Effect.runSync(recordings(disk)).find(({ note }) => note === "undone")!
  const { parts } = Effect.runSync(History.read(disk, [v1, v2], id))
  assert.deepStrictEqual(verdictsOf(fileOf(parts), [v1, v2]), ["v1 0-10 opening", "v2 10-20 migration"])
  for (const { from } of parts.flatMap(({ segments }) => segments)) assert.notProperty(from, "undo")
  run(disk, v4, playing(ticks(10)))
  assert.deepStrictEqual(verdictsOf(exported(disk, v1, v2, v4).file, [v1, v4]), [
    "v1 0-20 opening",
    "v4 20-30 migration"
  ])
})

it("edited code verifies with a file for each edition, and with one if the edit is harmless", () => {
  const [harmless, edited] = [
    edition(v1, "comment"),
    edition(tallyOf({ step: (state) => void (state.ticks += 2) }), "fix")
  ]
  assert.deepStrictEqual(verdictsOf(exported(playedBy(v1, harmless), harmless).file, [harmless]), ["v1 0-20 opening"])
  const disk = playedBy(v1, edited, v1)
  assert.deepStrictEqual(verdictsOf(exported(disk, edited, v1).file, [edited, v1]), [
    "v1 0-10 opening",
    "v1 10-20 edit",
    "v1 20-30 edit"
  ])
  assert.match(verdictsOf(exported(disk, edited).file, [edited])[0]!, /different state.*Other code of this version/)
})

it("a match verifies across a failed migration and its correction", () => {
  const { file } = exported(playedBy(v1, tallyAt(2, () => null), v2), v1, v2)
  assert.deepStrictEqual(verdictsOf(file, [v1, v2]), ["v1 0-10 opening", "v2 10-20 migration"])
})

it("the events before a crash reach the replay, even if the next version cannot decode them", () => {
  const next = tallyAt(2, undefined, { Input: Schema.Literal("x", "y") })
  const { killed } = run(new MemoryDisk(), v1, playing([seated, ...ticks(700), away, ...ticks(3)], opened))
  run(killed, next, playing(ticks(10)))
  assert.deepStrictEqual(verdictsOf(exported(killed, v1, next).file, [v1, next]), [
    "v1 0-700 opening",
    "v2 700-710 migration"
  ])
})
