/** A loop in the rules of real servers, with the default timeouts. `bugs.long.test.ts` has the other engines. */
import { test } from "vitest"
import { survivesLoop } from "./buggyProject.ts"

test("a looping move suspends only its room on three servers, until it is fixed", () => survivesLoop("Raft", "draw"))
