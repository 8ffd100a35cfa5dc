/** A dev node reports each line of its rules once, however often they run. */
import { assert, it } from "vitest"
import { withDevelopment } from "../../src/core/host/faults/Development.ts"
import { game, move, Schema, withoutDraft } from "../../src/entries/games.ts"
import { RuleLogs } from "../../src/programs/play/dev/RuleLogs.ts"
import * as MutationWatch from "../../src/programs/rules/MutationWatch.ts"
import { Host } from "../core/faults/supervised.ts"

const saying = (...words: ReadonlyArray<string>) => words.map((arg) => ({ move: "say", arg }))

const logged = () => {
  const lines: Array<string> = []
  const logs = new RuleLogs(({ at, text }) => lines.push(`${at?.tick} ${text}`), () => [])
  const say = move(
    Schema.String,
    withoutDraft((notes: ReadonlyArray<string>, word: string) => {
      logs.take(word, false)
      if (word === "mutate") (notes as Array<string>).push(word)
      if (word === "bug") throw new Error("a typo")
      return [...notes, word]
    })
  )
  const notebook = game({ State: Schema.Array(Schema.String), setup: () => [], step: () => {}, moves: { say } })
  const watched = logs.watching(notebook, (own) => MutationWatch.watching(own, () => 0))
  const host = new Host(withDevelopment(watched, { ...logs, status: () => "running", failed: () => {} }))
  host.seat(1)
  return { host: host.tick(2), lines, logs }
}

it("logs a batch once, although it is tried repeatedly and applied by a follower", () => {
  const { host, lines } = logged()
  host.act(...saying("a", "a", "bug", "b"))
  host.act(...saying("a"))
  host.tick().act(...saying("mutate"))
  assert.deepEqual(lines, ["2 a", "2 a", "2 bug", "2 b", "2 a", "3 mutate"])
})

it("drops the lines of a replay, and leaves other output alone", () => {
  const { host, lines, logs } = logged()
  logs.quietly(() => host.act(...saying("a")))
  assert.deepEqual([lines, logs.take("from the server file", false)], [[], false])
})
