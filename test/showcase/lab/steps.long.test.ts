/** Whatever a guided step or its answer quotes as code must be on the screen at that step. */
import { assert, test } from "vitest"
import { Diagram } from "../../../src/showcase/diagram/Diagram.ts"
import { palettes } from "../../../src/showcase/diagram/Palette.ts"
import type { Shape } from "../../../src/showcase/diagram/Shapes.ts"
import { heightFor, marksOf } from "../../../src/showcase/lab/Marks.ts"
import { shapesOf } from "../../../src/showcase/lab/Miniatures.ts"
import { clientLane } from "../../../src/showcase/lab/Scenario.ts"
import type { Tape } from "../../../src/showcase/lab/Tape.ts"
import { chapters } from "./chapters.ts"
import { scenarioOf, walked } from "./probes.ts"

/** The diagram's size in a window of 1366×768. On a phone it has this width, and grows to the height that a step needs. */
const desktop = { width: 600, height: 560, palette: palettes.light }
const phone = { width: 336, palette: palettes.light }

/** How far apart P's solid and pale squares are drawn on a small phone, and how wide a full health bar is. */
const sizesOn = (shapes: ReadonlyArray<Shape>) => {
  const boxes = shapes.filter((shape) => shape._tag === "box")
  const [pale, solid] = [0.35, 1].map((alpha) =>
    boxes.findLast((box) => box.color === palettes.light.lanes[clientLane] && box.alpha === alpha)
  )
  return {
    gap: pale && solid ? Math.max(Math.abs(pale.x - solid.x), Math.abs(pale.y - solid.y)) : 0,
    bar: Math.max(...boxes.filter(({ alpha }) => alpha === 0.35).map(({ dx }) => dx))
  }
}

test.each(chapters.filter(({ steps }) => steps.length > 0))("$name speaks only of what is drawn", ({ steps }) => {
  let tape: Tape
  const missing = steps.flatMap(({ index, markdown, scenario: text, subjects }, at) => {
    const scenario = scenarioOf(text)
    if (index === 0) tape = walked(scenario)
    const outlook = { nowMs: tape.steps[index]!, show: scenario.show, zoom: scenario.zoom, marked: [] }
    const { bar, gap } = sizesOn(shapesOf(scenario, tape, outlook.nowMs, { ...phone, height: 112 }))
    const problems = subjects.flatMap((subject) => {
      const marks = marksOf(subject, tape, outlook)
      if (!subject.parts.includes("diagram")) return marks
      const height = heightFor(marks, tape, outlook, phone) ?? 0
      return [desktop, { ...phone, height }].flatMap((sheet) => {
        const diagram = new Diagram(tape.recording, outlook, sheet)
        return marks.filter((mark) => diagram.yOf(mark) === null).map((mark) => `${mark} at ${sheet.width} px`)
      })
    })
    if (/\bpale\b/.test(markdown) && gap < 8) problems.push(`P's squares are ${gap.toFixed(1)} px apart`)
    if (scenario.game === "raftian" && bar < 60) problems.push(`a health bar is ${bar} px wide`)
    return problems.map((problem) => `step ${at + 1}: ${problem}`)
  })
  assert.equal(missing.join("; "), "")
})
