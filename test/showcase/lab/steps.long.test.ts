/** Whatever a guided step or its answer quotes as code must be on the screen at that step. */
import { assert, test } from "vitest"
import { Diagram } from "../../../src/showcase/diagram/Diagram.ts"
import { palettes } from "../../../src/showcase/diagram/Palette.ts"
import { cardsAt } from "../../../src/showcase/lab/Cards.ts"
import type { Scenario } from "../../../src/showcase/lab/Scenario.ts"
import type { Tape } from "../../../src/showcase/lab/Tape.ts"
import { chapters } from "./chapters.ts"
import { scenarioOf, walked } from "./probes.ts"

/** The diagram's size in a window of 1366×768, and the height of the lanes' names, which cover its top. */
const sheet = { width: 600, height: 560, palette: palettes.light }
const head = 30

const screenOf = (tape: Tape, { show, zoom }: Scenario, nowMs: number): ReadonlyArray<string> => [
  ...new Diagram(tape.recording, { nowMs, show, zoom, marked: [] }, sheet).shapes
    .flatMap((shape) => shape._tag === "text" && shape.y > head ? shape.text : []),
  ...cardsAt(tape, nowMs, show.includes("input"))
    .flatMap(({ commit, facts, progress, role, timer }) => [role, facts, timer?.text ?? "", commit, progress])
]

test.each(chapters.filter(({ steps }) => steps.length > 0))("$name quotes only what is on the screen", ({ steps }) => {
  let tape: Tape
  const missing = steps.flatMap(({ index, markdown, scenario: text }, at) => {
    const scenario = scenarioOf(text)
    if (index === 0) tape = walked(scenario)
    const screen = screenOf(tape, scenario, tape.steps[index]!)
    return Array.from(markdown.matchAll(/`([^`]+)`/g), ([, quote]) => quote!)
      .filter((quote) => !screen.some((shown) => shown.includes(quote))).map((quote) => `step ${at + 1}: ${quote}`)
  })
  assert.equal(missing.join("; "), "")
})
