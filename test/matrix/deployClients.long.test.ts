/** Runs the stories of `deployClients.ts`. */
import { describe, it } from "vitest"
import { type Scenario, tell } from "./deployClients.ts"
import { inModes } from "./inModes.ts"
import type { Way } from "./modes.ts"

const ways: Record<Scenario["title"], ReadonlyArray<Way>> = {
  "a canary passes old pages on, and lets new ones wait for the update": ["LAN", "quorum", "committed"],
  "edited rules need no reload, and every move is applied once": ["peers", "quorum", "committed"],
  "the last old server tells its players to reload": ["quorum", "committed"],
  "a room that cannot be migrated refuses its players, and still exists": ["peers", "committed"],
  "with onUpdating, pages wait for a corrected migration": ["peers", "committed", "runners"],
  "an open page gets its seat back once the rules are corrected": ["peers", "quorum"],
  "an open page whose room no longer fits is suspended, and its actions fail": ["peers", "committed"],
  "a page of an undone version reloads, and learns of the rollback": ["peers", "committed", "runners"]
}

describe.each(Object.keys(ways) as Array<Scenario["title"]>)("%s", (title) => {
  inModes(it)(ways[title])("%s", (way) => tell({ title, way }))
})
