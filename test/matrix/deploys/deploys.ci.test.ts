/** Every kind of deploy, at least once. The long suite has all combinations. */
import { it } from "vitest"
import type { Way } from "../modes.ts"
import { deploys, type Kind } from "./deploys.ts"
import { run } from "./histories.ts"
import { stories } from "./stories.ts"

const cases: ReadonlyArray<readonly [Way, Kind]> = [
  ["LAN", "rolling"],
  ["Raft", "failing"],
  ["Raft", "relapse"],
  ["Raft", "undo"],
  ["committed", "canary"],
  ["runners", "stopped"],
  ["runners", "killed"],
  ["runners", "edited"],
  ["tabs", "rolling"]
]

for (const [way, kind] of cases) {
  it(`${deploys[kind].title} (${way})`, () => run({ way, kind }, 1))
}

it.each(Object.entries(stories))("%s", (_, tell) => tell(1))
