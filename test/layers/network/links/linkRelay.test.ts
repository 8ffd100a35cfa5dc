import { assert, describe, it } from "vitest"
import { LinkRelay } from "../../../../src/layers/network/links/LinkRelay.ts"
import type { PeerId } from "../../../../src/protocol/Ids.ts"
import type { RelayMessage } from "../../../../src/protocol/Relay.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

const [asks, carries, other, last] = [1, 2, 3, 4].map(idOf) as [PeerId, PeerId, PeerId, PeerId]
const mebi = 1024 * 1024

/** The relay of a node linked to `asks` and `other`, and the messages it sends them. */
const carrier = () => {
  const sent: Array<readonly [PeerId, RelayMessage]> = []
  const clock = { nowMs: 0 }
  const relay = new LinkRelay({
    peerId: carries,
    nowMs: () => clock.nowMs,
    addressOf: (peer) => peer === asks ? "10.0.0.1" : null,
    sendDirectly: (to, message) => to !== last && sent.push([to, message]) > 0,
    connected: () => assert.fail("nothing is for this node"),
    later: () => {}
  })
  /** Passes in a frame, and returns the resulting messages by recipient. */
  const carry = (way: ReadonlyArray<PeerId>, bytes = 1): string => {
    sent.length = 0
    relay.take(asks, { _tag: "carry", way, dialled: true, channel: 1, frame: new Uint8Array(bytes) })
    return sent.map(([to, { _tag }]) => `${_tag} to ${to.slice(7, 8)}`).join()
  }
  /** The sender's address as the relay reports it. */
  const seenOf = (way: ReadonlyArray<PeerId>): unknown => {
    relay.take(asks, { _tag: "carry", way, dialled: true, channel: 1, frame: new Uint8Array(1), seen: "203.0.113.7" })
    return (sent.at(-1)![1] as { readonly seen?: string }).seen
  }
  return { carry, clock, seenOf }
}

describe("a link relay", () => {
  it("forwards frames to the next hop, and reports a broken route", () => {
    const { carry } = carrier()
    assert.strictEqual(carry([asks, carries, other]), "carry to 3")
    assert.strictEqual(carry([asks, carries, other, last]), "carry to 3")
    assert.strictEqual(carry([asks, carries, last]), "closed to 1")
  })

  it("drops frames that did not arrive along their route", () => {
    const { carry } = carrier()
    assert.strictEqual(carry([last, carries, other]), "")
    assert.strictEqual(carry([carries, asks, other]), "")
    assert.strictEqual(carry([asks, last, other]), "")
  })

  it("reports the sender's observed address to peers that know this node, whatever the sender claims", () => {
    const { seenOf } = carrier()
    assert.strictEqual(seenOf([asks, carries, other]), "10.0.0.1")
    assert.isUndefined(seenOf([asks, carries, other, last]))
  })

  it("limits the traffic that it relays for each neighbour", () => {
    const { carry, clock } = carrier()
    const way = [asks, carries, other]
    const carried = (most: number): number => {
      let count = 0
      while (count < most && carry(way, mebi) === "carry to 3") count++
      return count
    }
    assert.strictEqual(carried(100), 16)
    clock.nowMs = 1_000
    assert.strictEqual(carried(100), 8)
  })
})
