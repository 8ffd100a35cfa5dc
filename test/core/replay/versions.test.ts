/** The replay of a match that several versions of its game have played. */
import { Effect, Logger } from "effect"
import { assert, describe, it } from "vitest"
import { after } from "../../../src/core/journal/Recorded.ts"
import * as Parts from "../../../src/core/replay/Parts.ts"
import * as Replay from "../../../src/core/replay/Replay.ts"
import { verify } from "../../../src/core/replay/Verify.ts"
import { numbered } from "../../../src/core/Room.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import { idOf } from "../../../src/layers/journal/Disk.ts"
import * as History from "../../../src/layers/journal/History.ts"
import { MemoryDisk } from "../../../src/layers/journal/JournalMemory.ts"
import * as JournalOver from "../../../src/layers/journal/JournalOver.ts"
import { verifyAll } from "../../../src/programs/replay/Versions.ts"
import { ClusterConfig } from "../../../src/services/ClusterConfig.ts"
import { CurrentGame } from "../../../src/services/CurrentGame.ts"
import { history } from "../../../src/simulation/BotMatch.ts"
import * as VirtualTime from "../../../src/simulation/time/VirtualTime.ts"
import { tallyAt, tallyOf } from "../../cluster/tally.ts"

const [v1, v2, v4] = [tallyOf(), tallyAt(2), tallyAt(4)]
const opened = [...history(v1, 1, 1)][0]!.before

/** Each game in turn opens the journal and plays ten ticks. */
const playedBy = (...games: ReadonlyArray<AnyGame>): MemoryDisk => {
  const disk = new MemoryDisk()
  const play = Effect.fnUntraced(function*(game: AnyGame) {
    const journal = yield* Effect.provide(JournalOver.make(disk, {}), [ClusterConfig.layer(), CurrentGame.layer(game)])
    let state = journal.found.rooms[0] ?? opened
    if (state === opened) journal.append(state, null)
    for (let tick = 0; tick < 10; tick++) {
      const event = numbered({ _tag: "tick", inputs: [] }, state)
      journal.append(state = after(game, state, event), event)
    }
    yield* Effect.sleep(1)
  }, Effect.scoped)
  VirtualTime.runSync(Effect.provide(Effect.forEach(games, play), Logger.remove(Logger.defaultLogger)))
  return disk
}

const exported = (disk: MemoryDisk, ...games: ReadonlyArray<AnyGame>) => {
  const { missing, parts } = Effect.runSync(History.read(disk, games, idOf(opened)))
  return {
    missing,
    file: Parts.joined(parts.map(({ game, segments }) => Replay.encode(game, Replay.seal(game, segments))))
  }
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

it("after an undone update, each version's history can be exported", () => {
  const disk = playedBy(v1, v2, v1)
  assert.deepStrictEqual(verdictsOf(exported(disk, v1).file, [v1]), ["v1 0-20 opening"])
  assert.deepStrictEqual(verdictsOf(exported(disk, v1, v2).file, [v1, v2]), ["v1 0-10 opening", "v2 10-20 migration"])
})
