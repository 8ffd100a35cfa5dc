import { assert, describe, it } from "vitest"
import { playerColors, unlike } from "../../src/core/room/PlayerColors.ts"

describe("players' colours", () => {
  it("are all different, with one for every possible seat", () => {
    assert.strictEqual(new Set(playerColors).size, 16)
  })

  it("are granted as requested when free, even outside the palette", () => {
    assert.strictEqual(unlike("#123456", new Set(playerColors)), "#123456")
    assert.strictEqual(unlike(playerColors[3]!, new Set(["#123456"])), playerColors[3])
  })

  it("stay distinct while a free colour is left", () => {
    for (const wished of [...playerColors, "#123456"]) {
      const taken = new Set<string>()
      for (let n = 0; n < 16; n++) taken.add(unlike(wished, taken))
      assert.strictEqual(taken.size, 16)
    }
  })

  it("are shared only when none is left", () => {
    assert.strictEqual(unlike(playerColors[7]!, new Set(playerColors)), playerColors[7])
  })
})
