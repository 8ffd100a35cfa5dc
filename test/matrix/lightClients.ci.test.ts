/** The ledger's stories between tabs, where three spectators are the replicas and the players begin as light clients. */
import { assert, it } from "vitest"
import { slow } from "../setup/slow.ts"
import { stories, type Title, titles, waysOf } from "./stories.ts"
import { audited } from "./ways.ts"

const run = (title: Title) =>
  audited("tabs", async (stage) => {
    const roles = new Map<string, unknown>()
    for (const player of ["Ada", "Bo", "Cy"]) {
      await stage.running.join(player, { onStatus: ({ role }) => roles.set(player, role) })
    }
    await stage.running.settle()
    assert.deepEqual([...roles.values()], ["light", "light", "light"])
    await stories[title].tell(stage)
  }, { ...stories[title], nodes: ["A", "B", "C"], players: [] })

for (const title of titles.filter((one) => waysOf(one).includes("tabs"))) {
  if (/^the host is killed|^bursts/.test(title)) it(title, () => run(title))
  else slow(it)(title, () => run(title))
}
