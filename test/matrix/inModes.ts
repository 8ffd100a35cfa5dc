/** Divides the cases of a story between CI and the long suite, by their mode. Every story keeps at least one case in CI. */
import { it } from "vitest"
import { rarely } from "../setup/slow.ts"
import { allWays, waysInCi } from "./modes.ts"

const others: ReadonlySet<unknown> = new Set(allWays.filter((way) => !waysInCi.includes(way)))

const hasOtherMode = (row: unknown): boolean =>
  (typeof row === "object" ? Object.values(row!) : [row]).some((value) => others.has(value))

const divide = <Row>(rows: ReadonlyArray<Row>, define: (some: ReadonlyArray<Row>) => void): void => {
  const usual = rows.filter((row) => !hasOtherMode(row))
  const inCi = usual.length > 0 ? usual : rows.slice(0, 1)
  const rare = rows.filter((row) => !inCi.includes(row))
  define(inCi)
  if (rare.length > 0) rarely(() => define(rare))
}

/** Like `it.each` or `describe.each`, for rows that are or have a mode. */
export const inModes = <Each>(define: { readonly each: Each }): Each =>
  ((rows: ReadonlyArray<unknown>) => (...rest: ReadonlyArray<unknown>) =>
    divide(rows, (some) => define.each(some)(...rest))) as Each

/** Defines a case for each scenario. Those with the same `title` are one story. */
export const eachScenario = <Scenario extends { readonly title?: string }>(
  scenarios: ReadonlyArray<Scenario>,
  nameOf: (scenario: Scenario) => string,
  run: (scenario: Scenario) => unknown
): void => {
  for (const story of Map.groupBy(scenarios, ({ title }) => title).values()) {
    divide(story, (some) => some.forEach((scenario) => it(nameOf(scenario), () => run(scenario))))
  }
}
