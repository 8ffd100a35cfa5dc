/** The player who started the game moderates it from their own machine, whichever node is the host. */
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join as pathOf } from "node:path"
import { assert, describe, it } from "vitest"
import { relaxed } from "../process/machine.ts"
import { agreed, Lan, untilAll } from "../process/nodes.ts"
import { browsing, join } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

describe.skipIf(findChromium() === null)("the moderator", () => {
  const { atEnd, open } = browsing({ webgl: false })

  it("renames, pauses and removes players, and everyone is notified", async () => {
    const lan = new Lan()
    // Separate state directories stand for separate machines.
    const nodes = []
    for (const name of ["teacher", "pupil"]) {
      const home = mkdtempSync(pathOf(tmpdir(), "hostless-test-"))
      atEnd(async () => rmSync(home, { recursive: true, force: true }))
      const node = await lan.start({ name, bots: 0, env: { ...relaxed(), XDG_STATE_HOME: home } })
      atEnd(() => node.kill())
      nodes.push(node)
      await untilAll("a host", nodes, agreed)
    }
    const [teacher, pupil] = [await open(nodes[0]!.page), await open(nodes[1]!.page)]
    await join(teacher.page, "Ada")
    await join(pupil.page, "Ben")
    assert.strictEqual(await pupil.page.getByRole("button", { name: "Manage room" }).count(), 0)

    await teacher.page.getByRole("button", { name: "Manage room" }).click()
    const dialog = teacher.page.getByRole("dialog", { name: "You are the moderator" })
    const ben = dialog.getByRole("listitem").filter({ hasText: "Ben" })
    await ben.getByRole("button", { name: "Pause" }).click()
    await pupil.page.getByText("The moderator has paused you.").waitFor()
    await ben.getByRole("button", { name: "Resume" }).click()
    await pupil.page.getByText("The moderator has paused you.").waitFor({ state: "detached" })
    await ben.getByRole("button", { name: "Rename" }).click()
    await dialog.getByLabel("New name for Ben").fill("Benjamin")
    await dialog.getByLabel("New name for Ben").press("Enter")
    await pupil.page.getByText("Ben was renamed to Benjamin.").waitFor()
    await dialog.getByRole("listitem").filter({ hasText: "Benjamin" }).getByRole("button", { name: "Remove" }).click()
    await pupil.page.getByText("The moderator removed you from this room.").waitFor()
    await teacher.page.getByText("Benjamin was removed from this room.").waitFor()
    assert.deepStrictEqual([...teacher.errors, ...pupil.errors], [])
  })
})
