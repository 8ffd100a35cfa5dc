/** Checks the tutorial's claims. The lab's mutants show that each probe can fail. */
import { assert, test } from "vitest"
import { often } from "../setup/often.ts"
import { hosts, played, probes, scenariosOf, who } from "./probes.ts"

test.each(often([1], Object.keys(probes).map(Number)))(
  "the claim of chapter %i holds",
  (chapter) => probes[chapter](scenariosOf(chapter)),
  60_000
)

test("the solutions solve their exercises", () => {
  const [stopped, alone, even] = scenariosOf("solutions").map((one) => played(one, one.openMs!))
  assert.deepEqual([who(stopped, "first tick", 2_250, 2_350), hosts(alone, 3_000), hosts(even, 3_000)], [
    "AB",
    "ABC",
    ""
  ])
}, 60_000)
