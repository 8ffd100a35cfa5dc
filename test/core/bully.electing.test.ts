/** Electing a host when there is none: startup, crashes and every timeout. */
import { assert, describe, it } from "vitest"
import {
  accepted,
  coordinator,
  election,
  follower,
  hostOf,
  ok,
  refOf,
  refused,
  reignOf,
  Script
} from "./bully/Script.ts"
import { defaults } from "./bully/Simulation.ts"

const same = assert.deepStrictEqual

describe("a starting node", () => {
  it("listens and then hosts if it is alone", () => {
    const node = new Script(1)
    same(node.waits(), defaults.listenMs)
    same(node.timeout(), ["accepts 1.1"])
    assert.isTrue(node.hosts)
    same(node.waits(), null)
  })

  it("claims if it is the highest, and hosts once all have answered", () => {
    const node = new Script(3, { peers: [1, 2] })
    same(node.timeout(), ["1: coordinator 1.3 (start)", "2: coordinator 1.3 (start)"])
    same(node.hears(1, accepted(refOf(1, 3))), [])
    same(node.phase, "claiming")
    same(node.hears(2, accepted(refOf(1, 3))), ["accepts 1.3"])
    assert.isTrue(node.hosts)
  })

  it("sends ELECTION to all higher nodes and no others", () => {
    const node = new Script(2, { peers: [1, 3, 4] })
    same(node.timeout(), ["3: election", "4: election"])
    same(node.waits(), defaults.okMs)
  })

  it("follows an existing host at once, without an election", () => {
    const node = new Script(2)
    node.up(1)
    same(node.hears(1, coordinator(reignOf(7, 1))), ["accepts 7.1", "1: accepted 7.1"])
    same(node.phase, "following")
    same(node.waits(), null)
  })

  it("does not reuse a previously accepted epoch", () => {
    const node = new Script(1, { acceptedBefore: reignOf(6, 1) })
    same(node.timeout(), ["accepts 7.1"])
  })
})

describe("a node waiting for OK", () => {
  it("claims when none arrives in time", () => {
    const node = new Script(2, { peers: [1, 3] })
    node.timeout()
    same(node.timeout(), ["1: coordinator 1.2 (start)", "3: coordinator 1.2 (start)"])
  })

  it("claims at once when the last higher node dies", () => {
    const node = new Script(2, { peers: [1, 3] })
    node.timeout()
    same(node.down(3), ["1: coordinator 1.2 (start)"])
  })

  it("ignores one from a lower node", () => {
    const node = new Script(2, { peers: [1, 3] })
    node.timeout()
    node.hears(1, ok)
    same(node.phase, "electing")
  })
})

describe("a node that gets OK and then silence", () => {
  const waiting = (): Script => {
    const node = new Script(2, { peers: [1, 3] })
    node.timeout()
    node.hears(3, ok)
    return node
  }

  it("restarts the election after the second timeout", () => {
    const node = waiting()
    same(node.phase, "awaiting")
    same(node.waits(), defaults.coordinatorMs)
    same(node.timeout(), ["3: election"])
    same(node.phase, "electing")
  })

  it("claims after a second OK without a COORDINATOR, as from an overloaded node", () => {
    const node = waiting()
    node.timeout()
    node.hears(3, ok)
    same(node.timeout(), ["1: coordinator 1.2 (start)", "3: coordinator 1.2 (start)"])
  })

  it("defers twice again once it has followed a host", () => {
    const node = waiting()
    node.timeout()
    node.hears(3, ok)
    node.hears(1, coordinator(reignOf(1, 1)))
    node.down(1)
    same(node.timeout(), ["3: election"])
  })

  it("claims when the higher node dies", () => {
    same(waiting().down(3), ["1: coordinator 1.2 (start)"])
  })

  it("accepts a late COORDINATOR in either phase, and after giving up", () => {
    const electing = waiting()
    electing.timeout()
    for (const node of [waiting(), electing]) {
      same(node.hears(3, coordinator(reignOf(1, 3))), ["accepts 1.3", "3: accepted 1.3"])
      same(node.phase, "following")
      same(node.waits(), null)
    }
    const claiming = waiting()
    claiming.timeout()
    claiming.timeout()
    same(claiming.phase, "claiming")
    same(claiming.hears(3, coordinator(reignOf(2, 3))), [
      "1: withdrawn 1.2",
      "3: withdrawn 1.2",
      "accepts 2.3",
      "3: accepted 2.3"
    ])
  })

  it("answers a repeated COORDINATOR again without changing state", () => {
    const node = waiting()
    node.hears(3, coordinator(reignOf(1, 3)))
    same(node.hears(3, coordinator(reignOf(1, 3))), ["3: accepted 1.3"])
    same(node.phase, "following")
  })

  it("ignores a COORDINATOR forwarded by another node", () => {
    const node = waiting()
    same(node.hears(1, coordinator(reignOf(1, 3))), [])
    same(node.phase, "awaiting")
  })
})

describe("on receiving ELECTION", () => {
  it("a host replies with its reign", () => {
    same(hostOf(3, [1, 2]).hears(1, election), ["1: coordinator 1.3 (start)"])
  })

  it("a node without a host sends OK only to lower nodes", () => {
    const node = new Script(2, { peers: [1, 3] })
    same(node.hears(1, election), ["1: ok"])
    same(node.hears(3, election), [])
  })

  it("a follower sends OK and probes its host", () => {
    const node = follower(2, 3, [1, 3])
    same(node.hears(1, election), ["1: ok", "3: probe"])
    same(node.waits("probe"), defaults.probeMs)
  })

  it("nothing changes if the host answers the probe", () => {
    const node = follower(2, 3, [1, 3])
    node.hears(1, election)
    same(node.hears(3, { _tag: "probe-answer", nonce: 1 }), ["1: hosted 1.3"])
    same(node.waits("probe"), null)
  })

  it("the sender keeps waiting for a link to a host that only others can see", () => {
    const node = new Script(1, { peers: [2] })
    node.timeout()
    node.hears(2, ok)
    const hosted = { _tag: "hosted", reign: refOf(1, 3) } as const
    same(node.hears(2, hosted), [])
    same(node.phase, "awaiting")
    node.up(3)
    // It is live but has not answered, so its stream may be stuck.
    same(node.hears(2, hosted), ["renews 3"])
    same(node.hears(3, coordinator(reignOf(1, 3))), ["accepts 1.3", "3: accepted 1.3"])
  })

  it("a host that has died meanwhile is not reported to anyone", () => {
    const node = follower(2, 3, [1, 3])
    node.hears(1, election)
    node.down(3)
    same(node.hears(3, { _tag: "probe-answer", nonce: 1 }), [])
  })

  it("the host is given up if it neither answers nor sends heartbeats", () => {
    const node = follower(3, 2, [1, 2])
    node.hears(1, election)
    node.silentMs = defaults.probeMs
    same(node.timeout("probe"), ["1: coordinator 2.3 (silence)", "2: coordinator 2.3 (silence)"])
  })

  it("nothing changes if the host does not answer but sends heartbeats", () => {
    const node = follower(2, 3, [1, 3])
    node.hears(1, election)
    node.silentMs = defaults.probeMs - 1
    same(node.timeout("probe"), [])
    same(node.phase, "following")
  })

  it("from its own host, which has stepped down, a follower looks for a new one", () => {
    const node = follower(2, 1, [1, 3])
    node.hears(1, election)
    same(node.phase, "awaiting")
    same(node.timeout(), ["3: election"])
    // It does not return to that reign when it hears from the host again.
    node.silent(1)
    same(node.recovered(1), [])
    same(node.phase, "electing")
  })
})

describe("when the host's process dies", () => {
  it("the highest survivor claims at once, to all survivors", () => {
    const node = follower(3, 4, [1, 2, 4])
    same(node.down(4), ["1: coordinator 2.3 (crash)", "2: coordinator 2.3 (crash)"])
    node.hears(1, accepted(refOf(2, 3)))
    same(node.hears(2, accepted(refOf(2, 3))), ["accepts 2.3"])
    assert.isTrue(node.hosts)
  })

  it("a node that also dies meanwhile is not waited for", () => {
    const node = follower(3, 4, [1, 2, 4])
    node.down(4)
    node.hears(1, accepted(refOf(2, 3)))
    same(node.down(2), ["accepts 2.3"])
  })

  it("a lower node gives the successor a head start, and follows its claim", () => {
    const node = follower(2, 4, [1, 3, 4])
    same(node.down(4), [])
    same(node.phase, "awaiting")
    same(node.waits(), defaults.headStartMs)
    same(node.hears(3, coordinator(reignOf(2, 3))), ["accepts 2.3", "3: accepted 2.3"])
  })

  it("a lower node sends ELECTION if the successor does not claim", () => {
    const node = follower(2, 4, [1, 3, 4])
    node.down(4)
    same(node.timeout(), ["3: election"])
  })

  it("the cause is recorded differently from silence", () => {
    const node = follower(3, 4, [1, 4])
    same(node.silent(4), ["1: coordinator 2.3 (silence)"])
  })

  it("a follower ignores the death of a peer that is not the host", () => {
    const node = follower(2, 4, [1, 3, 4])
    same(node.down(3), [])
    same(node.phase, "following")
  })
})

describe("a host that becomes reachable again", () => {
  it("is followed again by a node that was looking for another", () => {
    const node = follower(2, 4, [1, 3, 4])
    node.silent(4)
    same(node.phase, "awaiting")
    same(node.recovered(4), ["accepts 1.4", "4: accepted 1.4"])
    same(node.phase, "following")
  })

  it("is followed again by a node whose claim was refused in its favour", () => {
    const node = follower(3, 4, [1, 4])
    node.silent(4)
    node.hears(1, refused(refOf(2, 3), reignOf(1, 4), true))
    same(node.phase, "waiting")
    same(node.recovered(4), ["accepts 1.4", "4: accepted 1.4"])
  })

  it("is followed again by a claimant once it answers the claim", () => {
    const node = follower(3, 4, [1, 4])
    node.silent(4)
    same(node.recovered(4), ["4: coordinator 2.3 (silence)"])
    same(node.hears(4, refused(refOf(2, 3), reignOf(1, 4), true)), [
      "1: withdrawn 2.3",
      "4: withdrawn 2.3",
      "accepts 1.4",
      "4: accepted 1.4"
    ])
  })

  it("is not followed if it now follows another node", () => {
    const node = follower(2, 3, [1, 3, 4])
    node.silent(3)
    node.heartbeats(3, refOf(2, 4))
    same(node.recovered(3), [])
    same(node.phase, "awaiting")
  })

  it("is trusted briefly if its message precedes its heartbeats, then searched for again", () => {
    const node = new Script(1, { peers: [2] })
    node.silent(2)
    same(node.hears(2, coordinator(reignOf(3, 2))), ["accepts 3.2", "2: accepted 3.2", "2: probe"])
    node.silentMs = 500
    node.timeout("probe")
    assert.notStrictEqual(node.phase, "following")
  })
})

describe("a follower whose host's heartbeats show another reign", () => {
  it("asks the host whom it follows, and follows that node too", () => {
    const node = follower(1, 2, [2, 3])
    same(node.heartbeats(2, refOf(2, 3)), ["2: reign-query"])
    same(node.hears(2, { _tag: "reign-answer", nonce: 1, reign: reignOf(2, 3) }), ["accepts 2.3", "3: accepted 2.3"])
  })

  it("leaves the old host even if it cannot reach the new one", () => {
    const node = follower(1, 2, [2])
    node.heartbeats(2, refOf(2, 3))
    node.hears(2, { _tag: "reign-answer", nonce: 1, reign: reignOf(2, 3) })
    same(node.phase, "waiting")
  })
})

describe("a guest that loses its host before the match has arrived", () => {
  for (const timeouts of [0, 1, 5]) {
    for (const lower of [[], [1]]) {
      it(`follows it again after ${timeouts} timeouts, with ${lower.length} other peers`, () => {
        const node = new Script(3, { guest: true, peers: [2, ...lower] })
        node.hears(2, coordinator(reignOf(1, 2)))
        same(node.silent(2), [])
        for (let i = 0; i < timeouts; i++) same(node.timeout(), [])
        same(node.recovered(2), ["accepts 1.2", "2: accepted 1.2"])
        same(node.phase, "following")
      })
    }
  }
})

it("a restarted guest returns to its host even if that host never announces itself", () => {
  const node = new Script(3, { guest: true, acceptedBefore: reignOf(1, 2) })
  same(node.timeout(), [])
  node.up(2)
  node.heartbeats(2, refOf(1, 2))
  same(node.timeout(), ["accepts 1.2", "2: accepted 1.2"])
})
