import { it } from "vitest"
import { stories } from "./savedMatches.ts"

for (const [title, tell] of Object.entries(stories)) it(title, tell)
