import { expect, test } from "vitest"
import { changesOf } from "../../src/core/diagnosis/timeline/Changes.ts"
import type { Position } from "../../src/protocol/Inspection.ts"

const between = (a: unknown, b: unknown) => changesOf({ state: a } as Position, { state: b } as Position)

test("an item that enters or leaves a list is one change", () => {
  expect(between(["A", "K", "Q"], ["K", "Q"])).toEqual([{ path: ["state", "0"], before: "A" }])
  expect(between([[1], [3]], [[1], [2], [3]])).toEqual([{ path: ["state", "1"], after: [2] }])
  expect(between([1, 1], [1, 1, 1])).toEqual([{ path: ["state", "2"], after: 1 }])
})

test("other values are compared by key, up to 200 changes", () => {
  expect(between({ "a/b": [1, NaN], c: [] }, { "a/b": [2, NaN], c: {} })).toEqual([
    { path: ["state", "a/b", "0"], before: 1, after: 2 },
    { path: ["state", "c"], before: [], after: {} }
  ])
  expect(between([], new Array(1000).fill(0))).toHaveLength(200)
})
