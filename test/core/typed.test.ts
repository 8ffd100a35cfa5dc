import { assert, describe, it } from "vitest"
import { decodeText } from "../../src/core/data/text/TextFile.ts"
import { tidy } from "../../src/core/data/text/Typed.ts"
import { originOf } from "../../src/core/network/eventrelay/Origins.ts"
import { lengthMax, parse, withLine } from "../../src/showcase/lab/Scenario.ts"

describe("a typed value", () => {
  it.each(["lan", " lan\r", "\ufefflan", "\"lan\"", "'lan' ", "“lan”", "\u00a0lan"])("%j is lan", (text) => {
    assert.strictEqual(tidy(text), "lan")
  })

  it.each(["\"", "it's", "'tis", "'a' and 'b'"])("%j keeps its quotes", (text) => {
    assert.strictEqual(tidy(text), text)
  })
})

describe("a text file", () => {
  const text = "nodes 3 # 教室"
  const utf16 = (source: string) => Buffer.from(source, "utf16le")
  it.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a byte order mark", Buffer.from(`\ufeff${text}`)],
    ["UTF-16LE", utf16(`\ufeff${text}`)],
    ["UTF-16BE", utf16(`\ufeff${text}`).swap16()]
  ])("can be %s", (_, bytes) => assert.strictEqual(decodeText(bytes), text))

  it.each([
    ["Windows-1252", Buffer.from("Ada\r\nJosé\r\n", "latin1"), 2],
    ["UTF-16 without a byte order mark", utf16("nodes 3"), 1],
    ["UTF-32", Buffer.from([0xff, 0xfe, 0, 0, 0x41, 0, 0, 0]), 1],
    ["UTF-16 that is cut short", utf16("\ufeffa\nb").subarray(0, -1), 2]
  ])("is refused in %s", (_, bytes, line) => {
    assert.throws(() => decodeText(bytes, "seats.json"), new RegExp(`^seats.json .*encoding.* line ${line}\\. .*UTF-8`))
  })
})

describe("a relay's origin", () => {
  it.each(["game.example", "localhost:3000", "https://*.example", "ws://game.example", "https://", ""])(
    "cannot be %j, which no browser sends",
    (text) => assert.isNull(originOf(text))
  )
})

describe("a lab scenario", () => {
  const clean = "nodes 3\nelection bully raft\nopen 2.5s\n2s kill host\n3s loss 10%\n60s split A B\n61s delay 50ms"

  it.each([
    clean.toUpperCase(),
    `\ufeff${clean.replaceAll("\n", " # note\r\n")}`,
    clean.replaceAll("\n", "\r"),
    clean.replaceAll(" ", "\t\u00a0"),
    "Nodes ３\nElection Bully, Raft\nopen 2.5 s\n2 s Kill Host\n3 seconds loss 10 %\n1 min split a, b\n61s delay 50 ms"
  ])("reads %j like the clean text", (text) => {
    assert.isObject(parse(clean))
    assert.deepStrictEqual(parse(text), parse(clean))
  })

  it.each(["2,5s kill A", "2 kill A", "2m kill A", "open 2s 3s"])("names the line of the ambiguous %j", (line) => {
    assert.match(parse(`nodes 3\r\n${line}`) as string, /^Line 2: /)
  })

  it("replaces a setting in any letter case", () => {
    assert.strictEqual(withLine("Election raft\r\n2s heal", "election", "bully"), "election bully\n2s heal")
  })

  it("can be as long as the limit, and no longer", () => {
    const longest = "1s heal\n".repeat(lengthMax / 8)
    assert.lengthOf((parse(longest) as Exclude<ReturnType<typeof parse>, string>).actions, lengthMax / 8)
    assert.match(parse(`${longest}\n`) as string, /1 MB/)
  })
})
