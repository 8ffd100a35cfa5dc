import { assert, test } from "vitest"
import { diff, patch } from "../../../src/core/data/ByteDiff.ts"
import { applyRecord, recordOf } from "../../../src/core/room/StateRecords.ts"
import { fc } from "../../setup/chance.ts"

const bytes = (max: number) => fc.uint8Array({ max, maxLength: 600, size: "max" })
const noise = (length: number) => {
  let word = 1
  return Uint8Array.from({ length }, () => (word = Math.imul(word, 1664525) + 1013904223) >>> 24)
}

test("a record restores its bytes after any edits", async () => {
  const edits = fc.array(fc.tuple(fc.nat(600), fc.nat(40), fc.uint8Array()))
  await fc.assert(fc.property(fc.oneof(bytes(1), bytes(255)), edits, (base, all) => {
    const list = [...base]
    for (const [at, removed, added] of all) list.splice(at, removed, ...added)
    const next = Uint8Array.from(list)
    assert.deepEqual(applyRecord(base, recordOf(base, next)), next)
  }))
})

test.each([noise(60_000), new Uint8Array(60_000)].map((base) => ({ base })))(
  "a small edit gives a small difference (%#)",
  ({ base }) => {
    const next = Uint8Array.from([...base.slice(0, 100), 1, 2, 3, ...base.slice(100, 30_000), ...base.slice(30_777)])
    assert.isBelow(diff(base, next)!.length, 40)
  }
)

test("a difference is refused on another base", () => {
  const base = noise(200)
  const record = recordOf(base, base.with(3, 0))
  for (const other of [undefined, base.with(150, 0), base.slice(1)]) assert.isNull(applyRecord(other, record))
})

test("arbitrary bytes never throw or exceed the limit", async () => {
  await fc.assert(
    fc.property(bytes(255), fc.uint8Array(), (base, garbage) => (patch(base, garbage, 50)?.length ?? 0) <= 50)
  )
})
