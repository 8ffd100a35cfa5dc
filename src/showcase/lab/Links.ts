/** The meaning of a link to the lab. Its fragment holds the chapter, the scenario with its seed, and the time. */
import { timeMaxMs } from "./Scenario.ts"

/** One idea of a chapter: the moment of the scenario's `step` line number `index`, and the text that explains it. */
export interface Step {
  /** The title of its lesson. */
  readonly title: string
  readonly scenario: string
  readonly index: number
  readonly html: string
  /** What the text quotes from the diagram or from the nodes' states. */
  readonly quotes: ReadonlyArray<string>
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
  const isGiven = ({ scenario }: Pick<Step, "scenario">): boolean => given === undefined || scenario === given
  // A visitor without a link starts at the first lesson.
  const isOfLesson = given !== undefined || fields.toString() === ""
  const chapter = chapters.find((one) =>
    name === null ? isOfLesson && one.steps.some(isGiven) : topicOf(one.name) === topicOf(name)
  )
  const steps = chapter?.steps ?? []
  const step = fields.has("step") ? Number(fields.get("step")) - 1 : atMs === undefined ? steps.findIndex(isGiven) : -1
  return steps[step] !== undefined && isGiven(steps[step])
    ? { chapter, step, scenario: steps[step].scenario, atMs }
    : { chapter, step: null, scenario: given ?? chapter?.scenario ?? freePlay, atMs }
}
