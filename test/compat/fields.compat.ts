/** Opening old data does not notice every change: a renamed field may silently fall back to a default. */
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { storedFieldsOf } from "./fields.ts"
import { frozen, head, releases } from "./releases.ts"

/**
 * The runners' Raft storage is only converted, and `runners.compat.ts` checks that. A conversion needs no list of voters,
 * and the requests that only read were never logged.
 */
const retired =
  /^(?:file runner-raft .*\/runner(?:\.json|s\/)|stored (?:Origin|Roster|StorageRequest<(?!append|commit|purge|transfer)))/

test("no stored field of a release was removed or changed", async () => {
  const current = new Set(await storedFieldsOf(head))
  for (const release of releases()) {
    const stored = readFileSync(frozen(release, "fields.txt"), "utf8").trimEnd().split("\n")
    expect.soft(stored.filter((field) => !current.has(field) && !retired.test(field)), `${release} stored these`)
      .toEqual([])
  }
})
