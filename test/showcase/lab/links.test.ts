/** Links to the lab, including those that release 5b4172e created with "Share this moment". */
import { readFileSync } from "node:fs"
import { assert, test } from "vitest"
import { destinationOf } from "../../../src/showcase/lab/Links.ts"
import { parse, type Scenario, stepsIn } from "../../../src/showcase/lab/Scenario.ts"
import { chapters } from "./chapters.ts"

/** Each line holds a link, and the time and scenario that the release opened for it (its `whom` is `targets` here). */
const released: ReadonlyArray<{ link: string; atMs: number; scenario: Partial<Scenario> }> = readFileSync(
  "test/showcase/lab/links-5b4172e.jsonl",
  "utf8"
)
  .trim().split("\n").map((line) => JSON.parse(line))

test.each(released)("a link of 5b4172e opens its scenario at its moment: %#", ({ atMs, link, scenario }) => {
  const found = destinationOf(link, chapters)
  assert.deepInclude(parse(found.scenario), { ...scenario, game: "gather" })
  assert.include(found, { atMs, step: null })
  assert.equal(found.chapter?.name.replace(/\d+/, ""), /chapter=([\w-]+)/.exec(link)?.[1]!.replace(/\d+/, ""))
})

test("a link to a chapter opens its first step, also under the chapter's old number", () => {
  const { chapter, step } = destinationOf("#chapter=09-prediction", chapters)
  assert.deepEqual([chapter?.name, step], ["11-prediction", 0])
})

test("a lesson's scenario opens that lesson, unless the link has a moment of its own", () => {
  const { steps } = chapters.find(({ name }) => name === "02-bully")!
  const link = `#${new URLSearchParams({ scenario: `${steps.at(-1)!.scenario}\n` })}`
  assert.equal(destinationOf(link, chapters).step, steps.findLastIndex(({ index }) => index === 0))
  assert.isNull(destinationOf(`${link}&at=2100`, chapters).step)
})

test.each(["step=0", "step=99", "step=1.5", "step=x", "step=2&scenario=nodes+2"])(
  "an invalid step is ignored: %s",
  (fields) => assert.isNull(destinationOf(`#chapter=02-bully&${fields}`, chapters).step)
)

test("free play has no scripted faults", () =>
  assert.isEmpty((parse(destinationOf("#chapter=", chapters).scenario) as Scenario).actions))

test("opens on the first lesson", () => {
  const { chapter, step } = destinationOf("", chapters)
  assert.deepEqual([chapter?.name, step], [chapters.find(({ steps }) => steps.length > 0)!.name, 0])
})

test("every lesson has one text for each step of its scenario", () => {
  for (const { name, steps } of chapters) {
    if (/^\d/.test(name)) assert.isNotEmpty(steps, name)
    for (const { scenario, title } of steps) {
      assert.lengthOf(
        steps.filter((step) => step.title === title),
        stepsIn(parse(scenario) as Scenario),
        `${name}: ${title}`
      )
    }
  }
})
