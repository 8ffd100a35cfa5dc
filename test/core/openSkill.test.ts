import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import { library, libraryPath } from "../../scripts/bundle-openskill.js"

it("has the installed release of openskill in the source", () => {
  expect(readFileSync(libraryPath, "utf8")).toBe(library())
})
