import { it } from "vitest"
import { stories } from "./pairs.ts"

for (const [title, tell] of Object.entries(stories)) it(title, tell)
