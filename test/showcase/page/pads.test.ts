import { assert, describe, it } from "vitest"
import { type Pad, Pads } from "../../../src/showcase/page/controls/Pads.ts"

const pad = (axes: ReadonlyArray<number>, pressed: ReadonlyArray<number> = [], mapping = "", index = 0): Pad => ({
  index,
  mapping,
  axes,
  buttons: Array.from({ length: 17 }, (_, button) => ({ pressed: pressed.includes(button) }))
})

describe("gamepads", () => {
  it("give a direction from any stick, and from the d-pad of a standard gamepad", () => {
    for (const mapping of ["standard", ""]) {
      const pads = new Pads()
      assert.deepStrictEqual(pads.read([null, pad([-1, 0.1], [0], mapping)], 0), {
        direction: { dx: -1, dy: 0 },
        pressed: true
      })
      assert.deepStrictEqual(pads.read([null, pad([0.2, 0.2], [], mapping)], 10).direction, { dx: 0, dy: 0 })
      assert.deepStrictEqual(pads.read([pad([0.7, 0.7], [], mapping)], 20).direction, { dx: 1, dy: 1 })
    }
    assert.deepStrictEqual(new Pads().read([pad([0, 0], [15], "standard")], 0).direction, { dx: 1, dy: 0 })
    assert.deepStrictEqual(new Pads().read([pad([0, 0], [15])], 0).direction, { dx: 0, dy: 0 })
  })

  it("ignore an axis that rests at full deflection, like a pedal", () => {
    const pads = new Pads()
    pads.read([pad([0, 1])], 0)
    assert.deepStrictEqual(pads.read([pad([0, 1])], 3_000).direction, { dx: 0, dy: 0 })
    assert.deepStrictEqual(pads.read([pad([-1, 1])], 3_010).direction, { dx: -1, dy: 1 }, "somebody plays with it")
    assert.deepStrictEqual(pads.read([pad([0, -1], [], "standard", 1)], 9_000).direction, { dx: 0, dy: -1 })
  })
})
