import { assert, it } from "vitest"
import { Announcing, type Roster, type Standing } from "../../src/core/network/routes/Announcing.ts"

const rosterOf = (...standings: ReadonlyArray<Standing>): Roster =>
  new Map(standings.map((standing, at) => [`endpoint ${at}`, standing]))

/** Counts the announcements from one second to another. */
const countOf = (announcing: Announcing, roster: Roster, from: number, to: number): number => {
  let count = 0
  for (let second = from; second < to; second += 2) if (announcing.isDue(roster, 1_000 * second)) count++
  return count
}

it.each([2, 8, 30])("a linked room of %i announces itself 60 times an hour in all", (size) => {
  const others = rosterOf(...Array<Standing>(size - 1).fill("linked"))
  assert.equal(size * countOf(new Announcing(0), others, 0, 7_200), 120)
})

it.each(["stranded", "silent"] as const)(
  "a node announces itself often once a peer is %s, and then rarely",
  (standing) => {
    const announcing = new Announcing(0)
    countOf(announcing, rosterOf("linked", "linked"), 0, 600)
    const roster = rosterOf("linked", standing)
    assert.isAtLeast(countOf(announcing, roster, 600, 616), 3)
    assert.isAtMost(countOf(announcing, roster, 616, 4_216), 45)
  }
)
