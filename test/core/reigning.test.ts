/** How a group's log determines the reign, and which voter changes are allowed during it. */
import { assert, describe, it } from "vitest"
import { mayChange } from "../../src/core/election/group/Electing.ts"
import * as Reigning from "../../src/core/election/group/Reigning.ts"
import { type Epoch, PeerId } from "../../src/protocol/Ids.ts"
import type { Reign } from "../../src/protocol/Reign.ts"

const id = (n: number): PeerId => PeerId.make(`${n.toString(16).padStart(8, "0")}-0000-4000-8000-000000000000`)
const self = id(1)
const ref = (epoch: number, host: number) => ({ epoch: epoch as Epoch, host: id(host) })
const reign = (epoch: number, host: number, members: ReadonlyArray<number>): Reign => ({
  ...ref(epoch, host),
  members: members.map(id),
  root: ref(1, 9)
})
const place = (term: number, voters: ReadonlyArray<number>, more: Partial<Reigning.Place> = {}): Reigning.Place => ({
  term,
  leader: self,
  isEstablished: true,
  voters: voters.map(id),
  isSettled: true,
  followsAnother: false,
  ...more
})
const declared = (term: number, one: Reign, over: Reigning.Declared["over"] = []): Reigning.Declared => ({
  term,
  reign: one,
  cause: "start",
  over
})

describe("a leader", () => {
  const next = (at: Reigning.Place, last: Reigning.Declared | null, wants: Partial<Reigning.Wants> = {}) =>
    Reigning.next(self, at, last, last?.reign ?? null, { ...Reigning.nothing, ...wants })

  it("proposes a reign above all known ones, once it knows the commit index", () => {
    assert.isNull(next(place(2, [1, 2], { isEstablished: false }), null))
    assert.deepStrictEqual(next(place(2, [1, 2]), null), {
      reign: { ...ref(1, 1), members: [id(1), id(2)], root: ref(1, 1) },
      cause: "start",
      over: []
    })
    const after = next(place(3, [1, 2]), declared(2, reign(7, 2, [1, 2])), { lossCause: "crash" })
    assert.deepStrictEqual(after, {
      reign: { ...ref(8, 1), members: [id(1), id(2)], root: ref(1, 9) },
      cause: "crash",
      over: []
    })
  })

  it("skips the sync only for a reign that was handed over to it", () => {
    const last = declared(2, reign(7, 2, [1, 2]))
    assert.deepStrictEqual(next(place(3, [1, 2]), last, { offered: ref(7, 2) })?.over, [ref(7, 2)])
    assert.deepStrictEqual(next(place(3, [1, 2]), last, { offered: ref(6, 2) })?.over, [])
  })

  it("proposes no further reign in its term unless the voters change", () => {
    const last = declared(2, reign(7, 1, [1, 2]))
    assert.isNull(next(place(2, [1, 2]), last))
    assert.isNull(next(place(2, [1, 2, 3], { isSettled: false }), last))
    const after = next(place(2, [1, 2, 3]), last)
    assert.deepStrictEqual(after?.reign.members, [1, 2, 3].map(id))
    assert.strictEqual(after?.cause, "handover")
  })

  it("ends and remembers the reigns of hosts that yield", () => {
    const first = next(place(2, [1, 2]), declared(2, reign(7, 1, [1, 2])), { given: [ref(9, 5)], above: 9 })!
    assert.strictEqual(first.cause, "heal")
    assert.strictEqual(first.reign.epoch, 10)
    assert.deepStrictEqual(first.over, [ref(7, 1), ref(9, 5)])
    const second = next(place(2, [1, 2]), { ...first, term: 2 }, { given: [ref(8, 5)], above: 8 })!
    assert.deepStrictEqual(second.over, [ref(10, 1), ref(8, 5), ref(9, 5)])
  })

  it("syncs with everyone if its handover was not taken", () => {
    const after = next(place(2, [1, 2]), declared(2, reign(7, 1, [1, 2])), { again: true })
    assert.deepStrictEqual([after?.cause, after?.over, after?.reign.epoch], ["silence", [], 8 as Epoch])
  })

  it("hosts only under a reign of its own term", () => {
    assert.isTrue(Reigning.leads(self, place(2, [1]), declared(2, reign(7, 1, [1]))))
    assert.isFalse(Reigning.leads(self, place(3, [1]), declared(2, reign(7, 1, [1]))))
    assert.isFalse(Reigning.leads(self, place(2, [1], { isEstablished: false }), declared(2, reign(7, 1, [1]))))
  })
})

describe("voters", () => {
  const may = (members: ReadonlyArray<number>, voters: ReadonlyArray<number>, holders: ReadonlyArray<number>) =>
    mayChange(members.map(id), voters.map(id), new Set(holders.map(id)))

  it("differ by at most one from the last reign", () => {
    assert.isTrue(may([1, 2, 3], [1, 2], [1, 2, 3]))
    assert.isTrue(may([1, 2, 3], [1, 2, 3, 4], [1, 2, 3, 4]))
    assert.isFalse(may([1, 2, 3], [1, 2, 3, 4, 5], [1, 2, 3, 4, 5]))
    assert.isFalse(may([1, 2, 3], [1, 2, 4], [1, 2, 3, 4]))
  })

  it("change only once a majority of the members holds the reign's first event", () => {
    assert.isFalse(may([1, 2, 3], [1, 2, 3, 4], [1, 4]))
    assert.isTrue(may([1, 2, 3], [1, 2, 3, 4], [1, 2, 4]))
    assert.isFalse(may([1, 2], [1], [1]))
    assert.isTrue(may([1, 2], [1], [1, 2]))
  })

  it("gain a node only once it holds the log", () => {
    assert.isFalse(may([1], [1, 2], [1]))
    assert.isTrue(may([1], [1, 2], [1, 2]))
  })
})
