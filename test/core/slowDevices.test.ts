import { assert, it } from "vitest"
import { Lag } from "../../src/core/diagnosis/Lag.ts"
import { isSlow } from "../../src/core/tab/Speed.ts"

it.each<[string, (round: number) => number, boolean]>([
  ["three times slower than a computer", (round) => 0.15 * round, false],
  ["interrupted once", (round) => 0.05 * round + (round > 100 ? 5_000 : 0), false],
  ["fast, with a coarse clock", (round) => round > 100 ? 100 : 0, false],
  ["twelve times slower", (round) => 0.6 * round, true],
  ["throttled in bursts", (round) => 0.05 * round + 55 * Math.floor(round / 100), true]
])("times a device that is %s", (_, timeAt, expected) => {
  let round = 0
  assert.equal(isSlow(() => timeAt(round++)), expected)
})

it.each<[string, ReadonlyArray<number>, boolean]>([
  ["slightly late", Array(100).fill(30), false],
  ["frozen twice", [0, 60_000, 0, 3_000], false],
  ["always late", Array(12).fill(150), true],
  ["late by seconds", [4_000, 4_000, 4_000], true],
  ["on time again", [...Array(12).fill(500), ...Array(20).fill(0)], false]
])("judges the load of a device whose checks are %s", (_, delaysMs, expected) => {
  const lag = new Lag()
  for (const lateMs of delaysMs) lag.record(250, lateMs)
  assert.equal(lag.isOverloaded, expected)
})
