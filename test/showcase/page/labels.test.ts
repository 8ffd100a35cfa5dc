import { assert, test } from "vitest"
import { legible } from "../../../src/showcase/page/scenes/labels.ts"

const at = (left: number, top: number) => ({ left, top, right: left + 10, bottom: top + 4 })

test("shows the first of overlapping names, and any that do not overlap it", () => {
  const [own, near, free, below, both] = [at(0, 0), at(9, 3), at(10, 0), at(0, 4), at(15, 1)]
  assert.deepEqual([...legible([own, near, free, below, both])], [own, free, below])
  assert.deepEqual([...legible([near, own, free])], [near])
  assert.deepEqual([...legible([])], [])
})
