/** A dev node reports each line of its rules once, however often they run. */
import { assert, it } from "vitest"
import { withDevelopment } from "../../src/core/host/faults/Development.ts"
import { RuleLogs } from "../../src/programs/play/dev/RuleLogs.ts"
import * as MutationWatch from "../../src/programs/rules/MutationWatch.ts"
import { fail, gameWith, Host } from "../core/faults/supervised.ts"

const logged = () => {
  const lines: Array<string> = []
  const logs = new RuleLogs(({ at, text }) => lines.push(`${at?.tick} ${text}`), () => [])
  const onAction = (notes: Array<string>, word: string) => {
    logs.take(word, false)
    if (word === "mutate") notes.push(word)
    return word === "bug" ? fail() : [...notes, word]
  }
  const game = logs.watching(gameWith({ onAction }), (own) => MutationWatch.watching(own, () => 0))
  const host = new Host(withDevelopment(game, { ...logs, status: () => "running", failed: () => {} }))
  host.seat(1)
  return { host: host.tick(2), lines, logs }
}

it("logs a batch once, although it is tried repeatedly and applied by a follower", () => {
  const { host, lines } = logged()
  host.act("a", "a", "bug", "b")
  host.act("a")
  host.tick().act("mutate")
  assert.deepEqual(lines, ["2 a", "2 a", "2 bug", "2 b", "2 a", "3 mutate"])
})

it("drops the lines of a replay, and leaves other output alone", () => {
  const { host, lines, logs } = logged()
  logs.quietly(() => host.act("a"))
  assert.deepEqual([lines, logs.take("from the server file", false)], [[], false])
})
