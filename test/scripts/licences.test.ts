/** A bundle must carry the licence of every package in it. */
import { assert, test } from "vitest"
import { licencesOf } from "../../scripts/bundling.js"
import { root } from "../../site/documents.js"

test("a licence that is only in a README is included", () => {
  const text = licencesOf(root, "Licences", ["node_modules/pg-types", "node_modules/pgpass"])
  assert.lengthOf(text.match(/Copyright \(c\)[^]+?Permission is hereby granted/g) ?? [], 2)
})

test("a folder without a licence stops the build", () => {
  assert.throws(() => licencesOf(root, "Licences", ["docs/images"]), /images is bundled, but has no licence/)
})
