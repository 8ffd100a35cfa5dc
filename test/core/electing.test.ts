/**
 * One node's view of electing a host through a Raft group: proposing, accepting and verifying reigns, and handing over.
 */
import { assert, describe, it } from "vitest"
import { Electing, noteAgainMs } from "../../src/core/election/group/Electing.ts"
import type { Declared, Place } from "../../src/core/election/group/Reigning.ts"
import { type Epoch, PeerId } from "../../src/protocol/Ids.ts"
import type { Reign } from "../../src/protocol/Reign.ts"

const id = (n: number): PeerId => PeerId.make(`${n.toString(16).padStart(8, "0")}-0000-4000-8000-000000000000`)
const [self, other, third] = [id(1), id(2), id(3)]
const ref = (epoch: number, host: PeerId) => ({ epoch: epoch as Epoch, host })
const reign = (epoch: number, host: PeerId): Reign => ({
  ...ref(epoch, host),
  members: [self, other],
  root: ref(1, self)
})
const place = (term: number, leader: PeerId | null, more: Partial<Place> = {}): Place => ({
  term,
  leader,
  isEstablished: leader === self,
  voters: [self, other],
  isSettled: true,
  followsAnother: false,
  ...more
})
const declared = (term: number, one: Reign, more: Partial<Declared> = {}): Declared => ({
  term,
  reign: one,
  cause: "crash",
  over: [],
  ...more
})

/** Like the layer, stores a newer reign and then accepts it. */
const looks = (electing: Electing, at: Place | null, note: Declared | null): void => {
  const newer = electing.look(at, note)
  if (newer !== null) electing.accept(newer)
}

/** Leads in term 3, under its own reign 5. */
const host = (): Electing => {
  const electing = new Electing(self, null)
  looks(electing, place(3, self), declared(3, reign(5, self)))
  assert.strictEqual(electing.role, "host")
  return electing
}
/** Follows the other, under its reign 5. */
const peer = (): Electing => {
  const electing = new Electing(self, null)
  looks(electing, place(3, other), declared(3, reign(5, other)))
  assert.strictEqual(electing.role, "peer")
  return electing
}

describe("a group member", () => {
  it("is a claimant until its proposed reign is committed, and then hosts", () => {
    const electing = new Electing(self, null)
    looks(electing, place(3, self), null)
    const next = electing.next(0)!
    electing.note(next, 0)
    assert.strictEqual(electing.role, "electing")
    assert.deepStrictEqual(electing.standing.claim, next.reign)
    looks(electing, place(3, self), { ...next, term: 3 })
    assert.deepStrictEqual(electing.standing, {
      role: "host",
      reign: next.reign,
      claim: null,
      cause: "start",
      over: []
    })
  })

  it("proposes again after a delay if not committed, and at once in a new term", () => {
    const electing = new Electing(self, null)
    looks(electing, place(3, self), null)
    electing.note(electing.next(0)!, 0)
    assert.isNull(electing.next(noteAgainMs - 1))
    assert.isNotNull(electing.next(noteAgainMs))
    looks(electing, place(4, self), null)
    assert.isNull(electing.standing.claim)
    assert.isNotNull(electing.next(1))
  })

  it("never accepts an older reign, and then follows nobody", () => {
    const electing = new Electing(self, reign(7, third))
    looks(electing, place(3, other), declared(3, reign(5, other)))
    assert.deepStrictEqual(electing.standing, {
      role: "electing",
      reign: reign(7, third),
      claim: null,
      cause: "start",
      over: []
    })
    looks(electing, place(4, self), declared(3, reign(5, other)))
    assert.strictEqual(electing.next(0)!.reign.epoch, 8)
  })

  it("stops hosting when another node leads or it leaves the group", () => {
    const electing = host()
    looks(electing, place(4, other), declared(3, reign(5, self)))
    assert.strictEqual(electing.role, "electing")
    looks(electing, null, null)
    assert.strictEqual(electing.role, "electing")
  })

  it("reports how its host was lost, counting a closed link as a crash", () => {
    const electing = peer()
    electing.lost(third)
    looks(electing, place(4, self), declared(3, reign(5, other)))
    assert.strictEqual(electing.next(0)!.cause, "silence")
    electing.lost(other)
    assert.strictEqual(electing.next(0)!.cause, "crash")
  })

  it("lists only the reigns that ended voluntarily", () => {
    const electing = new Electing(self, null)
    const over = [ref(4, other)]
    looks(electing, place(3, self), declared(3, reign(5, self), { cause: "crash", over }))
    assert.isEmpty(electing.standing.over)
    looks(electing, place(3, self), declared(3, reign(6, self), { cause: "heal", over }))
    assert.deepStrictEqual(electing.standing.over, over)
  })
})

describe("a leader that was paused", () => {
  it("neither hosts nor proposes until its leadership is confirmed", () => {
    const electing = host()
    const doubt = electing.distrust()!
    assert.strictEqual(electing.role, "electing")
    assert.isNull(electing.next(0))
    assert.isTrue(electing.assured(doubt))
    assert.strictEqual(electing.role, "host")
  })

  it("is confirmed only by the answer to its latest query", () => {
    const electing = host()
    const first = electing.distrust()!
    const second = electing.distrust()!
    assert.isFalse(electing.assured(first))
    assert.strictEqual(electing.role, "electing")
    assert.isTrue(electing.assured(second))
  })

  it("needs no query once another leader makes itself known", () => {
    assert.isNull(peer().distrust())
    const electing = host()
    const doubt = electing.distrust()!
    looks(electing, place(4, other), declared(3, reign(5, self)))
    assert.isFalse(electing.assured(doubt))
  })
})

describe("a handover", () => {
  it("is offered only by a host, and only to voters", () => {
    assert.deepStrictEqual(host().offerable(other), reign(5, self))
    assert.isNull(host().offerable(third))
    assert.isNull(peer().offerable(other))
  })

  it("stops this node hosting, and resumes with a higher epoch if not taken in time", () => {
    const electing = host()
    electing.offered(other, 500)
    assert.strictEqual(electing.role, "electing")
    assert.isNull(electing.next(0))
    electing.expire(499)
    assert.strictEqual(electing.role, "electing")
    electing.expire(500)
    const next = electing.next(500)!
    assert.strictEqual(next.reign.epoch, 6)
    assert.strictEqual(next.cause, "silence")
  })

  it("ends when the successor is lost", () => {
    const electing = host()
    electing.offered(other, 500)
    electing.lost(other)
    assert.strictEqual(electing.next(0)!.reign.epoch, 6)
  })

  it("accepts the host's offer and the successor's answer only in the accepted reign", () => {
    const offer = { _tag: "offer", reign: ref(5, other) } as const
    assert.isTrue(peer().heeds(other, offer))
    assert.isFalse(peer().heeds(third, offer))
    assert.isFalse(peer().heeds(other, { ...offer, reign: ref(4, other) }))
    const taken = { _tag: "taken", reign: ref(5, self) } as const
    const electing = host()
    assert.isFalse(electing.heeds(other, taken))
    electing.offered(other, 500)
    assert.isTrue(electing.heeds(other, taken))
    assert.isFalse(electing.heeds(third, taken))
  })

  it("counts as voluntary if the successor takes over the reign that it follows", () => {
    const electing = peer()
    assert.isFalse(electing.takeOver(ref(4, other)))
    assert.isTrue(electing.takeOver(ref(5, other)))
    looks(electing, place(4, self), declared(3, reign(5, other)))
    const next = electing.next(0)!
    assert.strictEqual(next.cause, "handover")
    assert.deepStrictEqual(next.over, [ref(5, other)])
    assert.isFalse(host().takeOver(ref(5, self)))
  })
})

describe("a joining node", () => {
  it("is admitted if the group's reign is above anything it has accepted", () => {
    assert.isTrue(host().mayJoin(null, false))
    assert.isTrue(host().mayJoin(ref(4, third), false))
    assert.isTrue(host().mayJoin(ref(5, self), false))
  })

  it("waits until this node's reign is above the one it has accepted", () => {
    const electing = host()
    assert.isFalse(electing.mayJoin(ref(9, third), false))
    const next = electing.next(0)!
    assert.strictEqual(next.reign.epoch, 10)
    assert.strictEqual(next.cause, "heal")
    looks(electing, place(3, self), { ...next, term: 3 })
    assert.isTrue(electing.mayJoin(ref(9, third), false))
  })

  it("waits until its reign is listed as ended, if its host yielded", () => {
    const electing = host()
    assert.isFalse(electing.mayJoin(ref(2, third), true))
    const before = electing.wants
    assert.isFalse(electing.mayJoin(ref(2, third), true))
    assert.strictEqual(electing.wants, before)
    const next = electing.next(0)!
    assert.deepInclude(next.over, ref(2, third))
    looks(electing, place(3, self), { ...next, term: 3 })
    assert.isTrue(electing.mayJoin(ref(2, third), true))
  })

  it("needs no further reign once it has accepted the group's own as a learner", () => {
    const electing = host()
    assert.isTrue(electing.mayJoin(ref(5, self), true))
    assert.isNull(electing.next(0))
  })

  it("needs no further reign if its report of the group's own reign arrives late", () => {
    const electing = host()
    for (const epoch of [6, 7]) {
      const reign = { ...electing.accepted!, ...ref(epoch, self) }
      const declared = { reign, cause: "heal", over: [ref(2, third)], term: 1 } as const
      electing.look(null, declared)
      electing.accept(declared)
    }
    assert.isTrue(electing.mayJoin(ref(5, self), true))
    assert.isTrue(electing.mayJoin(ref(6, self), true))
    assert.isFalse(electing.mayJoin(ref(4, third), true))
  })

  it("changes the voters only at a leader, based on what a majority holds", () => {
    const all = [self]
    const holders = (...ids: ReadonlyArray<PeerId>) => () => new Set(ids)
    assert.isTrue(host().mayChange(all, holders(self, other)))
    assert.isFalse(host().mayChange(all, holders(self)))
    const electing = host()
    electing.distrust()
    assert.isTrue(electing.mayChange(all, holders(self, other)), "whoever has left may be the one that it waits for")
    electing.offered(other, 100)
    assert.isFalse(electing.mayChange(all, holders(self, other)), "its successor will see to that")
  })
})
