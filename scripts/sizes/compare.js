/** The only rule about sizes: none may grow by more than a tenth over its recorded figure. */

/** @typedef {Readonly<Record<string, number>>} Figures */

/** @param {number | undefined} before @param {number | undefined} now */
const problemOf = (before, now) => {
  if (typeof before !== "number") return "has no recorded figure"
  if (now === undefined || !(now > 0)) return "is recorded, but was not measured"
  return 10 * now > 11 * before ? `has grown by more than a tenth, from ${before} to ${now}` : null
}

const percent = new Intl.NumberFormat("en", { style: "percent", signDisplay: "exceptZero", minimumFractionDigits: 1 })

/**
 * @param {Figures} recorded @param {Figures} measured
 * @returns {{ report: string, problems: ReadonlyArray<string> }}
 */
export const compare = (recorded, measured) => {
  const names = Object.keys({ ...measured, ...recorded })
  const width = Math.max(...names.map((name) => name.length))
  /** @param {string} name @param {ReadonlyArray<string | number | undefined>} cells */
  const row = (name, ...cells) =>
    name.padEnd(width) + cells.map((cell = "-") => cell.toLocaleString("en").padStart(12)).join("")
  const rows = names.map((name) => {
    const before = recorded[name]
    const now = measured[name]
    return row(name, before, now, before && now && percent.format(now / before - 1))
  })
  const problems = names.flatMap((name) => {
    const problem = problemOf(recorded[name], measured[name])
    return problem === null ? [] : [`"${name}" ${problem}.`]
  })
  return { report: [row("", "recorded", "now", "change"), ...rows].join("\n"), problems }
}
