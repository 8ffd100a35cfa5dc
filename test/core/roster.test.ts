/** Merging the decisions of a private cluster's moderators. */
import { assert, describe, it } from "vitest"
import { KnownMembers, presentForMs } from "../../src/core/network/KnownMembers.ts"
import * as Rosters from "../../src/core/network/MemberRoster.ts"
import { PeerId } from "../../src/protocol/Ids.ts"
import { knownMax, type Roster } from "../../src/protocol/Members.ts"
import { FastCheck } from "../setup/chance.ts"

const keyOf = (n: number): string => n.toString(16).padStart(64, "0")
const everyone = [1, 2, 3, 4].map(keyOf)
/** Node `by` removes node `n`. */
const removing = (roster: Roster, by: number, n: number): Roster =>
  Rosters.remove(roster, keyOf(by), { key: keyOf(n), name: `node ${n}`, atMs: n }, everyone)
const refusals = (roster: Roster) => [1, 2, 3, 4, 5].map((n) => Rosters.refusalOf(roster, keyOf(n)))

describe("a roster", () => {
  const node = FastCheck.integer({ min: 1, max: 4 })
  const rosters = FastCheck.array(FastCheck.tuple(FastCheck.nat(2), node, node)).map((steps) =>
    steps.reduce(
      (roster, [kind, by, n]) =>
        kind === 0
          ? Rosters.unlock(roster)
          : kind === 1
          ? Rosters.lock(roster, keyOf(by), everyone.slice(n))
          : removing(roster, by, n),
      Rosters.empty
    )
  )

  it("merges to the same result in any order, and knows what it includes", () => {
    const { includes, merge } = Rosters
    FastCheck.assert(
      FastCheck.property(rosters, rosters, rosters, (a, b, c) => {
        const all = merge(merge(a, b), c)
        assert.deepStrictEqual(merge(c, merge(b, a)), all)
        assert.deepStrictEqual(merge(a, merge(b, c)), all)
        assert.deepStrictEqual(merge(all, b), all)
        assert.isTrue(includes(all, structuredClone(b)))
        assert.strictEqual(includes(a, b), JSON.stringify(merge(a, b)) === JSON.stringify(a))
      }),
      { seed: 1 }
    )
  })

  it("stays locked if one side of a partition unlocks while the other removes", () => {
    const locked = Rosters.lock(Rosters.empty, keyOf(1), everyone)
    const healed = Rosters.merge(Rosters.unlock(locked), removing(locked, 1, 3))
    assert.deepStrictEqual(refusals(healed), [null, null, "removed", null, "locked"])
    assert.deepStrictEqual(refusals(Rosters.unlock(healed)), [null, null, "removed", null, null])
  })
})

describe("the members that a node knows", () => {
  const member = (n: number) => ({
    key: keyOf(n),
    peerId: PeerId.make("00000001-0000-4000-8000-000000000000"),
    name: `node ${n}`
  })

  it("put a guest after the members that it finds, whatever its clock says", () => {
    const known = new KnownMembers(member(1), true, null, 5)
    assert.isUndefined(known.moderator(5))
    known.linked(member(2))
    known.heard(keyOf(2), { roster: Rosters.empty, sinceMs: 1_000, newestMs: 2_000 }, 5)
    assert.deepStrictEqual([known.moderator(5)?.name, known.own.sinceMs], ["node 2", 2_001])
  })

  it("are bounded, and do not include those that left long ago", () => {
    const known = new KnownMembers(member(1), false, null, 0)
    for (let n = 2; n < 2 * knownMax; n++) {
      known.linked(member(n))
      known.unlinked(keyOf(n), n)
    }
    assert.lengthOf(known.present(0), knownMax)
    assert.deepStrictEqual(known.present(2 * knownMax + presentForMs).map(({ name }) => name), ["node 1"])
  })
})
