/** What the failure detector sends and reports when a peer or its link comes back. */
import { assert, it } from "vitest"
import { Script } from "./health/Script.ts"

/** The output of the last command, without times. */
const lastOutput = (...commands: ReadonlyArray<string>): ReadonlyArray<string> => {
  const script = new Script()
  return commands.map((command) => script.take(command)).at(-1)!.map((line) => line.replace(/^\d+ /, ""))
}

it("heartbeat numbers continue on a new link, since the peer may not have seen the old one end", () => {
  assert.match(lastOutput("up B", "run 200", "down B", "up B", "beats")[0]!, /^to B by \w+: 5,/)
})

it("a peer's current reign is reported before its recovery", () => {
  const said = lastOutput(
    "up B",
    "follow B 1.B",
    "run 200",
    "way B mute",
    "run 400",
    "follow B 2.C",
    "way B well",
    "run 50"
  )
  assert.deepStrictEqual(said.filter((line) => /^re(ported|covered)/.test(line)), ["reported B 2.C", "recovered B"])
})

it("a peer's unchanged reign is reported again on a new connection", () => {
  assert.include(lastOutput("up B", "follow B 2.C", "run 200", "down B renewed", "up B", "run 50"), "reported B 2.C")
})
