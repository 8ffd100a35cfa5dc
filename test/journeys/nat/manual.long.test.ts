/** Follows docs/internet.md with the page's own configurations and commands. */
import type { Page } from "playwright-core"
import { assert, describe, test } from "vitest"
import { english } from "../../../src/core/diagnosis/English.ts"
import { join, known, until } from "../browser/browsing.ts"
import { entered, startBrowser, startGame } from "../browser/tabs.ts"
import { command, manual, missing, setUp } from "./manual.ts"
import { doctorAt, startAt } from "./sites.ts"

const [, url] = command("doctor") as [string, string]

/** Holds a key until the host has acknowledged the input. */
const move = async (page: Page, key: string): Promise<void> => {
  const before = await known(page, ({ inputs }) => inputs!.acknowledged[0])
  await page.keyboard.down(key)
  await until(page, ({ inputs }, number) => inputs!.acknowledged[0] > number, before)
  await page.keyboard.up(key)
}

describe.skipIf(missing !== null)(`the page about the internet (needs ${missing ?? "nothing more"})`, () => {
  test("leads, in its first part, to a game between two homes behind NATs", async () => {
    const { addHome } = await setUp({ proxy: "caddy" })
    const [founder, friend] = [await addHome("port-restricted"), await addHome("symmetric")]
    const { code, codes, passed, summary } = await doctorAt(friend, [url])
    assert.deepEqual([code, passed, codes], [0, "meeting frames", "no-stun"])
    assert.include(manual.replaceAll("\n", " "), `"${summary}"`)

    const first = await (await startBrowser(founder.machine))(url)
    const link = await startGame(first.page)
    const second = await (await startBrowser(friend.machine))(link)
    await entered(second.page)
    await join(first.page, "Ada")
    await join(second.page, "Bo")
    for (const { page } of [first, second]) await move(page, "ArrowLeft")
    assert.notEqual(await known(first.page, ({ seat }) => seat), await known(second.page, ({ seat }) => seat))
    // On a busy machine, the friend may have taken over already.
    const { epoch, isHost } = await known(first.page, ({ seat, view }) => {
      const { epoch, host } = view!.lineage.at(-1)!.reign
      return { epoch, isHost: host === view!.seats[seat!]!.node }
    })
    const [host, guest] = isHost ? [first, second] : [second, first]
    await host.page.close()
    await until(guest.page, ({ epoch }, before) => epoch! > before, epoch)
    await move(guest.page, "ArrowUp")
    assert.deepEqual([...first.errors, ...second.errors], [])
  })

  test("leads, in its second part, to servers through which a strict NAT and blocked UDP can play", async () => {
    const { addHome } = await setUp({ proxy: "caddy", hasTurn: true })
    const [strict, blocked] = [await addHome("symmetric"), await addHome("udp-blocked")]
    const checkup = await doctorAt(strict, [url])
    assert.deepEqual([checkup.passed, checkup.codes], ["meeting frames credentials stun udp turn turn", ""])

    const { page } = await (await startBrowser(strict.machine))(url)
    const link = await startGame(page)
    await join(page, "Ada")
    const guest = await startAt(blocked, ["play", "--headless", "--bots", "1", "--join", link], {})
    await guest.until(
      "play through TURN",
      ({ players, routes }) => players.length === 2 && routes?.peers[0]?.route === "turn"
    )
  })

  test("has a configuration for nginx", async () => {
    const { addHome } = await setUp({ proxy: "nginx" })
    assert.equal((await doctorAt(await addHome("port-restricted"), [url])).passed, "meeting frames")
  })

  test("lists every diagnosis", async () => {
    for (const code of Object.keys(english.causes)) assert.include(manual, `\`${code}\``)
  })
})
