/** What is said of a command line that cannot be, before anything runs. */
import { assert, describe, it } from "vitest"
import { startOptions } from "../../bin/startOptions.js"
import { command as bench } from "../../src/programs/Bench.ts"
import * as Help from "../../src/programs/Help.ts"
import { command as play } from "../../src/programs/Play.ts"

const said = (line: string, { descriptor } = bench) => Help.usageError(descriptor, "hostless bench", line.split(" "))

describe("a command line", () => {
  it("is told which command or option there is not, and what may have been meant", () => {
    assert.match(said("fialover")!, /Unknown command "hostless bench fialover"\. Did you mean "failover"\?/)
    assert.strictEqual(said("failover --kill 3"), "Unknown option --kill. Did you mean \"--kills\"?")
    assert.strictEqual(said("failover --quite-another"), "Unknown option --quite-another.")
  })

  it("is told what an option lacks", () => {
    assert.strictEqual(said("failover --json --kills"), "--kills needs a value: --kills N")
    assert.strictEqual(said("failover --kills --json"), "--kills needs a value: --kills N")
  })

  it("is let through where nothing of that is so", () => {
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

describe("npm start", () => {
  it("knows all options of play before anything is built", () => {
    assert.deepStrictEqual([...startOptions].sort(), [...Help.optionsOf(play.descriptor).keys()].sort())
  })
})
