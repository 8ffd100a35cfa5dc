import { assert, test } from "vitest"
import { scenarios } from "./play.ts"

test.each(Object.entries(scenarios))("the voters' rules hold for %s", (_, findingOf) => assert.isNull(findingOf()))
