import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { archiveName, numbered, roomOf } from "../../src/layers/peer/journal/Disk.ts"
import { RoomId } from "../../src/protocol/Ids.ts"
import { roomIdOf } from "../../src/protocol/RoomName.ts"
import { fc } from "../setup/chance.ts"

const england = "🏴\u{e0067}\u{e0062}\u{e0065}\u{e006e}\u{e0067}\u{e007f}"
const names = [
  ..."Класс 7|Зал 7|7|教室|교실|कक्षा|صف|Café|Cafe|Caf|C|C++|C#|a.b|a_b|a b|ab|a/b|a\\b|a:b".split("|"),
  ..."why?|why!|..|🎉|🎈|👩‍🚀|👩🚀|🏴|x²|x2".split("|"),
  england,
  "😀".repeat(32)
]

describe("a room's name", () => {
  it("can be in any script, and different names are different rooms", () => {
    const ids = names.map(roomIdOf)
    assert.notInclude(ids, null)
    assert.strictEqual(new Set(ids).size, names.length)
  })

  it.each([
    ["my-room", [" My  Room\r", "MY-ROOM", "my - room", "my\u00a0room", "ｍｙ\u3000ｒｏｏｍ", "\ufeffmy ro\u00adom"]],
    ["café", ["Cafe\u0301", "CAFÉ"]],
    ["ada's", ["Ada’s"]],
    ["izmir", ["İzmir"]],
    ["❤", ["❤\ufe0f"]],
    ["a／b", ["A/B"]]
  ])("has one id, %s, for all its spellings", (id, spellings) => {
    for (const spelling of spellings) assert.strictEqual(roomIdOf(spelling), id)
  })

  it.each(["", " ", "\u200b", "\u200d", "a\u001b[2J", "\ud83d", "я".repeat(33), "replay--1"])(
    "is refused rather than altered if it is %j",
    (name) => assert.isNull(roomIdOf(name))
  )

  it("is unchanged if earlier versions accepted it", async () => {
    await fc.assert(fc.property(fc.stringMatching(/^[a-z0-9-]{1,32}$/), (id) => roomIdOf(id) === id))
  })

  it("leads to the same room when its id is typed", async () => {
    await fc.assert(fc.property(fc.string({ unit: "grapheme", maxLength: 8 }), (name) => {
      const id = roomIdOf(name)
      return id === null || roomIdOf(id) === id
    }))
  })

  it("cannot be a path or steer a terminal when it comes from a peer", () => {
    for (const id of ["../x", "a\\b", "a b", "Main", "a\u202eb", "e\u0301"]) assert.isFalse(Schema.is(RoomId)(id), id)
  })

  it("is found again in a journal, even if the file system decomposes accents", () => {
    for (const room of names.map(roomIdOf)) {
      const name = archiveName(3, `${room}-0000002a`).normalize("NFD")
      assert.deepStrictEqual(numbered([{ name, bytes: 1, atMs: 0 }]).map(({ id }) => roomOf(id!)), [room])
    }
  })
})
