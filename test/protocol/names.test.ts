import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { Name, nameOf, Profile } from "../../src/protocol/Ids.ts"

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

  it("has its length counted in characters, not UTF-16 code units", () => {
    assert.isTrue(isPlayer("😀".repeat(24)))
    assert.isFalse(isPlayer("😀".repeat(25)))
    assert.strictEqual(nameOf("😀".repeat(30), 16), "😀".repeat(16))
    assert.strictEqual(nameOf(family, 2), "👨")
  })
})
