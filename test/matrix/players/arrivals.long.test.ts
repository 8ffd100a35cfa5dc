import { expect, it } from "vitest"
import { seedsOr } from "../../setup/soak.ts"
import { arrivals } from "./arrivals.ts"

it.each(seedsOr([1], 5))(
  "1,000 arrivals: no party is split or blocked, nobody is seated twice, and no cancelled search is rated: seed %s",
  async (seed) => {
    const figures = await arrivals(seed, 1_000)
    console.log(`figure: ${JSON.stringify(figures)}`)
    const { absences, cancelled, crashes, lastMoment, matches, reloads } = figures
    expect(Math.min(matches / 250, crashes / 15, cancelled / 30, lastMoment / 10, reloads / 20, absences / 20))
      .toBeGreaterThanOrEqual(1)
  },
  900_000
)
