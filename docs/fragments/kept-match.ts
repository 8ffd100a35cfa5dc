/** A code block from docs/debugging.md, with the declarations needed to type-check it. */
import { verifyReplay } from "hostless/core"
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { Taps } from "../examples/own-game.ts"

test("the rules still reproduce the recorded match", () => {
  expect(verifyReplay(Taps, readFileSync("taps.hostless-replay"))).toBeNull()
})
