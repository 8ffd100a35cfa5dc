import { describe, it } from "vitest"
import { all } from "./backendDeletions.ts"
import { canSleep, type Entry, run } from "./backendGame.ts"
import { stories } from "./backendStories.ts"
import { modes, ways } from "./modes.ts"

describe.each(ways.filter((way) => modes[way].engine !== "tabs" && way !== "committed"))("%s:", (way) => {
  const entries = Object.entries<Entry>(modes[way].engine === "nodes" && canSleep(way) ? all : stories)
  it.each(entries.filter(([, { needs }]) => needs?.(way) !== false))("%s", (_, entry) => run(way, entry, 2))
})
