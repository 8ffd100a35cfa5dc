/** The rehearsal of a deploy over a journal and sleeping rooms. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import { ownState, withOwnState } from "../../../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../../../src/core/room/Room.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import type { Disk } from "../../../../src/layers/peer/journal/Disk.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as SleeperFile from "../../../../src/layers/peer/sleeping/SleeperFile.ts"
import { describe, judgeOf } from "../../../../src/programs/host/RehearsalReport.ts"
import { rehearseTickingRooms } from "../../../../src/programs/host/Rehearse.ts"
import { RoomId, type Seq } from "../../../../src/protocol/Ids.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { tallyAt, tallyOf } from "../../node/mesh/tally.ts"
import { copyOf, matchOf } from "./disks.ts"
import { diskWith, playing, run, tick } from "./starts.ts"

const [v1, v2] = [tallyOf(), tallyAt(2, (state) => ({ ...state, upgrades: state.mark === 13 ? "one" : 1 }))]
const main = matchOf(v1, 5).at(-1)!.state
const room = (name: string, mark: number, later = 0): RoomState => ({
  ...main,
  room: RoomId.make(name),
  seq: main.seq + later as Seq,
  game: withOwnState(main.game, { ...ownState(main.game) as object, mark })
})

const stored = () => ({
  journal: run(new MemoryDisk(), v1, playing([tick], room("awake", 13), room("woken", 1, 5))).killed,
  sleeping: diskWith(
    Object.fromEntries([room("woken", 13), room("asleep", 1), room("asleep", 13, 5)].map((state, at) => [
      SleeperFile.named(SleeperFile.keyOf(state.room), 1, at).name,
      SleeperFile.ofState(v1, state, 0)!.bytes
    ]))
  )
})

const outcomes = (disks: Record<"journal" | "sleeping", Disk>, game: AnyGame): string =>
  VirtualTime.runSync(rehearseTickingRooms(disks, game, false, judgeOf(game, 0))).map((one) =>
    `${one.room} ${one.outcome}`
  ).join(
    ", "
  )

it("judges each room's latest state, and writes nothing", () => {
  const disks = stored()
  const before = Object.values(disks).map((disk) => copyOf(disk).files)
  assert.equal(outcomes(disks, v2), "awake failed, woken updated, asleep failed")
  assert.equal(outcomes(disks, v1), "awake unchanged, woken unchanged, asleep unchanged")
  assert.throws(() => outcomes(disks, tallyAt(2, undefined, { migrations: {} })), /No migration connects/)
  assert.deepEqual(Object.values(disks).map(({ files }) => files), before)
})

it("lists a suspended room", () => {
  const suspended = { atMs: 0, clock: main.clock, rule: "step", absent: [], leavers: [], answers: [] }
  for (const game of [v1, v2]) {
    const rooms = [room("well", 1), { ...room("stuck", 1), suspended }].map(judgeOf(game, 0))
    assert.match(describe(game, rooms), /^stuck: is suspended, because step has failed.*\nWith version/)
  }
})

it("lists damaged files", () => {
  const disks = stored()
  for (const { files } of Object.values(disks)) {
    for (const [name, { writes }] of files) if (/^1\.log|2\.room$/.test(name)) writes.at(-1)![6]! ^= 4
  }
  assert.match(outcomes(disks, v1), /1\.log failed, \S+\.2\.room failed$/)
})

it("reads again if a running node has replaced a file", () => {
  const replacing = (disk: MemoryDisk): Disk => ({
    ...disk,
    list: Effect.tap(disk.list, (all) => {
      for (const { name } of all.filter((file) => /^1\.log|2\.room$/.test(file.name))) {
        disk.files.set(name.replace(/\d(?=\.\w+$)/, "7"), disk.files.get(name)!).delete(name)
      }
    })
  })
  const { journal, sleeping } = stored()
  assert.equal(outcomes({ journal: replacing(journal), sleeping: replacing(sleeping) }, v2), outcomes(stored(), v2))
})
