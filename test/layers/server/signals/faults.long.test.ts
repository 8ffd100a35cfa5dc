import { assert, it } from "vitest"
import { play, type Scenario, scenarios } from "./play.ts"

it.each(Object.keys(scenarios) as Array<Scenario>)("the signals follow %s", (name) => assert.isNull(play(name, 0)))
