/** A block of docs/write-your-own-game.md, with what it takes for granted, for the compiler to check. */
import { verifyReplay } from "hostless/core"
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { Taps } from "../examples/own-game.ts"

test("the rules are what they were", () => {
  expect(verifyReplay(Taps, readFileSync("taps.hostless-replay"))).toBeNull()
})
