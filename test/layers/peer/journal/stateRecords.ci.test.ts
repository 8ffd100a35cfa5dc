/** A journal's states can be read without the rules that produced them. */
import { Effect, Schema } from "effect"
import { assert, it } from "vitest"
import { ownState, withOwnState } from "../../../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../../../src/core/room/Room.ts"
import { decodeState, encodeState } from "../../../../src/core/room/StateRecords.ts"
import { withoutDraft } from "../../../../src/entries/games.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import type { Seq } from "../../../../src/protocol/Ids.ts"
import { tallyAt, tallyOf } from "../../node/mesh/tally.ts"
import { copyOf, matchOf } from "./disks.ts"
import { recordRules } from "./recordRules.ts"
import { away, playing, run, tick } from "./starts.ts"

for (const [name, check] of Object.entries(recordRules)) it(name, check)

const loose = { State: Schema.Unknown, away: () => {}, scores: () => ({}) }
const main = matchOf(tallyOf(loose), 2).at(-1)!.state

it("a record restores what a snapshot would, with the order of keys and special numbers", () => {
  const values = [{ a: 0, b: 1 }, { b: 1, a: 0 }, { b: 1, a: -0 }, { b: Number.NaN, a: new Uint8Array([1]) }]
  values.forEach((value, at) => {
    const next = values.values()
    const game = tallyOf({ ...loose, step: withoutDraft(() => next.next().value) })
    const drafts = values.slice(0, at + 1).flatMap(() => [tick, away])
    const [found] = run(run(new MemoryDisk(), game, playing(drafts, main)).killed, tallyAt(2)).rooms
    const snapshot = decodeState(encodeState({ ...main, game: withOwnState(main.game, value) }))!
    assert.deepStrictEqual(
      Object.entries(ownState(found!.game) as object),
      Object.entries(ownState(snapshot.game) as object)
    )
    assert.deepEqual(Object.keys(ownState(found!.game) as object), Object.keys(value))
  })
})

it("rules that change their state in place get no tick twice, even on a slow disk and at a checkpoint", () => {
  const game = tallyOf({ ...loose, step: withoutDraft((state) => Object.assign(state, { ticks: state.ticks + 1 })) })
  const cuts: Array<MemoryDisk> = []
  const cut = Effect.sync(() => void cuts.push(copyOf(disk)))
  const disk: MemoryDisk = new MemoryDisk({ write: Effect.delay(cut, 200), sync: Effect.void })
  const drafts = Array.from({ length: 700 }, (_, at) => at % 90 === 5 ? away : tick)
  run(disk, game, playing(drafts, structuredClone(main)))
  const found = cuts.flatMap((left) => run(left, game).rooms)
  assert.isAbove(found.length, 50)
  for (const state of found) assert.propertyVal(ownState(state.game), "ticks", state.clock)
})

it("a follower with other rules stores differences, archives nothing, and counts as whole", () => {
  const stateAt = (at: number): RoomState => ({
    ...main,
    seq: main.seq + at as Seq,
    game: withOwnState(main.game, { at, pad: "x".repeat(10_000) })
  })
  const { killed } = run(new MemoryDisk(), tallyAt(2), {
    play: Effect.fnUntraced(function*(journal) {
      journal.caughtUp!()
      for (let at = 0; at <= 300; at++) yield* Effect.delay(Effect.sync(() => journal.append(stateAt(at), null)), 50)
    })
  })
  assert.sameMembers([...killed.files.keys()], ["owner", "whole", "2.log"])
  assert.isBelow(Effect.runSync(killed.read("2.log")).length, 20_000)
  assert.deepInclude(run(killed, tallyAt(2)), { rooms: [stateAt(300)], isWhole: true, warnings: "" })
})
