/** No sequence of messages from a peer can block the others, whatever numbers it contains. */
import { assert, describe, it } from "vitest"
import { claimMax, stepMax, wordMax } from "../../src/core/election/EpochLimits.ts"
import { countMax } from "../../src/protocol/Ids.ts"
import { lie } from "../../src/tools/simulation/faults/Lies.ts"
import { chanceOf, fc } from "../setup/chance.ts"
import { soaked } from "../setup/soak.ts"
import type { Message } from "./bully/Network.ts"
import { scenario } from "./bully/scenarios.ts"
import { coordinator, refOf, refused, reignOf, Script } from "./bully/Script.ts"
import { Simulation } from "./bully/Simulation.ts"

const same = assert.deepStrictEqual

describe("an epoch reported by a peer", () => {
  it("near the maximum makes the next reign start halfway, where it is accepted", () => {
    const [next, other] = [new Script(2, { peers: [1, 3] }), new Script(1, { peers: [2, 3] })]
    for (const node of [next, other]) node.hears(3, coordinator(reignOf(7, 3)))
    next.hears(1, refused(refOf(7, 3), reignOf(countMax, 1), false))
    next.down(3)
    other.down(3)
    const claimed = next.state.phase
    assert.isTrue(claimed._tag === "claiming")
    if (claimed._tag !== "claiming") return
    assert.isAtMost(claimed.reign.epoch, claimMax(7))
    same(other.hears(2, coordinator(claimed.reign)).at(-1), `2: accepted ${claimed.reign.epoch}.2`)
  })

  it("beyond the limit is accepted in a claim only if another peer is in that reign too", () => {
    const epoch = claimMax(7) + 1
    const node = new Script(1, { peers: [2, 3] })
    node.hears(3, coordinator(reignOf(7, 3)))
    node.down(3)
    same(node.hears(2, coordinator(reignOf(epoch, 2))), [])
    node.up(4)
    node.heartbeats(4, refOf(epoch, 2))
    same(node.hears(2, coordinator(reignOf(epoch, 2))), [`accepts ${epoch}.2`, `2: accepted ${epoch}.2`])
  })

  it("beyond the limit is eventually accepted from the node's own host, which has left all other reigns", () => {
    const epoch = claimMax(7) + 1
    const node = new Script(1, { peers: [2, 3] })
    node.hears(3, coordinator(reignOf(7, 3)))
    same(node.hears(3, coordinator(reignOf(epoch, 3))), [])
    same(node.hears(3, coordinator(reignOf(epoch, 3))), [`accepts ${epoch}.3`, `3: accepted ${epoch}.3`])
    // It is not accepted from another peer while that host is up.
    for (let i = 0; i < 5; i++) assert.notInclude(node.hears(2, coordinator(reignOf(2 * epoch, 2))).join(), "accepts")
  })

  it("in a heartbeat alone changes nothing", () => {
    const node = new Script(2, { peers: [1] })
    node.timeout()
    node.heartbeats(1, refOf(1_000, 1))
    assert.isBelow(node.state.highest, 1_000)
  })

  it("in repeated claims is limited to ten per second after a burst", () => {
    const node = new Script(1, { peers: [2] })
    let epoch = 0
    for (node.now = 0; node.now < 20_000; node.now++) node.hears(2, coordinator(reignOf(++epoch, 2)))
    assert.isAtMost(node.state.accepted!.epoch, 20_000)
    const accepted = new Set<number>()
    for (; node.now < 30_000; node.now++) {
      node.hears(2, coordinator(reignOf(++epoch, 2)))
      accepted.add(node.state.accepted!.epoch)
    }
    assert.isAtMost(accepted.size, 102)
  })
})

it("is only outbid within the range that peers accept, whatever the previous reign", async () => {
  await fc.assert(fc.property(fc.nat(countMax - 2 * stepMax), (own) => {
    assert.isBelow(wordMax(own), claimMax(own))
    assert.isAtLeast(claimMax(own) - wordMax(own), stepMax / 2)
  }))
})

describe("a lying node", () => {
  const chance = chanceOf("lies")
  const isElection = (message: Message) => message._tag !== "replicate"

  it("cannot block the others", async () => {
    await fc.assert(
      fc.property(scenario({ preempt: true, startMsMax: 300, fresh: false }), (scenario) => {
        const simulation = new Simulation({ ...scenario, faults: scenario.faults.slice(0, 6) })
        simulation.run(1_000)
        const liar = simulation.places[0]!
        simulation.network.distort(
          liar.id,
          (message) => isElection(message) ? lie(message, chance) as Message : message
        )
        simulation.play()
        simulation.run(3_000)
        simulation.network.distort(liar.id, null)
        simulation.befall({ _tag: "crash", node: 0 })
        simulation.run(8_000)
        assert.isNull(simulation.unsettled(), simulation.describe())
        for (const { state } of simulation.living) assert.isBelow(state.accepted!.epoch, countMax * 0.6)
      }),
      { numRuns: soaked(150, 2_000) }
    )
  }, 600_000)
})
