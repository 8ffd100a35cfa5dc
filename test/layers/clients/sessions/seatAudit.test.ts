/** Checks from views that a client's inputs were applied once and in order. */
import { assert, describe, it } from "vitest"
import { type Acknowledged, chainInput, type Numbered } from "../../../../src/core/room/InputLedger.ts"
import { SeatAudit } from "../../../../src/layers/clients/sessions/SeatAudit.ts"
import type { PeerId } from "../../../../src/protocol/Ids.ts"
import { inputsPerMessageMax } from "../../../../src/protocol/Input.ts"
import type { RoomView } from "../../../../src/protocol/View.ts"

const input = (number: number) => ({ dx: number % 2 })
const numbered = (from: number, to: number): ReadonlyArray<Numbered> =>
  Array.from({ length: to - from + 1 }, (_, i) => [from + i, input(from + i)] as const)
/** A view's acknowledgement after the inputs up to a number were each applied once. */
const applied = (to: number): Acknowledged => [
  to,
  numbered(1, to).reduce((hash, [number, input]) => chainInput(hash, number, input), 0)
]

/** An audit that receives a reign's views in order. */
const begin = () => {
  const audit = new SeatAudit(1, "A" as PeerId)
  let seq = 10
  return {
    sent: (inputs: ReadonlyArray<Numbered>) => audit.sent(inputs),
    viewed: (to: Acknowledged, epoch = 1, node = "A") => {
      const lineage = [{ reign: { epoch, host: "A" }, seq: 1, clock: 0 }]
      return audit.viewed({ seq: ++seq, lineage, acks: { 1: to }, seats: { 1: { node } } } as unknown as RoomView)
    }
  }
}

describe("a seat's audit", () => {
  it("agrees while the applied inputs match the sent ones, however they are resent and acknowledged", () => {
    const audit = begin()
    assert.isTrue(audit.viewed(applied(0)))
    assert.isTrue(audit.sent(numbered(1, 3)))
    assert.isTrue(audit.viewed(applied(2)))
    // Resent, including inputs that have been acknowledged since.
    assert.isTrue(audit.sent(numbered(1, 5)))
    assert.isTrue(audit.viewed(applied(4)))
    assert.isTrue(audit.viewed(applied(4)))
    assert.isTrue(audit.sent(numbered(5, 6)))
    assert.isTrue(audit.viewed(applied(6)))
    assert.isTrue(audit.sent(numbered(7, 7)))
    assert.isTrue(audit.viewed(applied(7)))
  })

  it("starts from the first view, whatever was applied earlier", () => {
    const audit = begin()
    assert.isTrue(audit.sent(numbered(4, 5)))
    assert.isTrue(audit.viewed([4, 77]))
    assert.isTrue(audit.viewed([5, chainInput(77, 5, input(5))]))
  })

  it("disputes a lost, duplicated or altered input, and continues from there", () => {
    const wrong: ReadonlyArray<Acknowledged> = [
      [2, applied(1)[1]],
      [1, applied(2)[1]],
      [2, chainInput(applied(1)[1], 2, { dx: 9 })],
      [4, applied(4)[1]]
    ]
    for (const to of wrong) {
      const audit = begin()
      audit.viewed(applied(0))
      audit.sent(numbered(1, 3))
      assert.isFalse(audit.viewed(to), `${to}`)
      assert.isTrue(audit.viewed(to), "it is said once")
    }
  })

  it("disputes a changed hash for the same number", () => {
    const audit = begin()
    audit.viewed(applied(0))
    audit.sent(numbered(1, 1))
    assert.isTrue(audit.viewed(applied(1)))
    assert.isFalse(audit.viewed([1, 5]))
  })

  it("does not dispute an older view", () => {
    const audit = begin()
    audit.viewed(applied(0))
    audit.sent(numbered(1, 2))
    audit.viewed(applied(2))
    assert.isTrue(audit.viewed(applied(1)))
  })

  it("disputes more inputs than were sent, or a gap before the sent ones", () => {
    const audit = begin()
    audit.viewed(applied(0))
    audit.sent(numbered(1, 1))
    assert.isFalse(audit.viewed(applied(2)), "one was sent")
    const late = begin()
    late.viewed(applied(0))
    late.sent(numbered(2, 3))
    assert.isFalse(late.viewed([2, numbered(2, 3).reduce((hash, [n, one]) => chainInput(hash, n, one), 0)]))
  })

  it("blocks inputs that contradict an earlier one with the same number, or leave a gap", () => {
    const audit = begin()
    audit.viewed(applied(3))
    assert.isTrue(audit.sent(numbered(4, 6)))
    assert.isFalse(audit.sent([[5, { dx: 9 }]]))
    assert.isFalse(audit.sent([[6, input(6)], [7, input(7)], [5, { dx: 9 }]]))
    assert.isFalse(audit.sent(numbered(8, 9)))
    assert.isTrue(audit.sent(numbered(6, 8)))
    // Acknowledged inputs can no longer be contradicted.
    assert.isTrue(audit.sent([[3, { dx: 9 }], [4, input(4)]]))
  })

  it("keeps at most one message's worth of inputs", () => {
    const audit = begin()
    audit.viewed(applied(0))
    audit.sent(numbered(1, inputsPerMessageMax))
    audit.sent([[inputsPerMessageMax + 1, input(1)]])
    // Inputs that were not kept cannot be checked.
    assert.isTrue(audit.sent([[inputsPerMessageMax + 1, input(2)]]))
    assert.isFalse(audit.sent([[inputsPerMessageMax, { dx: 9 }]]))
  })

  it("ignores inputs numbered before the client saw a new lineage, since the host drops them", () => {
    const audit = begin()
    audit.viewed(applied(9))
    assert.isTrue(audit.viewed([2, 123], 2))
    assert.isTrue(audit.sent([[10, input(10)], [11, input(11)]]))
    assert.isTrue(audit.sent([[3, input(3)]]))
    assert.isTrue(audit.viewed([3, chainInput(123, 3, input(3))], 2))
  })

  it("does not audit inputs sent through another node, before or after", () => {
    const audit = begin()
    audit.viewed(applied(0))
    assert.isTrue(audit.viewed(applied(2)))
    audit.sent(numbered(3, 3))
    assert.isTrue(audit.viewed(applied(5), 1, "B"))
    assert.isTrue(audit.viewed(applied(7), 1, "B"))
    audit.sent(numbered(8, 8))
    assert.isTrue(audit.viewed(applied(9), 1, "B"))
  })

  it("restarts when another lineage takes over", () => {
    const audit = begin()
    audit.viewed(applied(0))
    audit.sent(numbered(1, 3))
    assert.isTrue(audit.viewed([2, 123], 2))
    assert.isTrue(audit.sent([[3, { dx: 9 }]]), "what was sent in the other one does not count")
    assert.isTrue(audit.viewed([3, chainInput(123, 3, { dx: 9 })], 2))
  })
})
