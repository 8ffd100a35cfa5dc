/** The meaning of a link to the lab. Its fragment holds the chapter, the scenario with its seed, and the time. */
import { differsOnlyInSeed, timeMaxMs } from "./Scenario.ts"

export type Part = "diagram" | "screens" | "states"

/** What a text is about. It must be in view while the reader is at that text. */
export interface Subject {
  readonly parts: ReadonlyArray<Part>
  /** What the text quotes from the diagram or from the nodes' states. */
  readonly quotes: ReadonlyArray<string>
}

/** One idea of a chapter: the moment of the scenario's `step` line number `index`, and the text that explains it. */
export interface Step {
  /** The title of its lesson. */
  readonly title: string
  readonly scenario: string
  readonly index: number
  readonly html: string
  /** That of the text, and then that of its answer, if it asks a question. */
  readonly subjects: ReadonlyArray<Subject>
}

export interface Chapter {
  readonly name: string
  readonly title: string
  /** HTML for the parts before and after the steps. */
  readonly heading: string
  readonly html: string
  readonly steps: ReadonlyArray<Step>
  readonly scenario: string | null
}

type Outline = Pick<Chapter, "name" | "scenario"> & { readonly steps: ReadonlyArray<Pick<Step, "scenario">> }

export interface Destination<C> {
  readonly chapter: C | undefined
  /** The position among the chapter's steps, or null if the link leads to a scenario or moment of its own. */
  readonly step: number | null
  readonly scenario: string
  readonly atMs: number | undefined
  /** The id of a heading in the chapter. */
  readonly section: string | null
}

export const freePlay = "seed 1\nnodes 5\nelection bully"

/** Chapters are renumbered when one is added, so links find them by the rest of their name. */
const topicOf = (name: string): string => name.replace(/^\d+-/, "")

/** A scenario in the link takes precedence over the chapter's, which may have changed since the link was shared. */
export const destinationOf = <C extends Outline>(fragment: string, chapters: ReadonlyArray<C>): Destination<C> => {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""))
  const name = fields.get("chapter")
  const given = fields.get("scenario")?.trim()
  const at = Number(fields.get("at") ?? NaN)
  const atMs = at >= 0 && at <= timeMaxMs ? at : undefined
  const isGiven = ({ scenario }: Pick<Step, "scenario">): boolean =>
    given === undefined || differsOnlyInSeed(scenario, given)
  // A visitor without a link starts at the first lesson.
  const isOfLesson = given !== undefined || fields.toString() === ""
  const chapter = chapters.find((one) =>
    name === null ? isOfLesson && one.steps.some(isGiven) : topicOf(one.name) === topicOf(name)
  )
  const steps = chapter?.steps ?? []
  const step = fields.has("step") ? Number(fields.get("step")) - 1 : atMs === undefined ? steps.findIndex(isGiven) : -1
  const section = fields.get("section")
  return steps[step] !== undefined && isGiven(steps[step])
    ? { chapter, step, scenario: given ?? steps[step].scenario, atMs, section }
    : { chapter, step: null, scenario: given ?? chapter?.scenario ?? freePlay, atMs, section }
}
