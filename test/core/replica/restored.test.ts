import { assert, describe, it } from "vitest"
import { Restored } from "../../../src/core/replication/replica/Restored.ts"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { idOf } from "../../../src/tools/transportkit/LinkNodes.ts"

/** A log of 60 ticks a second that ends at `seq`. Each reign is given as its epoch, host and first seq. */
const logOf = (seq: number, ...reigns: ReadonlyArray<readonly [number, number, number]>) => {
  const lineage = reigns.map(([epoch, host, seq]) => ({ reign: { epoch, host: idOf(host) }, seq, clock: seq }))
  return {
    room: "main",
    seed: 1,
    seq,
    clock: seq,
    seats: [],
    nextSeat: 1,
    reign: lineage.at(-1)!.reign,
    lineage
  } as unknown as RoomState
}

const wasAcknowledged = (stored: RoomState, snapshot: RoomState) =>
  new Restored([stored], idOf(1), 60).replace(snapshot, false)?.wasAcknowledged

describe("stored events that node 1 drops after its restart", () => {
  const stored = logOf(105, [1, 2, 1], [2, 1, 100])

  it("may never have been shown if it had only just ordered them itself", () => {
    assert.isFalse(wasAcknowledged(stored, logOf(200, [1, 2, 1], [3, 3, 100])))
  })

  it("were shown if it had received some as a follower, or had hosted for over a second", () => {
    assert.isTrue(wasAcknowledged(stored, logOf(200, [1, 2, 1], [3, 3, 90])))
    assert.isTrue(wasAcknowledged(logOf(170, [1, 2, 1], [2, 1, 100]), logOf(200, [1, 2, 1], [3, 3, 100])))
  })

  it("are reported again only if a later snapshot undoes more", () => {
    const restored = new Restored([stored], idOf(1), 60)
    const replace = (snapshot) => restored.replace(snapshot, false)?.wasAcknowledged
    assert.isFalse(replace(logOf(200, [1, 2, 1], [2, 1, 100], [3, 3, 103])))
    assert.isUndefined(replace(logOf(300, [1, 2, 1], [2, 1, 100], [4, 3, 103])))
    assert.isTrue(replace(logOf(95, [1, 2, 1], [5, 4, 90])))
    assert.isUndefined(replace(logOf(99, [1, 2, 1], [5, 4, 90])))
    assert.isTrue(replace({ ...logOf(400, [6, 4, 1]), seed: 2 }))
    assert.isUndefined(replace({ ...logOf(500, [7, 5, 1]), seed: 3 }))
  })

  it("were shown if a copy of this node has hosted the same epoch, even under a quorum", () => {
    const later = logOf(200, [1, 2, 1], [2, 1, 100], [3, 3, 106])
    const replace = (nonces: unknown) =>
      new Restored([{ ...stored, nonces: [[100, 7]] } as never], idOf(1), 60).replace(
        { ...later, nonces } as never,
        true
      )
    assert.isTrue(replace([[100, 8], [106, 9]])?.wasAcknowledged)
    assert.isNull(replace([[100, 7], [106, 9]]))
    // An earlier release has hosted in between, and dropped the nonces.
    assert.isNull(replace([[106, 9]]))
  })

  it("are none if the snapshot continues its log", () => {
    assert.isUndefined(wasAcknowledged(stored, logOf(200, [1, 2, 1], [2, 1, 100], [3, 3, 106])))
  })
})
