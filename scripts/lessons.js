/**
 * Finds the guided steps in a chapter of the tutorial. A lesson is a section that consists of a scenario and a numbered
 * list, with one item for each of the scenario's `step` lines. An item's text and its answer each name their subject in a
 * comment, such as `<!-- screens states -->`. A phone has no room for the states together with the diagram.
 */
const lesson = /^## (.*)\n\n```scenario\n([^`]*)```\n\n((?:(?:\d+\. | {3}).*\n|\n)+)/gm

const comment = /\s*<!-- ((?:(?:diagram|screens|states) )+)-->/

/** @param {string} text @returns {import("../src/showcase/lab/Links.ts").Subject} */
const subjectOf = (text) => {
  const parts = comment.exec(text)?.[1]?.trim().split(" ")
  if (parts === undefined) throw new Error(`This step names no subject, such as <!-- diagram -->: ${text.trim()}`)
  return {
    parts: /** @type {Array<import("../src/showcase/lab/Links.ts").Part>} */ (parts),
    quotes: Array.from(text.matchAll(/`([^`]+)`/g), ([, quote]) => quote)
  }
}

/**
 * Splits a chapter into its title with the first paragraph, the steps of all lessons, and the remaining text. `index`
 * counts the steps of one lesson.
 * @param {string} markdown
 */
export const partsOf = (markdown) => {
  const steps = [...markdown.matchAll(lesson)].flatMap(([, title, scenario, list]) =>
    list.split(/^\d+\. +/m).slice(1).map((item, index) => ({
      title,
      scenario: scenario.trim(),
      index,
      subjects: item.split("<details>").map(subjectOf),
      markdown: item.replace(new RegExp(comment, "g"), "").replace(/^ {3}/gm, "").trim()
    }))
  )
  const [heading] = (steps.length > 0 ? /^# .*\n\n(?:.+\n)+/ : /^# .*\n/).exec(markdown) ?? [""]
  return { heading, steps, rest: markdown.slice(heading.length).replace(lesson, "") }
}
