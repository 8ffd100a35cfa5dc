/** Lists the serious and critical accessibility violations that axe finds. */
import type { AxeResults } from "axe-core"
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import type { Page } from "playwright-core"

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8")

export const barriers = async (page: Page, name: string): Promise<ReadonlyArray<string>> => {
  if (!await page.evaluate(() => "axe" in window)) await page.evaluate(axe)
  const { violations } = await page.evaluate<AxeResults>(`axe.run({ resultTypes: ["violations"] })`)
  return violations.filter(({ impact }) => impact === "serious" || impact === "critical")
    .flatMap(({ id, nodes }) => nodes.map(({ failureSummary, html }) => `${name}: ${id}: ${html}\n${failureSummary}`))
}
