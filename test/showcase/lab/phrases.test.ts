/** The debug panel's translations cover its own texts and those of a real failover. */
import { readFileSync } from "node:fs"
import { assert, test } from "vitest"
import { describeTiming, descriptions } from "../../../src/core/diagnosis/trace/Words.ts"
import { translatorOf } from "../../../src/showcase/page/debug/translate.ts"
import { played, scenarioOf } from "./probes.ts"

const literals = ["page/debug/DebugPanel", "page/debug/LiveDiagram", "diagram/Story", "diagram/DiagramView"].flatMap((
  file
) =>
  readFileSync(`src/showcase/${file}.tsx`, "utf8").match(/translate\([^)]*\)/g)!.flatMap((call) =>
    call.match(/(?<=[(?:] ?\s*")[A-Z][^"]+/g) ?? []
  )
)
const { story } = played(scenarioOf("nodes 3\n0.6s split C\n1.1s heal\n1.4s kill A"), 1_450).recording
const traced = story.filter(({ kind }) => kind === "state").filter(({ ignored }) => ignored === undefined)

test.each(["de", "es"])("every text has a translation into %s", (locale) => {
  const texts = [
    ...literals,
    ...descriptions.values(),
    ...traced.flatMap((note) => [note.label, note.detail, describeTiming(note, 0)])
  ]
  assert.isAbove(literals.length, 12)
  // "Pause" is German too.
  assert.deepEqual(texts.filter((text) => text !== "Pause" && translatorOf(locale)(text) === text), [])
})

test("names and numbers are carried over, and unknown texts stay as they are", () => {
  assert.equal(translatorOf("de")("Ada follows $& {0} in epoch 7."), "Ada folgt $& {0} in Epoche 7.")
  assert.equal(translatorOf("es")("ELECTION"), "ELECTION")
})
