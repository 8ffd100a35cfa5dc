/** Opens the page's URL, and creates the URL of the current view. */
import { type Chapter, destinationOf, freePlay } from "../Links.ts"
import { withLine } from "../Scenario.ts"
import type { Guide } from "./Guide.ts"

/** Injected by scripts/build-lab.js. */
declare const CHAPTERS: ReadonlyArray<Chapter>
export const chapters = CHAPTERS

export const follow = (guide: Guide): void => {
  const { atMs, chapter, scenario, step } = destinationOf(location.hash, chapters)
  const { player } = guide
  guide.enter(chapter)
  if (step !== null) return guide.go(step, scenario)
  if (player.open(scenario, atMs)) return
  const { notice } = player
  player.open(freePlay)
  player.set({ notice: `The scenario in this link is invalid. ${notice}` })
}

export const linkOf = ({ chapter, isOnStep, player, step }: Guide): string => {
  const { outlook: { nowMs, show, zoom }, text } = player
  const view = isOnStep
    ? { step: `${step! + 1}`, scenario: text }
    : { scenario: withLine(withLine(text, "show", show.join(" ")), "zoom", `${zoom}`) }
  const fields = new URLSearchParams({ ...(chapter && { chapter: chapter.name }), ...view, at: `${nowMs}` })
  return new URL(`#${fields}`, location.href).href
}

/** Writes the step into the URL, so that a reload returns to it. */
export const remember = ({ chapter, current, scenario, step }: Guide): void => {
  const fields = { chapter: chapter!.name, step: `${step! + 1}`, ...scenario !== current!.scenario && { scenario } }
  history.replaceState(null, "", `#${new URLSearchParams(fields)}`)
}

/** Scrolls to the heading that the URL names, if any. */
export const showSection = (): void => {
  const { section } = destinationOf(location.hash, chapters)
  if (section !== null) document.getElementById(section)?.scrollIntoView()
}
