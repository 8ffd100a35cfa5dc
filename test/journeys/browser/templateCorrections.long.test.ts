/** The templates' pages while two servers get a faulty migration, and then its correction. */
import { strict as assert } from "node:assert"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { agreed, Lan, untilAll } from "../process/nodes.ts"
import { withoutMajority } from "../process/peers.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { buildApp, builtTemplate } from "./templatePages.ts"
import { desktop, phone, plays, seatsAt, server, updated } from "./updatedServers.ts"

describe.skipIf(findChromium() === null)("a faulty update of two servers (needs Chromium)", () => {
  const browser = browsing({ webgl: false })

  // One page with React, and one without.
  const templates = soaked(["cards", "swarm"], Object.keys(plays))

  test.each(templates)("%s says that the match is saved, and returns to it by itself", async (name) => {
    const [lan, project] = [new Lan(), await builtTemplate(name)]
    const [rules, app] = [join(project, "game.ts"), join(project, "dist")]
    const [one, two] = ["one", "two"].map((own) => server(lan, own, "--game", rules, "--app", app, ...withoutMajority))
    const nodes = [await one!(), await two!()] as const
    await untilAll("one cluster", nodes, agreed)
    const link = nodes[0].page
    const [{ page: ada }, { page: bo }] = [await browser.open(link, desktop), await browser.open(link, phone)]
    const kept = await plays[name]!(ada, bo, link)
    const [seats, before] = [await seatsAt(nodes[0], 2), await kept()]

    const corrected = readFileSync(rules, "utf8").replace(...updated)
    // A room that waits for its first match has only the lobby's state.
    writeFileSync(rules, corrected.replace("1: (state) => state", "1: { state: () => ({}), lobby: () => ({}) }"))
    await buildApp(project)
    await two!()
    await one!()
    for (const page of [ada, bo]) {
      await page.getByText("Your match is saved").waitFor()
    }
    writeFileSync(rules, corrected)
    await two!()
    assert.deepEqual(await seatsAt(await one!(), 2), seats)
    assert.deepEqual(await kept(), before)
    for (const page of [ada, bo]) await page.getByText("Your match is saved").waitFor({ state: "detached" })
  })
})
