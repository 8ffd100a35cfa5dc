/** Players move up and down the ladder of routes while they play. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { checkHistory, latest, playing } from "../browser/ledger.ts"
import { timeouts } from "../browser/tabs.ts"
import { gather, missing, publish } from "./game.ts"
import { startInternet } from "./internet.ts"
import { kinds, residentOf, untilRoutes } from "./players.ts"

describe.skipIf(missing !== null)(`the ladder of routes (needs ${missing ?? "nothing more"})`, () => {
  test.each(kinds)("a %s prefers another player to a server, and outlives that player", async (kind) => {
    const internet = await startInternet()
    const site = await publish(internet, ["stun", "meet"], { timeouts })
    const [ada, bo, cy] = [
      await residentOf(kind, await internet.addHome("symmetric")),
      await residentOf(kind, await internet.addHome("symmetric")),
      await residentOf(kind, await internet.addHome("open"))
    ]
    const link = await gather(site, [ada, bo])
    await untilRoutes(bo, "meet")

    await cy.join(link)
    await playing([ada, bo, cy])
    await untilRoutes(bo, "direct player")

    const { seat } = latest(bo)
    await (await cy.prepareKill())()
    await untilRoutes(bo, "meet")
    await playing([ada, bo])
    assert.equal(latest(bo).seat, seat)
    checkHistory([ada, bo, cy])
  })

  const relayed = [["tab", "turn"], ["process", "turn"], ["process", "meet"]] as const
  test.each(relayed)("in relay-only mode, a %s uses %s, and sends nothing to the other home", async (kind, route) => {
    const internet = await startInternet()
    internet.core.sh(
      "nft 'table ip watch { chain forward { type filter hook forward priority 0; counter; }; }'"
    )
    const site = await publish(internet, ["stun", route, "meet"], { relayOnly: true, timeouts })
    const players = [
      await residentOf(kind, await internet.addHome("open")),
      await residentOf(kind, await internet.addHome("open"))
    ]
    await gather(site, players)
    await untilRoutes(players[0]!, route)
    await playing(players)
    // The servers are on the core itself, so it forwards only what goes from home to home.
    assert.match(internet.core.sh("nft list table ip watch"), /counter packets 0 /)
    checkHistory(players)
  })
})
