/** Healing between two hosts, handover, and preemption by a higher node. */
import { assert, describe, it } from "vitest"
import * as Weight from "../../src/core/election/Weight.ts"
import {
  accepted,
  coordinator,
  follower,
  healOffer,
  healYield,
  hostOf,
  refOf,
  refused,
  reignOf,
  Script
} from "./bully/Script.ts"
import { defaults, idOf } from "./bully/Simulation.ts"

const same = assert.deepStrictEqual

/** A host of reign `epoch` with followers, which has just met the host of another reign. */
const hostMeeting = (self: number, followers: ReadonlyArray<number>, other: number): Script => {
  const node = hostOf(self, followers)
  node.up(other)
  return node
}

describe("which reign wins", () => {
  const weigh = (seated: boolean, members: number, seq: number) => ({ seated, members, seq: seq as never })
  const heavierFirst: ReadonlyArray<[string, ReturnType<typeof weigh>, ReturnType<typeof weigh>]> = [
    ["one with a seated player", weigh(true, 1, 1), weigh(false, 9, 9)],
    ["then more members", weigh(true, 3, 1), weigh(true, 2, 9)],
    ["then the higher seq", weigh(true, 2, 8), weigh(true, 2, 7)]
  ]
  for (const [what, heavier, lighter] of heavierFirst) {
    it(what, () => {
      assert.isAbove(Weight.compare(heavier, lighter), 0)
      assert.isBelow(Weight.compare(lighter, heavier), 0)
    })
  }
})

describe("two hosts", () => {
  it("announce themselves and refuse each other, and the lower reign reports its weight", () => {
    const higher = hostMeeting(4, [1], 2)
    const lower = hostMeeting(2, [3], 4)
    same(higher.hears(2, coordinator(reignOf(1, 2))), ["2: refused 1.2 for live 1.4", "2: heal-offer 1.4 of 2"])
    same(lower.hears(4, refused(refOf(1, 2), reignOf(1, 4), true)), ["4: heal-offer 1.2 of 2"])
  })

  it("merge under the higher reign's host if it is heavier", () => {
    const higher = hostMeeting(4, [1], 2)
    const lower = hostMeeting(2, [3], 4)
    same(higher.hears(2, healOffer(refOf(1, 2), { members: 1 })), ["2: heal-offer 1.4 of 2, heavier than 1.2"])
    same(lower.hears(4, healOffer(refOf(1, 4), { members: 2 }, refOf(1, 2))), ["4: heal-yield 1.2 to 1.4"])
    assert.isFalse(lower.hosts)
    same(higher.hears(2, healYield(refOf(1, 2), refOf(1, 4))), [
      "accepts 2.4",
      "1: coordinator 2.4 (heal over 1.4 and 1.2)",
      "2: coordinator 2.4 (heal over 1.4 and 1.2)"
    ])
    const over = [refOf(1, 4), refOf(1, 2)]
    same(lower.hears(4, coordinator(reignOf(2, 4), { cause: "heal", over })), ["accepts 2.4", "4: accepted 2.4"])
    // A follower of the host that yielded does not check with it.
    same(follower(3, 2, [2, 4]).hears(4, coordinator(reignOf(2, 4), { cause: "heal", over })), [
      "accepts 2.4",
      "4: accepted 2.4"
    ])
  })

  it("merge under the lower reign's host if it is heavier", () => {
    const higher = hostMeeting(4, [], 2)
    const lower = hostMeeting(2, [3], 4)
    same(higher.hears(2, healOffer(refOf(1, 2), { members: 2 })), ["2: heal-yield 1.4 to 1.2"])
    same(lower.hears(4, healYield(refOf(1, 4), refOf(1, 2))), [
      "accepts 2.2",
      "3: coordinator 2.2 (heal over 1.2 and 1.4)",
      "4: coordinator 2.2 (heal over 1.2 and 1.4)"
    ])
  })

  it("reach a decision even when only message delay separates their weights", () => {
    // Each has ordered more events than the other knows of, so each considers itself heavier.
    const higher = hostMeeting(4, [], 2)
    const lower = hostMeeting(2, [], 4)
    higher.weight = { seated: true, seq: 110 as never }
    lower.weight = { seated: true, seq: 110 as never }
    same(lower.hears(4, healOffer(refOf(1, 4), { seated: true, seq: 100 })), ["4: heal-offer 1.2 of 1"])
    same(higher.hears(2, healOffer(refOf(1, 2), { seated: true, seq: 105 })), [
      "2: heal-offer 1.4 of 1, heavier than 1.2"
    ])
    same(lower.hears(4, healOffer(refOf(1, 4), { seated: true, seq: 105 }, refOf(1, 2))), ["4: heal-yield 1.2 to 1.4"])
  })

  it("count only their followers, not all visible peers", () => {
    const node = hostMeeting(4, [1], 2)
    node.up(3)
    node.silent(1)
    same(node.hears(2, healOffer(refOf(1, 2), { members: 1, seq: 1 })), ["2: heal-yield 1.4 to 1.2"])
  })

  it("count members of a reign that they have just ended, even before those answer", () => {
    const node = hostMeeting(4, [1, 3], 2)
    node.hears(2, healYield(refOf(1, 2), refOf(1, 4)))
    node.up(5)
    same(node.accepted, "2.4")
    same(node.hears(5, healOffer(refOf(1, 5), { members: 3 })), ["5: heal-offer 2.4 of 3, heavier than 1.5"])
  })

  it("still appear as hosts to others after yielding", () => {
    const node = hostMeeting(4, [], 2)
    node.up(3)
    node.hears(2, healOffer(refOf(1, 2), { seq: 9 }))
    same(node.hears(3, coordinator(reignOf(1, 3))), ["3: refused 1.3 for live 1.4"])
    // Otherwise a peer could mistake its reign for a failed claim.
    same(hostMeeting(3, [1], 4).hears(4, refused(refOf(1, 3), reignOf(1, 4), true)), ["4: heal-offer 1.3 of 2"])
  })

  it("resolve crossing yields in favour of the higher reign", () => {
    const higher = hostMeeting(4, [], 2)
    const lower = hostMeeting(2, [], 4)
    higher.hears(2, healOffer(refOf(1, 2), { seq: 9 }))
    lower.hears(4, healOffer(refOf(1, 4), { seq: 9 }, refOf(1, 2)))
    same([higher.phase, lower.phase], ["yielding", "yielding"])
    same(lower.hears(4, healYield(refOf(1, 4), refOf(1, 2))), [])
    same(higher.hears(2, healYield(refOf(1, 2), refOf(1, 4))), [
      "accepts 2.4",
      "2: coordinator 2.4 (heal over 1.4 and 1.2)"
    ])
  })

  it("do not accept a yield after yielding to a third host", () => {
    const node = hostMeeting(4, [], 2)
    node.up(3)
    node.hears(2, healOffer(refOf(1, 2), { seq: 9 }))
    same(node.hears(3, healYield(refOf(1, 3), refOf(1, 4))), [])
  })

  it("start a new reign if their yield is not taken up or the other host is gone", () => {
    for (const end of [(node: Script) => node.timeout(), (node: Script) => node.down(2)]) {
      const node = hostMeeting(4, [1], 2)
      node.hears(2, healOffer(refOf(1, 2), { members: 5 }))
      same(node.phase, "yielding")
      // Two epochs higher: the other may have claimed the next one.
      assert.include(end(node), "accepts 3.4")
    }
  })

  it("learn of each other through the nodes in between", () => {
    const node = hostMeeting(2, [1], 4)
    node.up(3)
    same(node.hears(3, refused(refOf(1, 2), reignOf(1, 4), true)), ["4: heal-offer 1.2 of 2"])
  })

  it("do not negotiate once they no longer host", () => {
    same(follower(1, 2, [2, 4]).hears(4, healOffer(refOf(1, 4), { members: 9 })), [])
    same(follower(1, 2, [2, 4]).hears(4, healYield(refOf(1, 4), refOf(1, 2))), [])
  })

  it("repeat their announcement to a refusing peer, at a lower rate", () => {
    const node = hostMeeting(2, [], 4)
    node.hears(4, refused(refOf(1, 2), reignOf(1, 4), true))
    node.now += defaults.repeatMs
    same(node.timeout("repeat"), [])
    node.now += 10 * defaults.repeatMs
    same(node.timeout("repeat"), ["4: coordinator 1.2 (start)"])
  })
})

describe("a handover", () => {
  it("is offered with the cuts, after which the host orders nothing", () => {
    const host = hostOf(2, [1, 3])
    same(host.handOver(3), ["3: hand-over 1.2"])
    assert.isFalse(host.hosts)
    same(host.waits(), defaults.handoverMs)
    const heir = follower(3, 2, [1, 2])
    same(heir.hears(2, { _tag: "hand-over", reign: refOf(1, 2), to: heir.state.self, cuts: [] }), ["offered 1.2"])
  })

  it("lets the successor start at once, with all followers switching without a check", () => {
    const heir = follower(3, 2, [1, 2])
    same(heir.takeOver(refOf(1, 2)), [
      "accepts 2.3",
      "1: coordinator 2.3 (handover over 1.2)",
      "2: coordinator 2.3 (handover over 1.2)"
    ])
    assert.isTrue(heir.hosts)
    const claim = coordinator(reignOf(2, 3), { cause: "handover", over: [refOf(1, 2)] })
    const host = hostOf(2, [1, 3])
    host.handOver(3)
    for (const node of [host, follower(1, 2, [2, 3])]) {
      same(node.hears(3, claim), ["accepts 2.3", "3: accepted 2.3"])
    }
  })

  it("if not taken, makes the host resume above any epoch the successor could have claimed", () => {
    const host = hostOf(2, [1, 3])
    host.handOver(3)
    same(host.timeout(), [
      "accepts 3.2",
      "1: coordinator 3.2 (silence over 1.2)",
      "3: coordinator 3.2 (silence over 1.2)"
    ])
    assert.isTrue(host.hosts)
  })

  it("makes the host resume at once if the successor dies", () => {
    const host = hostOf(2, [1, 3])
    host.handOver(3)
    same(host.down(3), ["accepts 3.2", "1: coordinator 3.2 (silence over 1.2)"])
  })

  it("cannot be taken after it was withdrawn", () => {
    const heir = follower(3, 2, [1, 2])
    heir.hears(2, coordinator(reignOf(3, 2), { cause: "handover", over: [refOf(1, 2)] }))
    same(heir.takeOver(refOf(1, 2)), [])
    same(heir.phase, "following")
  })

  it("to a departed peer changes nothing", () => {
    const host = hostOf(2, [1, 3])
    host.down(3)
    same(host.handOver(3), [])
    assert.isTrue(host.hosts)
  })

  it("is ignored if it is not from the host or belongs to an older reign", () => {
    const node = follower(3, 2, [1, 2])
    same(node.hears(1, { _tag: "hand-over", reign: refOf(1, 2), to: node.state.self, cuts: [] }), [])
    same(node.hears(2, { _tag: "hand-over", reign: refOf(0, 2), to: node.state.self, cuts: [] }), [])
  })

  it("forces a host that was paused after offering to start a new reign", () => {
    const host = hostOf(2, [1, 3])
    host.handOver(3)
    host.stalled()
    for (const peer of [1, 3]) host.hears(peer, { _tag: "reign-answer", nonce: 1, reign: reignOf(1, 2) })
    same(host.accepted, "3.2")
  })

  it("does not stop the host from answering probes", () => {
    const host = hostOf(2, [1, 3])
    host.handOver(3)
    same(host.hears(1, { _tag: "probe", nonce: 5 }), ["1: probe-answer"])
  })
})

describe("preemption", () => {
  /** Node 2 hosts, and node 3 has just joined. */
  const joined = (options: { readonly preempt?: boolean; readonly preempts?: boolean } = {}): Script => {
    const host = hostOf(2, [1], options)
    host.now += 60_000
    host.up(3)
    host.hears(3, accepted(refOf(1, 2)))
    return host
  }

  it("happens no sooner than 2 s after the higher node joins", () => {
    const host = joined()
    same(host.waits("preempt"), defaults.preemptAfterMs)
    same(host.timeout("preempt"), ["wishes 3"])
  })

  it("is requested repeatedly until it happens", () => {
    const host = joined()
    host.timeout("preempt")
    same(host.timeout("preempt"), ["wishes 3"])
  })

  it("prefers the highest node", () => {
    const host = joined()
    host.up(5)
    host.up(4)
    host.now += defaults.preemptAfterMs
    same(host.timeout("preempt"), ["wishes 5"])
  })

  it("restarts its delay for a node that was unreachable", () => {
    const host = joined()
    host.now += defaults.preemptAfterMs - 1
    host.silent(3)
    host.recovered(3)
    same(host.waits("preempt"), defaults.preemptAfterMs)
  })

  it("skips a node while its machine is too slow", () => {
    const host = joined()
    host.tooSlow = [3]
    same(host.timeout("preempt"), [])
    host.tooSlow = []
    same(host.timeout("preempt"), ["wishes 3"])
  })

  it("skips the node that has just handed over, until it is known to be healthy", () => {
    const node = follower(1, 2, [2])
    node.hears(2, { _tag: "hand-over", reign: refOf(1, 2), to: node.state.self, cuts: [] })
    node.take({ _tag: "take-over", over: refOf(1, 2) })
    assert.isTrue(node.hosts)
    node.now += 60_000
    same(node.timeout("preempt"), [])
    node.well = [2]
    same(node.timeout("preempt"), ["wishes 2"])
  })

  it("skips that node for 2 s, because it may be shutting down", () => {
    const node = follower(1, 2, [2])
    node.now += 60_000
    node.well = [2]
    node.hears(2, { _tag: "hand-over", reign: refOf(1, 2), to: node.state.self, cuts: [] })
    node.take({ _tag: "take-over", over: refOf(1, 2) })
    same(node.waits("preempt"), defaults.preemptAfterMs)
    same(node.timeout("preempt"), ["wishes 2"])
  })

  it("picks a healthy lower node if the host's own machine is too slow", () => {
    const host = hostOf(3, [1, 2])
    host.now += 60_000
    host.tooSlow = [3]
    same(host.timeout("repeat"), [])
    host.well = [1]
    same(host.timeout("repeat"), ["wishes 1"])
    host.well = [1, 2]
    same(host.timeout("repeat"), ["wishes 2"])
  })

  it("never picks a node that is about to stop", () => {
    const host = joined()
    host.take({ _tag: "leaving", peer: idOf(3) })
    same(host.timeout("preempt"), [])
  })

  it("never picks a lower node, and never happens with --no-preempt on either side", () => {
    same(hostOf(2, [1]).waits("preempt"), null)
    same(joined({ preempt: false }).waits("preempt"), null)
    same(joined({ preempts: false }).waits("preempt"), null)
  })

  it("when disabled, leaves the host in place however high a joiner's id is", () => {
    const node = new Script(9, { preempt: false })
    node.up(2)
    node.hears(2, coordinator(reignOf(1, 2)))
    same([node.phase, node.waits(), node.waits("preempt")], ["following", null, null])
  })
})
