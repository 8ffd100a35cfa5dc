/** Claims that conflict with each other, with a live host, or with a host that was paused. */
import { assert, describe, it } from "vitest"
import {
  accepted,
  coordinator,
  election,
  follower,
  hostOf,
  refOf,
  refused,
  reignOf,
  Script,
  withdrawn
} from "./bully/Script.ts"
import { defaults } from "./bully/Simulation.ts"

const same = assert.deepStrictEqual

/** A node that has just claimed reign 1.`self`. */
const claimant = (self: number, peers: ReadonlyArray<number>): Script => {
  const node = new Script(self, { peers })
  node.timeout()
  if (node.phase === "electing") node.timeout()
  same(node.phase, "claiming")
  return node
}

describe("two simultaneous candidates", () => {
  it("in the same epoch: the higher refuses, and the lower withdraws and follows", () => {
    const lower = claimant(2, [1, 3])
    const higher = claimant(3, [1, 2])
    same(higher.hears(2, coordinator(reignOf(1, 2))), ["2: refused 1.2 for old none"])
    same(lower.hears(3, refused(refOf(1, 2), null, false)), [])
    same(lower.hears(3, coordinator(reignOf(1, 3))), [
      "1: withdrawn 1.2",
      "3: withdrawn 1.2",
      "accepts 1.3",
      "3: accepted 1.3"
    ])
  })

  it("never follow each other", () => {
    const lower = claimant(2, [3])
    const higher = claimant(3, [2])
    lower.hears(3, coordinator(reignOf(1, 3)))
    higher.hears(2, coordinator(reignOf(1, 2)))
    same([lower.accepted, higher.phase], ["1.3", "claiming"])
  })

  it("in different epochs: the later epoch wins", () => {
    const node = claimant(3, [1, 2])
    same(node.hears(2, coordinator(reignOf(2, 2))), [
      "1: withdrawn 1.3",
      "2: withdrawn 1.3",
      "accepts 2.2",
      "2: accepted 2.2"
    ])
  })

  it("a node that accepted the lower one's claim refuses the higher one, which then claims a higher epoch", () => {
    const node = claimant(3, [1, 2])
    node.hears(2, accepted(refOf(1, 3)))
    same(node.hears(1, refused(refOf(1, 3), reignOf(1, 2), true)), [
      "accepts 2.3",
      "1: coordinator 2.3 (start over 1.2)",
      "2: coordinator 2.3 (start over 1.2)"
    ])
  })

  it("if the refusal comes first, the claim waits for the other candidate's own answer", () => {
    const node = claimant(3, [1, 2])
    same(node.hears(1, refused(refOf(1, 3), reignOf(1, 2), true)), [])
    same(node.phase, "claiming")
    same(node.hears(2, accepted(refOf(1, 3))), [
      "accepts 2.3",
      "1: coordinator 2.3 (start over 1.2)",
      "2: coordinator 2.3 (start over 1.2)"
    ])
  })

  it("a follower of one checks with it before accepting the other", () => {
    const node = follower(1, 2, [2, 3])
    same(node.hears(3, coordinator(reignOf(2, 3))), ["2: probe"])
    node.silentMs = 10
    same(node.timeout("probe"), ["3: refused 2.3 for live 1.2"])
  })

  it("a repeated claim does not extend the host's deadline", () => {
    const node = follower(1, 2, [2, 3])
    node.hears(3, coordinator(reignOf(2, 3)))
    same(node.hears(3, coordinator(reignOf(2, 3))), [])
    node.silentMs = defaults.probeMs
    same(node.timeout("probe"), ["accepts 2.3", "3: accepted 2.3"])
  })

  it("a claim from a node that now follows a newer reign is treated as stale", () => {
    const node = follower(1, 2, [2, 3])
    node.heartbeats(3, refOf(5, 4))
    same(node.hears(3, coordinator(reignOf(3, 3))), [])
    same(node.accepted, "1.2")
  })

  it("a second host in an accepted epoch is refused", () => {
    const node = follower(1, 2, [2, 3])
    same(node.hears(3, coordinator(reignOf(1, 3))), ["3: refused 1.3 for live 1.2"])
    same(node.accepted, "1.2")
  })
})

describe("a claimant that cannot see a live host", () => {
  it("is refused by nodes that can, withdraws, and retries later", () => {
    const sees = follower(2, 4, [1, 3, 4])
    sees.hears(3, coordinator(reignOf(2, 3)))
    same(sees.hears(4, { _tag: "probe-answer", nonce: 1 }), ["3: refused 2.3 for live 1.4"])
    const node = follower(3, 4, [1, 2, 4])
    node.silent(4)
    node.hears(1, accepted(refOf(2, 3)))
    same(node.hears(2, refused(refOf(2, 3), reignOf(1, 4), true)), [
      "1: withdrawn 2.3",
      "2: withdrawn 2.3",
      "4: withdrawn 2.3"
    ])
    same(node.waits(), defaults.coordinatorMs)
    same(node.timeout(), ["1: coordinator 3.3 (silence)", "2: coordinator 3.3 (silence)"])
  })

  it("leaves the nodes that accepted it waiting until the host starts a newer reign", () => {
    const node = follower(1, 4, [2, 3, 4])
    node.silent(4)
    node.hears(3, coordinator(reignOf(2, 3)))
    same(node.hears(3, withdrawn(refOf(2, 3))), [])
    same(node.phase, "waiting")
    // The host's reign is older than the one this node has accepted.
    same(node.hears(4, coordinator(reignOf(1, 4))), ["4: refused 1.4 for old 2.3"])
    const host = hostOf(4, [1, 2, 3])
    same(host.hears(1, refused(refOf(1, 4), reignOf(2, 3), false)), [
      "accepts 3.4",
      "1: coordinator 3.4 (heal over 1.4)",
      "2: coordinator 3.4 (heal over 1.4)",
      "3: coordinator 3.4 (heal over 1.4)"
    ])
    same(node.hears(4, coordinator(reignOf(3, 4), { cause: "heal", over: [refOf(1, 4)] })), [
      "accepts 3.4",
      "4: accepted 3.4",
      // It was suspected, so wait to see whether it stays up.
      "4: probe"
    ])
  })

  it("makes the host outbid a claim in its own epoch, even though the host's id is higher", () => {
    const host = hostOf(4, [1, 2])
    same(host.hears(1, refused(refOf(1, 4), reignOf(1, 3), false)), [
      "accepts 2.4",
      "1: coordinator 2.4 (heal over 1.4)",
      "2: coordinator 2.4 (heal over 1.4)"
    ])
  })

  it("notifies a node that accepts after the claim has failed, however it learns of that", () => {
    const node = claimant(3, [1, 2])
    node.hears(2, refused(refOf(1, 3), reignOf(1, 4), true))
    same(node.phase, "waiting")
    same(node.hears(1, accepted(refOf(1, 3))), ["1: withdrawn 1.3"])
    same(node.heartbeats(1, refOf(1, 3)), ["1: withdrawn 1.3"])
  })

  it("has its pending claim accepted when the host's link closes", () => {
    const node = follower(1, 4, [2, 3, 4])
    same(node.hears(3, coordinator(reignOf(2, 3))), ["4: probe"])
    same(node.down(4), ["accepts 2.3", "3: accepted 2.3"])
  })

  it("has its pending claim dropped when it goes away", () => {
    const node = follower(1, 4, [2, 3, 4])
    node.hears(3, coordinator(reignOf(2, 3)))
    node.down(3)
    same(node.down(4), [])
    same([node.phase, node.accepted], ["awaiting", "1.4"])
  })

  it("follows the host if the host itself refuses with a newer reign", () => {
    const node = claimant(3, [1, 2])
    same(node.hears(1, refused(refOf(1, 3), reignOf(5, 1), true)), [
      "1: withdrawn 1.3",
      "2: withdrawn 1.3",
      "accepts 5.1",
      "1: accepted 5.1"
    ])
  })
})

describe("an unopposed claim that a peer does not answer", () => {
  it("is resent only to that peer", () => {
    const node = claimant(3, [1, 2])
    node.hears(1, accepted(refOf(1, 3)))
    same(node.timeout("repeat"), ["2: coordinator 1.3 (start)"])
    same(node.timeout("repeat"), ["2: coordinator 1.3 (start)"])
  })

  it("proceeds without a silent peer", () => {
    const node = claimant(3, [1, 2])
    node.hears(1, accepted(refOf(1, 3)))
    same(node.silent(2), ["accepts 1.3"])
  })

  it("gives up on a peer that sends heartbeats but no answer, after the timeout", () => {
    const node = claimant(3, [1, 2])
    node.hears(1, accepted(refOf(1, 3)))
    same(node.timeout(), ["abandons 2", "accepts 1.3"])
  })

  it("gives up on a silent host, and is withdrawn if a peer still follows that host", () => {
    const node = claimant(3, [1, 2])
    node.hears(1, refused(refOf(1, 3), reignOf(1, 2), true))
    same(node.timeout(), ["abandons 2", "1: withdrawn 1.3", "2: withdrawn 1.3"])
  })

  it("is also sent to peers that connect meanwhile", () => {
    const node = claimant(3, [1])
    same(node.up(2), ["2: coordinator 1.3 (start)"])
    same(node.hears(1, accepted(refOf(1, 3))), [])
    same(node.hears(2, accepted(refOf(1, 3))), ["accepts 1.3"])
  })

  it("immediately outbids an epoch that is already in use", () => {
    const node = claimant(3, [1])
    same(node.hears(1, refused(refOf(1, 3), reignOf(8, 2), false)), ["1: coordinator 9.3 (start)"])
  })
})

describe("a host that was paused", () => {
  it("asks every peer before it resumes", () => {
    const node = hostOf(3, [1, 2])
    same(node.stalled(), ["1: reign-query", "2: reign-query"])
    assert.isFalse(node.hosts)
    same(node.hears(1, { _tag: "reign-answer", nonce: 1, reign: reignOf(1, 3) }), [])
    assert.isFalse(node.hosts)
    same(node.hears(2, { _tag: "reign-answer", nonce: 1, reign: reignOf(1, 3) }), [])
    assert.isTrue(node.hosts)
  })

  it("learns of the newer reign, and follows it", () => {
    const node = hostOf(3, [1, 2])
    node.stalled()
    same(node.hears(1, { _tag: "reign-answer", nonce: 1, reign: reignOf(2, 2) }), ["accepts 2.2", "2: accepted 2.2"])
    same(node.phase, "following")
  })

  it("follows a COORDINATOR that arrives first", () => {
    const node = hostOf(3, [1, 2])
    node.stalled()
    same(node.hears(2, coordinator(reignOf(2, 2))), ["accepts 2.2", "2: accepted 2.2"])
  })

  it("resumes its repeats and preemption afterwards", () => {
    const node = hostOf(2, [1, 3])
    node.stalled()
    node.timeout("repeat")
    for (const peer of [1, 3]) node.hears(peer, { _tag: "reign-answer", nonce: 1, reign: reignOf(1, 2) })
    assert.isNotNull(node.waits("repeat"))
    assert.isNotNull(node.waits("preempt"))
  })

  it("waits neither for departed peers nor forever", () => {
    const node = hostOf(3, [1, 2])
    node.stalled()
    node.hears(1, { _tag: "reign-answer", nonce: 1, reign: reignOf(1, 3) })
    node.down(2)
    assert.isTrue(node.hosts)
    node.stalled()
    same(node.waits(), defaults.coordinatorMs)
    node.timeout()
    assert.isTrue(node.hosts)
  })

  it("listens like a starting node if all peers are gone, since they may have continued without it", () => {
    const node = hostOf(3, [1])
    node.stalled()
    node.down(1)
    assert.isFalse(node.hosts)
    same(node.waits(), defaults.listenMs)
    node.up(1)
    same(node.hears(1, coordinator(reignOf(2, 1))), ["accepts 2.1", "1: accepted 2.1"])
  })

  it("hosts again if no peer appears", () => {
    const node = hostOf(3, [1])
    node.stalled()
    node.down(1)
    same(node.timeout(), ["accepts 2.3"])
    assert.isTrue(node.hosts)
  })

  it("ignores an answer to an earlier query", () => {
    const node = hostOf(3, [1])
    node.stalled()
    node.hears(1, { _tag: "reign-answer", nonce: 0, reign: reignOf(1, 3) })
    assert.isFalse(node.hosts)
  })

  it("resumes without asking when it is alone", () => {
    const node = hostOf(3, [])
    same(node.stalled(), [])
    assert.isTrue(node.hosts)
  })

  it("steps down and searches later if the new host is unreachable", () => {
    const node = hostOf(3, [1])
    node.stalled()
    node.hears(1, { _tag: "reign-answer", nonce: 1, reign: reignOf(2, 2) })
    same(node.phase, "waiting")
    same(node.timeout(), ["1: coordinator 3.3 (start)"])
  })

  it("does not start a reign that it claimed before the pause", () => {
    const node = claimant(3, [1])
    same(node.stalled(), ["1: withdrawn 1.3"])
    same(node.hears(1, accepted(refOf(1, 3))), ["1: withdrawn 1.3"])
    same(node.phase, "waiting")
  })

  it("has nothing to ask if it was only a follower", () => {
    const node = follower(1, 2, [2])
    same(node.stalled(), [])
    same(node.phase, "following")
  })
})

describe("a message from a peer whose link is not up", () => {
  it("is ignored, because it is resent on the next link", () => {
    const node = new Script(1)
    same(node.hears(2, coordinator(reignOf(1, 2))), [])
    same(node.hears(2, election), [])
    same(node.accepted, "none")
  })
})

it("a host announces itself to every peer until that peer follows it", () => {
  const node = hostOf(3, [1])
  same(node.up(2), ["2: coordinator 1.3 (start)"])
  node.now += defaults.repeatMs
  same(node.timeout("repeat"), ["2: coordinator 1.3 (start)"])
  node.hears(2, accepted(refOf(1, 3)))
  same(node.timeout("repeat"), [])
  // Its heartbeats show that it follows another reign.
  node.now += defaults.repeatMs
  same(node.heartbeats(2, refOf(1, 1)), ["2: coordinator 1.3 (start)"])
})

it("a host announces itself to a restarted peer that connected while it was verifying its reign", () => {
  for (const isAnswered of [true, false]) {
    const node = hostOf(3, [1])
    node.stalled()
    same(node.up(2), [])
    node.heartbeats(2, refOf(1, 3))
    const answer = { _tag: "reign-answer", nonce: node.state.nonce, reign: node.state.accepted } as const
    same(isAnswered ? node.hears(1, answer) : node.timeout(), ["2: coordinator 1.3 (start)"])
  }
})

it("a host retries a peer that refused it after a second, plus one round trip on a long path", () => {
  for (const allowanceMs of [0, 600]) {
    const node = hostOf(3, [1])
    node.allowanceMs = allowanceMs
    node.up(2)
    const toldAt = node.now
    node.hears(2, refused(refOf(1, 3), reignOf(1, 4), true))
    while (!node.timeout("repeat").includes("2: coordinator 1.3 (start)")) assert.isBelow(node.now - toldAt, 10_000)
    same(node.now - toldAt, 1_000 + allowanceMs)
  }
})

it("the link to a peer that sends heartbeats but never answers the host is repeatedly reopened", () => {
  const node = hostOf(3, [1])
  node.up(2)
  const renewed: Array<number> = []
  for (let told = 2; told <= 20; told++) {
    node.now += defaults.repeatMs
    if (node.timeout("repeat").includes("renews 2")) renewed.push(told)
  }
  same(renewed, [10, 20])
})
