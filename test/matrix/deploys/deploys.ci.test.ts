/** Every kind of deploy and every mode, at least once. The long suite has all combinations. */
import { it } from "vitest"
import type { Way } from "../modes.ts"
import { deploys, type Kind } from "./deploys.ts"
import { run } from "./histories.ts"
import { stories } from "./stories.ts"

const kinds: Readonly<Record<Way, Kind>> = {
  "LAN": "rolling",
  "servers": "failing",
  "broker": "stopped",
  "quorum": "relapse",
  "Raft": "undo",
  "committed": "canary",
  "runners": "killed",
  "committed runners": "rolling",
  "tabs": "rolling",
  "committed tabs": "killed"
}

for (const [way, kind] of [...Object.entries(kinds), ["runners", "edited"] as const]) {
  it(`${deploys[kind].title} (${way})`, () => run({ way: way as Way, kind }, 1))
}

it.each(Object.entries(stories))("%s", (_, tell) => tell(1))
