import { assert, describe, it } from "vitest"
import { headOf } from "../../src/core/replication/RoomStore.ts"
import * as Room from "../../src/core/room/Room.ts"
import { type Contents, ContentsEncoder, decodeContents } from "../../src/core/tab/checkpoints/Contents.ts"
import { inherit } from "../../src/core/tab/checkpoints/Inheritance.ts"
import { Assembler, partsOf, sumOf } from "../../src/core/tab/checkpoints/Parts.ts"
import { type Change, Rota } from "../../src/core/tab/checkpoints/Rota.ts"
import { UsedEpochs } from "../../src/core/tab/checkpoints/UsedEpochs.ts"
import type { Checkpoint } from "../../src/protocol/Checkpoint.ts"
import { Epoch, mainRoom, type PeerId, RoomId } from "../../src/protocol/Ids.ts"
import { notebook } from "../layers/hosting/actions/notebook.ts"
import { cardOf, idOf } from "./roles/cards.ts"

const game = notebook("tick")
const reignOf = (epoch: number) => ({ epoch: Epoch.make(epoch), host: idOf(epoch) })
const after = (state: Room.RoomState | null, draft: Room.Draft) =>
  Room.apply(game, state, Room.numbered(draft, state), reignOf(1)) as Room.RoomState
const opened = (room: RoomId) => after(null, { _tag: "opened", room, seed: 7 } as Room.Draft)
const ticked = (state: Room.RoomState) => after(state, { _tag: "tick", inputs: [] })
const holding = (...rooms: Array<Room.RoomState>): Contents => ({ rooms, ends: [], blocked: [] })

const [main, side] = [opened(mainRoom), opened(RoomId.make("side"))]
const [later, ends] = [ticked(main), [{ ...headOf(ticked(side)), ended: true as const }]]

describe("a checkpoint's body", () => {
  it("has the rooms, their ends, and the head of a room that cannot be encoded", () => {
    const body = new ContentsEncoder().encode({ ...holding(main, { ...side, game: () => {} }), ends })
    assert.deepEqual(decodeContents(body), { rooms: [main], ends, blocked: [headOf(side)] })
    for (const length of [0, 3, body.length - 1]) assert.isNull(decodeContents(body.subarray(0, length)))
  })

  it("counts only when all its parts have arrived intact", () => {
    const body = Uint8Array.from({ length: 40_000 }, (_, at) => at % 251)
    const checkpoint = { body, bytes: body.length, sum: sumOf(body) } as Checkpoint
    const [parts, assembler] = [partsOf(checkpoint), new Assembler()]
    const resultsOf = (...order: Array<number>) => order.flatMap((at) => assembler.add(parts[at]!) ?? [])
    assert.deepEqual(resultsOf(1, 2, 0, 1), [])
    assert.deepEqual(resultsOf(0, 1, 2), [checkpoint])
    assert.deepEqual(resultsOf(0, 2, 1, 0, 1, 1), ["damaged", "damaged"])
  })
})

describe("an engine with a journal and a checkpoint", () => {
  it("starts from the newer one", () => {
    assert.deepInclude(inherit(holding(main), holding(later)), { rooms: [later], undone: [] })
    assert.deepInclude(inherit(holding(later, side), holding(main)), { rooms: [later, side], undone: [] })
  })

  it("reports a journal that has diverged", () => {
    const [own, other] = [ticked(later), after(main, { _tag: "reigned", reign: reignOf(2) } as Room.Draft)]
    assert.deepInclude(inherit(holding(own), holding(other)), { rooms: [other], undone: [own] })
  })

  it("revives no room that has ended", () => {
    assert.deepInclude(inherit(holding(main, side), { ...holding(main), ends }), { rooms: [main], ends })
    assert.deepInclude(inherit({ ...holding(main), ends }, holding(main, side)), { rooms: [main], ends })
    assert.deepEqual(inherit(holding(main, side), holding(later)).rooms, [later])
  })
})

describe("a replica with 27 clients", () => {
  /** The clients that get a checkpoint within a minute, after each has had its first. */
  const servedWith = (change: Change | null, bytes: number, encodingMs = 0) => {
    const [rota, served] = [new Rota(), [] as Array<PeerId>]
    for (let tab = 0; tab < 27; tab++) {
      rota.add(idOf(tab))
      rota.served({ client: idOf(tab), atMs: 0 }, { bytes, encodingMs })
    }
    for (let atMs = 0; atMs <= 60_000; atMs += 100) {
      if (change !== null) rota.changed(change)
      const turn = rota.next(() => true)
      if (turn === null || turn.atMs > atMs) continue
      rota.served({ ...turn, atMs }, { bytes, encodingMs })
      served.push(turn.client)
    }
    return served
  }

  it("serves them in turn", () => assert.equal(new Set(servedWith("move", 5_000).slice(0, 27)).size, 27))

  it.each(
    [
      ["no change", null, 5_000, 0, 0],
      ["rooms at rest", "time", 5_000, 0, 2],
      ["ticks", "tick", 5_000, 0, 20],
      ["moves", "move", 5_000, 0, 120],
      ["moves in a large state", "move", 1e6, 0, 7],
      ["moves on a slow device", "move", 5_000, 100, 12]
    ] as const
  )(
    "keeps its budget with %s",
    (_, change, bytes, encodingMs, count) => assert.lengthOf(servedWith(change, bytes, encodingMs), count)
  )
})

describe("UsedEpochs", () => {
  it.each([0, 1, 6, 40])("a second successor starts above a first that has heard %i more replicas", (length) => {
    const [first, second, position] = [new UsedEpochs(), new UsedEpochs(), { reign: reignOf(3), events: 9 }]
    first.hearReplicas(Array.from({ length }, (_, run) => String(run)), position, false)
    second.hearCards([cardOf(1, { position, usedEpoch: first.beyond(position) })])
    const floorOfFirst = first.floorFrom(position)
    second.hearReplicas(["first"], position, false)
    first.hearCards([cardOf(2, { position, usedEpoch: second.beyond(position) })])
    assert.isAbove(second.floorFrom(position)(true), floorOfFirst(true) + 1)
  })

  it("a former replica that returns starts above the epochs that the cards announce", () => {
    const [returned, position] = [new UsedEpochs(), { reign: reignOf(3), events: 9 }]
    const floor = returned.floorFrom(position)
    returned.hearCards([cardOf(1, { position, usedEpoch: 35 })])
    assert.equal(floor(false), 35)
  })
})
