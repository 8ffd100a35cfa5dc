import { assert, describe, it } from "@effect/vitest"
import {
  compareIntroductions,
  Handshake,
  InvalidGauge,
  invalidMax,
  invalidWindowMs
} from "../../../../src/layers/network/links/LinkProtocol.ts"
import { isActionable, judge, type Situation } from "../../../../src/layers/network/links/LinkRules.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { membersMax } from "../../../../src/protocol/Reign.ts"
import { idOf, introductionOf, nonce } from "../../../../src/tools/transportkit/LinkNodes.ts"

const base = {
  existing: null,
  existingIsNewer: false,
  links: 0,
  isCrowded: false,
  putOff: false,
  dialling: false,
  dialled: false
}
/** The low node (1) dials the high one (2), or vice versa, as seen from either side. */
const low = { ...base, me: idOf(1), other: introductionOf(2) }
const high = { ...base, me: idOf(2), other: introductionOf(1) }
const reason = (situation: Situation) => judge(situation)?.reason ?? null

describe("which connection becomes the link", () => {
  for (const dialer of ["low", "high"] as const) {
    const [from, to] = dialer === "low" ? [low, high] : [high, low]
    it(`the ${dialer} node's, if it is the only one`, () => {
      assert.isNull(reason({ ...to, role: "acceptor", stage: "hello" }))
      assert.isNull(reason({ ...from, role: "dialer", stage: "welcome" }))
      assert.isNull(reason({ ...to, role: "acceptor", stage: "confirm" }))
    })
    it(`not the ${dialer} node's second`, () => {
      const existing = introductionOf(dialer === "low" ? 2 : 1)
      assert.strictEqual(reason({ ...from, role: "dialer", stage: "welcome", existing }), "duplicate")
    })
    it(`the ${dialer} node's, replacing a link that only the acceptor still considers up`, () => {
      const existing = introductionOf(dialer === "low" ? 1 : 2)
      assert.isNull(reason({ ...to, role: "acceptor", stage: "hello", existing }))
      assert.isNull(reason({ ...to, role: "acceptor", stage: "confirm", existing }))
    })
  }

  it("the low node's, when both dial at once", () => {
    // The high node's hello arrives while the low node's is in flight.
    assert.strictEqual(reason({ ...low, role: "acceptor", stage: "hello", dialling: true }), "direction")
    assert.isNull(reason({ ...high, role: "acceptor", stage: "hello", dialling: true }))
    // Both have welcomed each other.
    assert.strictEqual(reason({ ...high, role: "dialer", stage: "welcome", dialled: true }), "direction")
    assert.isNull(reason({ ...low, role: "dialer", stage: "welcome", dialled: true }))
    // Both have confirmed: each side keeps the low one's.
    const newer = { existingIsNewer: true, role: "acceptor", stage: "confirm" } as const
    assert.strictEqual(reason({ ...low, ...newer, existing: introductionOf(2) }), "duplicate")
    assert.isNull(reason({ ...high, ...newer, existing: introductionOf(1) }))
  })

  it("the direct one of two overlapping dials, which the dialer keeps, although the relayed one confirms last", () => {
    const late = { existingIsNewer: true, existingIsShorter: true, role: "acceptor", stage: "confirm" } as const
    assert.strictEqual(reason({ ...high, ...late, existing: introductionOf(1) }), "duplicate")
    // The dialer has given up on a direct link that is older than its relayed dial.
    assert.isNull(reason({ ...high, ...late, existingIsNewer: false, existing: introductionOf(1) }))
  })

  it("a later incarnation's, but not an earlier one's or another process's with the same id, at any address", () => {
    const hello = { ...high, role: "acceptor", stage: "hello" } as const
    const another = nonce.replace("0", "f")
    const at = (incarnation: number, process = nonce) =>
      introductionOf(1, { incarnation, process, address: "127.0.0.9" })
    const existing = introductionOf(1, { incarnation: 5 })
    assert.isNull(reason({ ...hello, existing, other: at(6, another) }))
    assert.isNull(reason({ ...hello, existing, other: at(5) }))
    assert.strictEqual(reason({ ...hello, existing, other: at(4) }), "duplicate")
    assert.strictEqual(reason({ ...hello, existing, other: at(5, another) }), "duplicate")
    const welcome = {
      ...low,
      role: "dialer",
      stage: "welcome",
      existing: introductionOf(2, { incarnation: 5 })
    } as const
    assert.isNull(reason({ ...welcome, other: introductionOf(2, { incarnation: 6 }) }))
    assert.strictEqual(reason({ ...welcome, other: introductionOf(2, { incarnation: 5 }) }), "duplicate")
  })

  it("none when the cluster is full, unless a member is reconnecting", () => {
    const hello = { ...high, role: "acceptor", stage: "hello", links: membersMax - 1 } as const
    assert.strictEqual(reason(hello), "full")
    assert.isNull(reason({ ...hello, existing: introductionOf(1) }))
    assert.isNull(reason({ ...hello, links: membersMax - 2 }))
  })

  it("none for a while after the peer was dropped", () => {
    for (const stage of ["hello", "welcome", "confirm"] as const) {
      const role = stage === "welcome" ? "dialer" : "acceptor"
      assert.strictEqual(reason({ ...high, role, stage, putOff: true }), "later")
    }
  })
})

describe("introductions", () => {
  const me = introductionOf(1)
  it("with another cluster's name are reported by the node that dialled", () => {
    const refusal = compareIntroductions(me, introductionOf(2, { cluster: "x" }))!
    assert.isTrue(isActionable(refusal, "dialer", false))
    assert.isFalse(isActionable(refusal, "acceptor", true))
  })

  it("with mismatched fields are refused with that reason, checking the version first", () => {
    const wrong = { version: protocolVersion + 1, cluster: "x", game: "x", gameVersion: 2, peerId: idOf(1) }
    const { gameVersion, cluster, game, peerId } = wrong
    const reasons = [wrong, { peerId, game, cluster }, { peerId, game }, { peerId, gameVersion }, { peerId }]
      .map((other) => compareIntroductions(me, introductionOf(2, other))?.reason)
    assert.deepStrictEqual(reasons, ["version", "cluster", "game", "game", "self"])
    assert.isNull(compareIntroductions(me, introductionOf(2)))
    const settings = compareIntroductions(me, introductionOf(2, { quorum: true }))
    assert.deepStrictEqual(settings, { reason: "settings", detail: "quorum off here, on there" })
  })
})

describe("invalid messages", () => {
  const atMs = (ms: number) => BigInt(ms) * 1_000_000n
  it("exceed the limit only if they arrive within the window", () => {
    const fast = new InvalidGauge()
    const results = Array.from({ length: invalidMax + 1 }, (_, i) => fast.count(atMs(i)))
    assert.deepStrictEqual(results, [...Array.from({ length: invalidMax }, () => false), true])
    const slow = new InvalidGauge()
    const step = Math.ceil(invalidWindowMs / invalidMax) + 1
    for (let i = 0; i < 1_000; i++) assert.isFalse(slow.count(atMs(i * step)))
  })
})

it("a dialer learns when an address belongs to an already linked node, and stops dialling it", () => {
  const handshake = new Handshake("dialer", introductionOf(1), () => ({ reason: "duplicate", detail: "linked" }))
  assert.strictEqual(handshake.receive({ _tag: "welcome", me: introductionOf(2), nonce })._tag, "refuse")
  assert.strictEqual(handshake.other?.peerId, idOf(2))
})
