/** Two players behind pairs of NATs. Each pair has a game of its own, so no third player can relay for it. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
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

type Pair<A> = readonly [A, A]
type Case = readonly [kinds: Pair<Kind>, services: ReadonlyArray<Service>, pairs: ReadonlyArray<Pair<Nat>>]

const everyPair = nats.flatMap((first, at) => nats.slice(at).map((second): Pair<Nat> => [first, second]))
const setups: ReadonlyArray<ReadonlyArray<Service>> = [["stun", "turn"], ["meet"], ["stun"]]
const pairsOfKinds: ReadonlyArray<Pair<Kind>> = [["tab", "tab"], ["process", "process"], ["process", "tab"]]
const everyCase = setups.flatMap((services) => pairsOfKinds.map((kinds): Case => [kinds, services, everyPair]))

/** Each diagnosis once, and each route with both WebRTC stacks, including TURN over TCP. */
const scripted: ReadonlyArray<Case> = [
  [["process", "tab"], ["stun", "turn"], [["symmetric", "symmetric"], ["udp-blocked", "udp-blocked"]]],
  [["process", "tab"], ["meet"], [["symmetric", "udp-blocked"]]],
  [["process", "tab"], ["stun"], [["port-restricted", "port-restricted"], ["port-restricted", "symmetric"]]],
  [["tab", "tab"], ["stun"], [["open", "udp-blocked"]]],
  [["process", "process"], ["stun"], [["symmetric", "symmetric"], ["udp-blocked", "udp-blocked"]]]
]

const diagnosisOf = ({ report }: Resident): Promise<string> =>
  eventually("a diagnosis", async () => (await report()).diagnoses?.[0]?.code ?? null, { timeoutMs: 20_000 })

describe.skipIf(missing !== null)(`a pair of NATs (needs ${missing ?? "nothing more"})`, () => {
  test.each(soaked(scripted, everyCase))("connects or says why: %j with %j", async (kinds, services, pairs) => {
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
        assert.deepEqual(codes, expected, `${pair}: ${codes}`)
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
