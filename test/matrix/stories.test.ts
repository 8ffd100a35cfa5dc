/** One story on each engine. `stories.ci.test.ts` has all of them in every mode. */
import { it } from "vitest"
import { run } from "./stories.ts"

const title = "the host is killed and restarted"

it.each(["embedded", "committed", "runners", "tabs"] as const)(`${title} (%s)`, (way) => run({ way, title }))
