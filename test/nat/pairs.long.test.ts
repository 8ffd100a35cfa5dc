/** Two players behind every pair of NATs. Each pair has a game of its own, so no third player can relay for it. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { checkHistory, playing } from "../browser/ledger.ts"
import { stopwatch } from "../process/machine.ts"
import { eventually, now } from "../process/nodes.ts"
import { missing, publish, type Service } from "./game.ts"
import { type Nat, nats, startInternet } from "./internet.ts"
import { type Kind, type Resident, residentOf, untilRoutes } from "./players.ts"

/** The pairs that cannot connect directly, and what each of the two players is told. */
const diagnoses: Readonly<Record<string, readonly [string, string]>> = {
  "open udp-blocked": ["udp-blocked-there", "udp-blocked-here"],
  "port-restricted symmetric": ["strict-nat-there", "strict-nat-here"],
  "port-restricted udp-blocked": ["udp-blocked-there", "udp-blocked-here"],
  "symmetric symmetric": ["strict-nat-both", "strict-nat-both"],
  "symmetric udp-blocked": ["udp-blocked-there", "udp-blocked-here"],
  "udp-blocked udp-blocked": ["stun-unreachable", "stun-unreachable"]
}

const pairs = nats.flatMap((first, at) => nats.slice(at).map((second) => [first, second] as const))

const setups: Readonly<Record<string, ReadonlyArray<Service>>> = {
  "with TURN": ["stun", "turn"],
  "with only hostless meet": ["meet"],
  "with only STUN": ["stun"]
}

const kinds: ReadonlyArray<readonly [Kind, Kind]> = [["tab", "tab"], ["process", "process"], ["process", "tab"]]

const cases = Object.entries(setups).flatMap(([name, services]) =>
  kinds.map((kinds) => ({ name: `${kinds.join(" and ")}, ${name}`, kinds, services }))
)

const diagnosisOf = ({ report }: Resident): Promise<string> =>
  eventually("a diagnosis", async () => (await report()).diagnoses?.[0]?.code ?? null, { timeoutMs: 20_000 })

describe.skipIf(missing !== null)(`every pair of NATs (needs ${missing ?? "nothing more"})`, () => {
  test.each(cases)("connects or says why: $name", async ({ kinds, name, services }) => {
    const internet = await startInternet()
    const site = await publish(internet, services)
    const residents = new Map<string, Resident>()
    const at = async (side: 0 | 1, nat: Nat): Promise<Resident> => {
      const key = `${side} ${nat}`
      residents.set(key, residents.get(key) ?? await residentOf(kinds[side], await internet.addHome(nat)))
      residents.get(key)!.seen.length = 0
      return residents.get(key)!
    }

    for (const pair of pairs) {
      const players = [await at(0, pair[0]), await at(1, pair[1])] as const
      const expected = diagnoses[pair.join(" ")]
      await players[1].join(await players[0].start(site))
      const [watch, beganMs] = [stopwatch(), now()]
      if (expected !== undefined && !services.includes("turn") && !services.includes("meet")) {
        const codes = await Promise.all(players.map(diagnosisOf))
        assert.deepEqual(codes, expected)
        watch.within("the diagnosis", now() - beganMs, 10_000)
      } else {
        await playing(players)
        if (expected !== undefined) await untilRoutes(players[0], services.includes("turn") ? "turn" : "meet")
        else if (services.includes("stun")) await untilRoutes(players[0], "direct")
        await playing(players)
        checkHistory(players)
      }
      await Promise.all(players.map(({ close }) => close()))
    }
  })
})
