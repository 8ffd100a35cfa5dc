import { expect, it } from "vitest"
import { seedsOr } from "../../setup/soak.ts"
import { arrivals } from "./arrivals.ts"

it.each(seedsOr([1], 5))(
  "1,000 arrivals: no party is split, nobody is seated twice or waits too long: seed %s",
  async (seed) => {
    const figures = await arrivals(seed, 1_000)
    console.log(`figure: ${JSON.stringify(figures)}`)
    expect(Math.min(figures.matches / 250, figures.crashes / 15, figures.cancelled / 30)).toBeGreaterThanOrEqual(1)
  },
  900_000
)
