import { it } from "vitest"
import { histories } from "./histories.ts"

for (const [title, run] of Object.entries(histories)) it(title, run)
