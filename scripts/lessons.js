/**
 * Finds the guided steps in a chapter of the tutorial. A lesson is a section that consists of a scenario and a numbered
 * list, with one item for each of the scenario's `step` lines.
 */
const lesson = /^## (.*)\n\n```scenario\n([^`]*)```\n\n((?:(?:\d+\. | {3}).*\n|\n)+)/gm

/**
 * Splits a chapter into its title with the first paragraph, the steps of all lessons, and the remaining text. `index`
 * counts the steps of one lesson, and `quotes` are the labels that a step names.
 * @param {string} markdown
 */
export const partsOf = (markdown) => {
  const steps = [...markdown.matchAll(lesson)].flatMap(([, title, scenario, list]) =>
    list.split(/^\d+\. +/m).slice(1).map((item, index) => ({
      title,
      scenario: scenario.trim(),
      index,
      quotes: Array.from(item.matchAll(/`([^`]+)`/g), ([, quote]) => quote),
      markdown: item.replace(/^ {3}/gm, "").trim()
    }))
  )
  const [heading] = (steps.length > 0 ? /^# .*\n\n(?:.+\n)+/ : /^# .*\n/).exec(markdown) ?? [""]
  return { heading, steps, rest: markdown.slice(heading.length).replace(lesson, "") }
}
