import { it } from "vitest"
import { backendStories } from "./backend.ts"

for (const [title, run] of Object.entries(backendStories)) it(title, run)
