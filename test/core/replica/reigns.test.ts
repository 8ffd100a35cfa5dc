/** How nodes measure failover time. */
import { assert, describe, it } from "vitest"
import { CommittedReigns } from "../../../src/core/replication/replica/CommittedReigns.ts"
import { Failovers } from "../../../src/core/replication/replica/Failovers.ts"
import { type ReignChange, ReignHistory } from "../../../src/core/replication/replica/ReignHistory.ts"
import { weigh } from "../../../src/core/replication/replica/Weighing.ts"
import type { Clock, RoomId } from "../../../src/protocol/Ids.ts"
import { fc } from "../../setup/chance.ts"
import { foldAll, logs, reignOf, room } from "../logs.ts"

const other = "other" as RoomId
const clock = (n: number) => n as Clock

describe("the reign history", () => {
  it("keeps the last 64", () => {
    const history = new ReignHistory()
    for (let epoch = 1; epoch <= 70; epoch++) history.add(reignOf(epoch), "crash", epoch)
    assert.lengthOf(history.statuses, 64)
    assert.strictEqual(history.newest?.epoch, reignOf(70).epoch)
    assert.isUndefined(history.of(reignOf(6)))
    history.measured(reignOf(6), 1)
    history.measured(reignOf(7), 1)
    assert.strictEqual(history.of(reignOf(7))?.interregnumMs, 1)
    assert.isUndefined(history.of(reignOf(7, 2)), "another host's of the same epoch")
  })
})

describe("a failover", () => {
  const make = () => {
    const changes: Array<ReignChange> = []
    const failovers = new Failovers((change) => changes.push(change))
    failovers.reigned(reignOf(1), "start")
    failovers.applied(room, reignOf(1), clock(1), 100)
    failovers.reigned(reignOf(2, 2), "crash")
    return { changes, failovers }
  }
  const change: ReignChange = {
    epoch: reignOf(2).epoch,
    cause: "crash",
    from: reignOf(1),
    to: reignOf(2, 2),
    failoverMs: 50,
    nothingLost: true
  }

  it("lasts from one reign's last event to the next reign's first event that advances the clock", () => {
    const { changes, failovers } = make()
    failovers.applied(room, reignOf(1), clock(1), 130)
    failovers.applied(room, reignOf(2, 2), clock(1), 140)
    assert.deepStrictEqual(changes, [])
    assert.strictEqual(failovers.lastTickAt, 100)
    failovers.applied(room, reignOf(2, 2), clock(2), 180)
    assert.deepStrictEqual(changes, [change])
    assert.strictEqual(failovers.lastTickAt, 180)
    assert.deepStrictEqual(failovers.statuses.map(({ interregnumMs }) => interregnumMs), [null, 50])
  })

  it("is reported once, for the first room that resumes", () => {
    const { changes, failovers } = make()
    failovers.applied(other, reignOf(1), clock(5), 120)
    failovers.applied(other, reignOf(2, 2), clock(6), 170)
    failovers.applied(room, reignOf(2, 2), clock(2), 400)
    failovers.reigned(reignOf(2, 2), "heal")
    assert.deepStrictEqual(changes, [change])
  })

  it("counts as a loss if the clock went back or the log diverged", () => {
    const back = make()
    back.failovers.applied(room, reignOf(2, 2), clock(0), 150)
    const parted = make()
    parted.failovers.parted(room)
    parted.failovers.applied(room, reignOf(2, 2), clock(9), 150)
    assert.deepStrictEqual([back, parted].map(({ changes }) => changes), [
      [{ ...change, nothingLost: false }],
      [{
        ...change,
        nothingLost: false
      }]
    ])
  })

  it("is not reported for a reign that this node did not accept", () => {
    const { changes, failovers } = make()
    failovers.applied(room, reignOf(7), clock(9), 150)
    assert.deepStrictEqual(changes, [])
  })
})

describe("a committed game's failover", () => {
  it("lasts from the leader's last message to its successor's first entry", () => {
    const reigns = new CommittedReigns()
    assert.isNull(reigns.began(reignOf(1), "start", 0))
    reigns.lost(100)
    reigns.lost(200)
    assert.deepStrictEqual(reigns.began(reignOf(2, 2), "crash", 250), {
      epoch: reignOf(2).epoch,
      cause: "crash",
      from: reignOf(1),
      to: reignOf(2, 2),
      failoverMs: 150
    })
    assert.isNull(reigns.began(reignOf(3), "handover", 300), "it was not missed")
    reigns.lost(400)
    reigns.found()
    assert.isNull(reigns.began(reignOf(4), "handover", 500), "it was found again")
    assert.deepStrictEqual(reigns.statuses.map(({ interregnumMs }) => interregnumMs), [null, 150, null, null])
  })
})

describe("the weight of a node's rooms", () => {
  it("is whether anyone is playing, and the longest log", async () => {
    assert.deepStrictEqual(weigh([]), { seated: false, seq: 0 as never })
    await fc.assert(
      fc.property(logs, logs, (one, two) => {
        const states = [foldAll(one), foldAll(two)]
        assert.deepStrictEqual(weigh(states), {
          seated: states.some(({ seats }) => seats.some(({ awaySince }) => awaySince === null)),
          seq: Math.max(one.length, two.length) as never
        })
      }),
      { numRuns: 50 }
    )
  })
})
