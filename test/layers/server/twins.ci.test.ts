import { it } from "vitest"
import { twins } from "./twins.ts"

it.each(Object.entries(twins))("%s", (_, tell) => tell())
