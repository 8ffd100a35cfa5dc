import { assert, it } from "vitest"
import { withGameFrame } from "../../../src/tools/simulation/GameFrame.ts"

const stack = "Error\n    at bid (/game/game.ts:3:7)"

it.each([
  ["no card", stack, "no card, at bid (/game/game.ts:3:7)"],
  ["Nobody has the seat 9.", stack, "Nobody has the seat 9, at bid (/game/game.ts:3:7)"],
  ["Did you mean bid?", stack, "Did you mean bid? Thrown at bid (/game/game.ts:3:7)"],
  ["Not yet...", stack, "Not yet... Thrown at bid (/game/game.ts:3:7)"],
  ["Nobody has the seat 9.", "", "Nobody has the seat 9."]
])("adds the game's line to %j", (message, trace, expected) => assert.equal(withGameFrame(message, trace), expected))
