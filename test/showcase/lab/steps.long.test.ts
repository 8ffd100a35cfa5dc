/** Whatever a guided step or its answer quotes as code must be on the screen at that step. */
import { assert, test } from "vitest"
import { Diagram } from "../../../src/showcase/diagram/Diagram.ts"
import { palettes } from "../../../src/showcase/diagram/Palette.ts"
import { heightFor, marksOf } from "../../../src/showcase/lab/Marks.ts"
import type { Tape } from "../../../src/showcase/lab/Tape.ts"
import { chapters } from "./chapters.ts"
import { scenarioOf, walked } from "./probes.ts"

/** The diagram's size in a window of 1366×768. On a phone it has this width, and grows to the height that a step needs. */
const desktop = { width: 600, height: 560, palette: palettes.light }
const phone = { width: 336, palette: palettes.light }

test.each(chapters.filter(({ steps }) => steps.length > 0))("$name quotes only what is on the screen", ({ steps }) => {
  let tape: Tape
  const missing = steps.flatMap(({ index, quotes, scenario: text }, at) => {
    const scenario = scenarioOf(text)
    if (index === 0) tape = walked(scenario)
    const outlook = { nowMs: tape.steps[index]!, show: scenario.show, zoom: scenario.zoom, marked: [] }
    const marks = marksOf(quotes, tape, outlook)
    const height = heightFor(marks, tape, outlook, phone) ?? 0
    return [desktop, { ...phone, height }].flatMap((sheet) => {
      const diagram = new Diagram(tape.recording, outlook, sheet)
      return marks.filter((mark) => diagram.yOf(mark) === null).map((mark) =>
        `step ${at + 1} at ${sheet.width} px: ${mark}`
      )
    })
  })
  assert.equal(missing.join("; "), "")
})
