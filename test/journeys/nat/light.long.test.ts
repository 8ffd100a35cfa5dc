/** Light clients on the fallback routes. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import type { TabStatus } from "../../../src/browser/client/index.ts"
import { checkHistory, hostOf, latest, playing, until } from "../browser/ledger.ts"
import { timeouts } from "../browser/tabs.ts"
import { gather, missing, publish } from "./game.ts"
import { startInternet } from "./internet.ts"
import { inTab, type Resident, untilRoutes } from "./players.ts"

const roleOf = async ({ report }: Resident) => (await report() as unknown as TabStatus).role

describe.skipIf(missing !== null)(`light clients (needs ${missing ?? "nothing more"})`, () => {
  test("one behind a symmetric NAT and one without WebRTC play through a change of host", async () => {
    const internet = await startInternet()
    const site = await publish(internet, ["stun", "turn", "meet"], { replicas: 2, timeouts })
    // A symmetric NAT reaches none of these homes directly. The third player is there to be promoted.
    const others: Array<Resident> = []
    while (others.length < 3) others.push(await inTab(await internet.addHome("port-restricted")))
    const behindNat = await inTab(await internet.addHome("symmetric"))
    const without = await inTab(await internet.addHome("open"), {
      prepare: (page) => page.addInitScript("delete globalThis.RTCPeerConnection")
    })
    const players = [...others, behindNat, without]
    const expectLight = async (): Promise<void> => {
      await untilRoutes(behindNat, "turn turn")
      await untilRoutes(without, "meet meet")
      assert.deepEqual([await roleOf(behindNat), await roleOf(without)], ["light", "light"])
    }
    await gather(site, players)
    await expectLight()

    const host = await hostOf(others)
    const [rest, { epoch }] = [players.filter((one) => one !== host), latest(host)]
    await (await host.prepareKill())()
    await until("a new host", () => rest.every((one) => latest(one).epoch > epoch))
    await playing(rest)
    for (const { tab } of [behindNat, without]) {
      const applied = "room.view.last[`action ${room.seat}`]"
      await tab!.page.waitForFunction(`${applied} > ${await tab!.page.evaluate(applied)}`)
    }
    await expectLight()
    assert.deepEqual([...behindNat.seen, ...without.seen].filter(({ absences }) => absences > 0), [])
    checkHistory(players)
  })
})
