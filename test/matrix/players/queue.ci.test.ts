import { it } from "vitest"
import { queueStories } from "./queueStories.ts"

for (const [title, tell] of Object.entries(queueStories)) it(title, tell)
