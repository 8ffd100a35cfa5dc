/**
 * Five players on long, lossy lines, with the default timeouts. It needs a machine that is not overloaded.
 * `NAT_MINUTES` sets how long they play, `NAT_ROUNDS` how often the host is closed and killed, and `NAT_TABS` how many
 * of them are tabs, up to four. Tabs need more than two cores. A soak takes 21 minutes.
 */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { checkHistory, hostOf, latest, playing, until } from "../browser/ledger.ts"
import { sleep } from "../process/nodes.ts"
import { gather, missing, publish } from "./game.ts"
import { type Nat, startInternet } from "./internet.ts"
import { type Resident, residentOf } from "./players.ts"

const setting = (name: string, usual: number): number => Number(process.env[name] ?? usual)
const minutes = setting("NAT_MINUTES", soaked(0.25, 15))
const rounds = setting("NAT_ROUNDS", soaked(1, 10))
const tabs = setting("NAT_TABS", 0)

/**
 * A packet between two players passes both their lines. That makes round trips of 40 to 200 ms, and in each direction
 * 2 % loss and up to 20 ms of jitter.
 */
const homes: ReadonlyArray<readonly [Nat, number]> = [
  ["port-restricted", 10],
  ["symmetric", 50],
  ["open", 10],
  ["udp-blocked", 30],
  ["port-restricted", 50]
]

describe.skipIf(missing !== null)(`five players on the internet (needs ${missing ?? "nothing more"})`, () => {
  test("keep their host, and lose nothing when it is closed or killed", async () => {
    const internet = await startInternet()
    const site = await publish(internet, ["stun", "turn", "meet"])
    const players: Array<Resident> = []
    for (const [at, [nat, delayMs]] of homes.entries()) {
      const home = await internet.addHome(nat, { delayMs, jitterMs: 10, lossPercent: 1 })
      players.push(await residentOf(at < tabs ? "tab" : "process", home))
    }
    const link = await gather(site, players)

    // Only a host that hands over, to a player who is closer to the others, may be replaced.
    const causes = (): ReadonlyArray<string> =>
      players.flatMap(({ log }) => log?.().match(/(?<="host changed".*cause=)\w+/g) ?? [])
    const [beganMs, { epoch }] = [Date.now(), latest(players[0]!)]
    while (Date.now() - beganMs < minutes * 60_000) {
      await sleep(5_000)
      await playing(players)
      assert.deepEqual([...new Set(causes().concat("handover"))].sort(), ["handover", "start"])
    }
    const handovers = latest(players[0]!).epoch - epoch
    assert.ok(handovers <= 2, `the host role moved ${handovers} times`)
    checkHistory(players)

    for (const fault of ["closed", "killed"] as const) {
      for (let round = 0; round < rounds; round++) {
        const victim = await hostOf(players)
        const others = players.filter((one) => one !== victim)
        const end = fault === "closed" ? victim.close : await victim.prepareKill()
        const before = latest(victim).epoch
        await end()
        await until("a new host", () => others.every((one) => latest(one).epoch > before))
        await playing(others)
        await victim.join(link)
        await playing(players)
        checkHistory(players)
      }
    }
  })
})
