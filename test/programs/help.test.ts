/** Errors for invalid command lines, before anything runs. */
import { Command } from "@effect/cli"
import { assert, describe, it } from "vitest"
import { startOptions } from "../../scripts/startOptions.js"
import * as Help from "../../src/programs/cli/Help.ts"
import * as Ink from "../../src/programs/cli/Ink.ts"
import * as Bench from "../../src/programs/measure/Bench.ts"
import { command as play } from "../../src/programs/play/Play.ts"

const bench = await Bench.load(["bench"])

const said = (line: string, { descriptor } = bench) => Help.usageError(descriptor, "hostless bench", line.split(" "))

describe("a command line", () => {
  it("with an unknown command or option gets an error and a suggestion", () => {
    assert.match(said("fialover")!, /Unknown command "hostless bench fialover"\. Did you mean "failover"\?/)
    assert.strictEqual(said("failover --kill 3"), "Unknown option --kill. Did you mean \"--kills\"?")
    assert.strictEqual(said("failover --quite-another"), "Unknown option --quite-another.")
  })

  it("with an incomplete option gets an error that says what is missing", () => {
    assert.strictEqual(said("failover --json --kills"), "--kills needs a value: --kills N")
    assert.strictEqual(said("failover --kills --json"), "--kills needs a value: --kills N")
  })

  it("passes if it is valid", () => {
    for (
      const line of [
        "failover --kills 3 --mode silent --json",
        "failover --kills=3",
        "failover -- --what",
        "lan --help"
      ]
    ) {
      assert.isNull(said(line), line)
    }
  })
})

describe("the help of play", () => {
  const { descriptor } = Command.withSubcommands(Command.make("hostless"), [play])
  const help = Help.asked(descriptor, "hostless", ["play", "--help"], Ink.plain, 100)!
  const sections = help.split("\n\n").slice(3).map((text) => ({
    title: text.split("\n")[0],
    options: text.match(/(?<=^ {2})--[\w-]+/gm) ?? []
  }))

  it("lists every option once", () => {
    const all = [...Help.optionsOf(play.descriptor).keys()].filter((option) => option.startsWith("--"))
    assert.sameMembers(sections.flatMap(({ options }) => options), all)
  })

  it("groups the options by subject, starting with those that a player needs", () => {
    assert.includeMembers(sections[0]!.options, ["--name", "--bots", "--share"])
    for (const { options, title } of sections) {
      assert.notStrictEqual(title, "Other options", `add ${options} to src/programs/cli/Help.ts`)
      assert.isAtMost(options.length, 12, title)
    }
  })
})

describe("npm start", () => {
  it("knows all options of play before anything is built", () => {
    assert.deepStrictEqual([...startOptions].sort(), [...Help.optionsOf(play.descriptor).keys()].sort())
  })
})
