import { assert, describe, it } from "vitest"
import type * as NodeLink from "../../../src/core/client/session/NodeLink.ts"
import * as Halt from "../../../src/showcase/page/play/Halt.ts"

const around = (standing: NodeLink.Standing, of: Partial<Halt.NodeContext> = {}): Halt.NodeContext => ({
  link: { standing, wasIn: true, silentSinceMs: 0, hasLeft: false, failures: 3 },
  node: "Ada",
  isHere: true,
  others: ["Bo", "Cleo"],
  plays: true,
  seatKeptMs: 10_000,
  ...of
})

const cluster: Parameters<typeof Halt.ofCluster>[0] = {
  host: { peerId: "a", name: "Ada", self: false, rttMs: 1 } as never
}

describe("the halt card", () => {
  it("is hidden while the page is connected or reconnecting", () => {
    for (const _tag of ["connecting", "open", "lost"] as const) assert.isNull(Halt.ofLink(around({ _tag }), 1))
    assert.isNull(Halt.ofLink(around({ _tag: "moving", to: "Bo" }), 1))
    assert.isNull(Halt.ofCluster(cluster))
  })

  it("says who is still playing and what happens to the seat", () => {
    const left = around({ _tag: "ended", why: "left" })
    const { because, seat, title, todo } = Halt.ofLink(left, 1_000)!
    assert.strictEqual(title, "hostless has shut down on this machine")
    assert.strictEqual(because, "Bo and Cleo are still playing.")
    assert.strictEqual(todo, "Restart hostless and open the link it prints.")
    assert.strictEqual(seat, "Your seat is reserved for another 9 s.")
    assert.match(Halt.ofLink(left, 10_001)!.seat!, /^Your seat is no longer reserved/)
    assert.isNull(Halt.ofLink({ ...left, plays: false }, 1_000)!.seat)
    const alone = Halt.ofLink({ ...left, others: [] }, 1_000)!
    assert.deepStrictEqual([alone.because, alone.seat], ["There were no other nodes, so the game has stopped.", null])
  })

  it("never gives up the seat while a node with a data directory is down", () => {
    for (const why of ["left", "gone"] as const) {
      const down = around({ _tag: "ended", why }, { resumes: true })
      const { because, seat, todo } = Halt.ofLink(down, 3_600_000)!
      assert.strictEqual(because, "The match is saved.")
      assert.match(todo, /same data directory.*resumes automatically/)
      assert.match(seat!, /^Your seat is saved too, unless .* 10 s\.$/)
      assert.strictEqual(Halt.ofLink({ ...down, others: [] }, 3_600_000)!.seat, "Your seat is saved too.")
      assert.isNull(Halt.ofLink({ ...down, plays: false }, 1)!.seat)
    }
  })

  it("uses different wording on a machine other than the node's", () => {
    const phone = Halt.ofLink(around({ _tag: "ended", why: "gone" }, { isHere: false }), 1)!
    assert.strictEqual(phone.title, "Ada is offline")
    assert.match(phone.todo, /another player's link/)
  })

  it("gives advice for every kind of failure", () => {
    const titles = (["left", "gone", "renewed", "key", "full", "walled"] as const).map((why) => {
      const { title, todo } = Halt.ofLink(around({ _tag: "ended", why }), 1)!
      assert.match(todo, /\w.*\.$/)
      return title
    })
    assert.strictEqual(new Set(titles).size, titles.length)
  })

  it("names the members that a majority is missing, and how many are needed", () => {
    const halt = Halt.ofCluster({ ...cluster, host: null, missing: ["Ada", "Bo"], voters: 3 })!
    assert.strictEqual(halt.title, "Waiting for Ada and Bo")
    assert.strictEqual(halt.because, "The game needs 2 of its 3 nodes, but only 1 is online.")
    assert.deepStrictEqual(halt.majority, { missing: ["Ada", "Bo"], needed: 2, of: 3 })
  })

  it("reports an unreachable broker, and a reachable host whose events do not arrive", () => {
    assert.strictEqual(
      Halt.ofCluster({ ...cluster, waitsFor: "nats://10.0.0.1" })!.title,
      "The message broker is unreachable"
    )
    const stalled = Halt.ofCluster({ ...cluster, behind: 130 })!
    assert.match(stalled.title, /from Ada$/)
    assert.match(stalled.because, /130 events behind\. Large packets are being dropped/)
  })
})
