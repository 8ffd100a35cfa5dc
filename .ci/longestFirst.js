/** Runs the slowest test files first, so that the run does not end waiting for one of them. */
import { relative, sep } from "node:path"
import { BaseSequencer } from "vitest/node"

/** Slow files that are small, so a fresh clone without cached timings would start them late. */
const long = new Set([
  "test/lab/tutorial.test.ts",
  "test/cluster/raft.test.ts",
  "test/browser/tabCards.test.ts"
])

export default class LongestFirst extends BaseSequencer {
  /** @override @param {Array<import("vitest/node").TestSpecification>} files */
  async sort(files) {
    const sorted = await super.sort(files)
    /** @param {import("vitest/node").TestSpecification} file */
    const isLong = ({ moduleId }) => long.has(relative(".", moduleId).split(sep).join("/"))
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))]
  }
}
