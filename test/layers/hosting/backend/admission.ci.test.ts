import { it } from "vitest"
import { stories } from "./admission.ts"

it.each(Object.entries(stories))("on runners, %s", (_, tell) => tell("runners"))
