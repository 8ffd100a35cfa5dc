import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { Kind } from "../../src/protocol/EventRelay.ts"
import { Name, nameOf, Profile, RoomId } from "../../src/protocol/Ids.ts"
import { guard } from "../../src/protocol/Validation.ts"

const isName = Schema.is(Name)
const isPlayer = (name: string): boolean => Schema.is(Profile)({ name, color: "#abcdef" })

const family = "👨‍👩‍👧‍👦"
const persian = "نمی‌دانم"

describe("a name", () => {
  it("accepts ordinary text, including joiners between two characters", () => {
    for (const name of ["Ada", "Zoë", "日本", family, `The ${family}s`, persian, "क्‍ष"]) {
      assert.isTrue(isName(name) && isPlayer(name), name)
      assert.strictEqual(nameOf(name, 24), name)
    }
  })

  it("rejects invisible characters, so that no two names look alike", () => {
    for (
      const name of [
        "",
        "\u200d",
        "Ada\u200d",
        "\u200cAda",
        "A\u200d\u200dda",
        "A\u202eda",
        "A\nda",
        "A\u0000",
        "\ud83d"
      ]
    ) {
      assert.isFalse(isName(name) || isPlayer(name), JSON.stringify(name))
      const made = nameOf(name, 24)
      assert.isTrue(made === "" || isPlayer(made), JSON.stringify(made))
    }
  })

  it("is valid with characters that only a later Unicode assigns, but is not made with them", () => {
    for (const name of ["Ada\u{1faff}", "Ada\u{50000}", "Ada\u200d\u{50000}"]) {
      assert.isTrue(isName(name) && isPlayer(name), name)
    }
    assert.isTrue(Schema.is(Kind)("\u{50000}"))
    assert.strictEqual(nameOf("Ada\u200d\u{50000}", 24), "Ada")
  })

  it("accepts every character that a release did, and no control, format or private character", () => {
    const isValid = guard(Name)
    const wrong: Array<string> = []
    for (let code = 0; code <= 0x10ffff; code += code < 0x20000 || code >> 12 === 0xe0 ? 1 : 127) {
      const sign = String.fromCodePoint(code)
      if (!/\p{Cn}/u.test(sign) && isValid(sign) === /\p{C}/u.test(sign)) wrong.push(code.toString(16))
    }
    assert.deepEqual(wrong, [])
  })

  it("of a room stays valid when a later Unicode would normalise it", () => {
    // Unicode 15 reorders the first pair of marks, and Unicode 16 composes the second pair.
    for (const id of ["x\u0301\u{10efd}", "\u{105d2}\u0307"]) assert.isTrue(Schema.is(RoomId)(id))
  })

  it("has its length counted in characters, not UTF-16 code units", () => {
    assert.isTrue(isPlayer("😀".repeat(24)))
    assert.isFalse(isPlayer("😀".repeat(25)))
    assert.strictEqual(nameOf("😀".repeat(30), 16), "😀".repeat(16))
    assert.strictEqual(nameOf(family, 2), "👨")
  })
})
