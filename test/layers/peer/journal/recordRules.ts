/** The rules of state records, as checks that both the tests and the mutants run. Each throws if its rule is broken. */
import { Effect } from "effect"
import assert from "node:assert/strict"
import { rulesOf } from "../../../../src/core/host/RulesId.ts"
import { open, recordsIn } from "../../../../src/core/storage/journal/LogReader.ts"
import { Restoring } from "../../../../src/core/storage/journal/Restoring.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { RoomId } from "../../../../src/protocol/Ids.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { tallyAt, tallyOf } from "../../node/mesh/tally.ts"
import { copyOf, matchOf } from "./disks.ts"
import {
  asDefined,
  away,
  diskWith,
  edition,
  legacyLog,
  playing,
  run,
  tallyWithFormerRules,
  tick,
  ticks
} from "./starts.ts"

const v1 = edition(tallyOf(), "first")
const main = matchOf(v1, 2).at(-1)!.state
const side = { ...main, room: RoomId.make("side") }

const eventsFound = (disk: MemoryDisk, game: AnyGame): number => run(copyOf(disk), game).rooms[0]!.seq - main.seq

export const recordRules = {
  "an action is never applied again": () => {
    const { killed } = run(new MemoryDisk(), v1, playing([tick, away], main))
    const fails = () => assert.fail("applied")
    const { rooms } = run(killed, edition(tallyOf({ away: fails, step: fails }), "first"))
    assert.equal(rooms[0]?.seq, main.seq + 2, "lost: an action without its record")
  },

  "only the same rules apply the last ticks": () => {
    // The second room names no fingerprint, so only the log's header can tell.
    for (const rules of [rulesOf(v1), rulesOf(tallyOf())]) {
      const { killed } = run(new MemoryDisk(), v1, playing([away, tick, tick], { ...main, rules }))
      const found = [v1, edition(v1, "second"), tallyAt(2)].map((game) => eventsFound(killed, game))
      assert.deepEqual(found, [3, 1, 1], "foreign: other rules have applied a tick")
    }
  },

  "ticks get a record within a second, even if the room rests": () => {
    const resting = run(new MemoryDisk(), v1, { ...playing([tick], main), restMs: 1_000 })
    assert.equal(eventsFound(resting.killed, tallyAt(2)), 1, "lost: the tick of a resting room")
    for (const count of [63, 110, 700]) {
      const { killed } = run(new MemoryDisk(), v1, playing(ticks(count), main))
      assert.ok(16 * (count - eventsFound(killed, tallyAt(2))) <= 1_000, "lost: more than a second")
    }
  },

  "a write that is torn at any byte counts wholly or not at all": () => {
    const { killed } = run(new MemoryDisk(), v1, playing([tick, away, tick], main, side))
    const [bytes, { writes }] = [Effect.runSync(killed.read("1.log")), killed.files.get("1.log")!]
    const ends = writes.map((_, at) => Buffer.concat(writes.slice(0, at + 1)).length).slice(1)
    for (let length = ends[0]!; length <= bytes.length; length++) {
      const [file, count] = [open(bytes.subarray(0, length)), ends.findLastIndex((end) => end <= length)]
      const runs = [...recordsIn(file, v1)].filter((record) => record?._tag === "runs").length
      const seqs = [v1, tallyAt(2)].flatMap((game) =>
        new Restoring(game, [file]).log.held.rooms.map(({ seq }) => seq - main.seq)
      )
      const recorded = count < 2 ? 0 : 2
      assert.deepEqual(
        [file.isDamaged, runs, seqs],
        [false, count, [count, count, recorded, recorded]],
        `torn: after ${length} bytes`
      )
    }
  },

  "other rules refuse the crashed log of an earlier release": () => {
    const disk = diskWith({ "1.log": legacyLog(v1, [asDefined(main)], [away]), whole: "" })
    const before = copyOf(disk)
    const refusal = (): string => {
      try {
        return run(disk, tallyAt(2)).warnings
      } catch (error) {
        return String(error)
      }
    }
    assert.match(refusal(), /did not stop cleanly. Add the rules of version 1/, "lost: the start was not refused")
    assert.deepEqual(disk.files, before.files)
    assert.equal(eventsFound(run(disk, tallyWithFormerRules()).killed, tallyAt(2)), 1)
  }
}

export const play: Play<keyof typeof recordRules> = (rule) =>
  Promise.resolve().then(recordRules[rule]).then(() => null, ({ message }: Error) => message)
