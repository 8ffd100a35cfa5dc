import { assert, test } from "vitest"
import { situations } from "./situations.ts"

test.each(Object.entries(situations))("the voters' rules hold for %s", (_, findingOf) => assert.isNull(findingOf()))
