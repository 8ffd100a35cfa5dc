import { assert, describe, it } from "vitest"
import * as Forks from "../../src/core/replication/Forks.ts"
import type { Head } from "../../src/protocol/Event.ts"

/** `reigns` are `[host and epoch, first event]`. All copies share epoch A1. */
const copy = (seq: number, playedAt: number, reigns: ReadonlyArray<readonly [string, number]>, isConfirmed = true) => {
  const lineage = [["A1", 1] as const, ...reigns].map(([name, first]) => (
    { reign: { host: name[0], epoch: Number(name[1]) }, seq: first, clock: first }
  ))
  const play = { seq: playedAt, lineage, version: 1, isConfirmed }
  return { room: "main", seed: 7, reign: lineage.at(-1)!.reign, seq, play } as unknown as Head
}

describe("two copies of a match", () => {
  const idle = copy(9_000, 50, [["C3", 101]])

  it("rank by play, not by length or epoch", () => {
    const played = copy(120, 110, [["B2", 101]], false)
    assert.deepEqual([Forks.compare(played, idle), Forks.compare(idle, played)], [1, -1])
  })

  it("are left to the other rules if both have been played, or neither", () => {
    assert.strictEqual(Forks.compare(copy(120, 110, [["B2", 101]]), copy(9_000, 8_000, [["C3", 101]])), 0)
    assert.strictEqual(Forks.compare(copy(120, 50, [["B2", 101]]), idle), 0)
  })

  it("count moves of a shared epoch only if they were confirmed", () => {
    assert.strictEqual(Forks.compare(copy(105, 104, []), idle), 1)
    assert.strictEqual(Forks.compare(copy(105, 104, [], false), idle), 0)
  })

  it("are not compared across rooms or versions", () => {
    const played = copy(120, 110, [["B2", 101]])
    assert.strictEqual(Forks.compare({ ...played, seed: 8 }, idle), 0)
    assert.strictEqual(Forks.compare({ ...played, play: { ...played.play!, version: 2 } }, idle), 0)
  })
})
