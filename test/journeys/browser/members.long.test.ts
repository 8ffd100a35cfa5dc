/** The page of a private cluster and of an open one. */
import { Redacted } from "effect"
import { assert, describe, it } from "vitest"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, Lan, untilAll } from "../process/nodes.ts"
import { browsing, join } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

describe.skipIf(findChromium() === null)("the page", () => {
  const { open } = browsing({ webgl: false })

  it("says that a cluster is open", async () => {
    const { errors, page } = await open((await new Lan().start({ bots: 0 })).page)
    await join(page)
    await page.getByText("The cluster is open: anybody on this network can join it").waitFor()
    assert.isEmpty(errors)
  })

  it("takes the player key, and lets only the owner of a private cluster's moderator remove a node", async () => {
    const [lan, invitation] = [new Lan(), Invitation.create()]
    const env = { ...relaxed(), GAME_JOIN: Redacted.value(invitation) }
    const ada = await lan.start({ name: "Ada", bots: 0, env, args: ["--private"] })
    const [bo, cy] = await Promise.all([
      lan.start({ name: "Bo", bots: 0, env }),
      lan.start({ name: "Cy", bots: 0, env })
    ])
    await untilAll("one cluster", [ada, bo, cy], agreed)
    const player = await open(`${ada.url}/#key=${Redacted.value(Invitation.playerKeyOf(invitation))}`)
    await join(player.page)
    await player.page.getByText("The cluster is private: nodes need an invitation").waitFor()
    const { errors, page } = await open(ada.page)
    await join(page)
    await page.getByRole("button", { name: "Manage nodes" }).click()
    assert.strictEqual(await player.page.getByRole("button", { name: "Manage nodes" }).count(), 0)
    const row = page.getByRole("dialog").getByRole("listitem").filter({ hasText: "Cy" })
    await row.getByRole("button", { name: "Remove" }).click()
    await row.getByRole("button", { name: "Remove for good?" }).click()
    await page.getByText("Removed: Cy").waitFor()
    assert.strictEqual((await cy.end()).code, 1)
    await page.getByRole("button", { name: "Unlock the cluster" }).click()
    await page.getByRole("button", { name: "Lock the cluster", exact: true }).waitFor()
    assert.isEmpty(errors)
  })
})
