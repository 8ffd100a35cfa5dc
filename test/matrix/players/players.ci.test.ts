import { it } from "vitest"
import { stories } from "./stories.ts"

for (const [title, tell] of Object.entries(stories)) it(title, tell)
