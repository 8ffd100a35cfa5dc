import { assert, describe, it } from "vitest"
import { waitingAfterMs } from "../../../src/browser/client/Play.ts"
import type { HostChanged, Lost } from "../../../src/protocol/Session.ts"
import { bannerOf, goodForMs, lossForMs, type Situation } from "../../../src/showcase/page/play/Banner.ts"
import { isSame } from "../../../src/showcase/page/play/MatchShown.ts"

const calm: Situation = {
  link: { _tag: "open" },
  silentMs: 16,
  host: "Ada's machine",
  tooSlow: [],
  told: true,
  isMuted: false,
  measure: null,
  changed: null,
  isIntact: true,
  seatLostAtMs: null,
  isSeated: true,
  lost: null
}

const change = (of: Partial<HostChanged>, to = "Bo's machine"): Situation["changed"] => ({
  atMs: 0,
  from: of.from === null ? null : "Ada's machine",
  to,
  notice: {
    _tag: "host-changed",
    epoch: 2,
    cause: "crash",
    from: { peerId: "a", name: "Ada" },
    to: { peerId: "b", name: "Bo", self: false },
    failoverMs: 18,
    nothingLost: true,
    ...of
  } as HostChanged
})

const loss = (of: Partial<Lost> = {}): Situation["lost"] => ({
  atMs: 0,
  notice: {
    _tag: "lost",
    epoch: 3,
    ticks: 300,
    tickRate: 60,
    scores: [{ name: "Ada", before: 3, after: 1 }, { name: "Bo", before: 2, after: 2 }],
    ...of
  } as Lost
})

const say = (situation: Partial<Situation>, nowMs = 1): string | null => {
  const banner = bannerOf({ ...calm, ...situation }, nowMs)
  return banner === null ? null : [banner.title, banner.detail].filter((text) => text !== null).join(" ")
}

describe("the banner", () => {
  it("names overloaded machines when there is nothing more urgent", () => {
    const ada = "Ada's machine is overloaded and cannot keep up with the game."
    assert.strictEqual(say({ tooSlow: ["Ada"] }), `${ada} The game may stutter. Closing other programs there can help.`)
    assert.strictEqual(say({ tooSlow: ["Ada"], silentMs: 5_000 }), `Waiting for the host… ${ada}`)
    const both = "The machines of Ada and Bo are overloaded and cannot keep up with the game."
    assert.include(say({ tooSlow: ["Ada", "Bo"] }), both)
  })

  it("is hidden while all is well, and before the first view", () => {
    assert.isNull(say({}))
    assert.isNull(say({ silentMs: waitingAfterMs }))
    assert.isNull(say({ silentMs: null, host: null }))
  })

  it("reports a lost host, and a host that sends no views", () => {
    assert.match(say({ host: null })!, /^Lost the host\. Choosing a new one…/)
    assert.match(
      say({ silentMs: waitingAfterMs + 1 })!,
      /^Waiting for the host… Ada's machine is not sending updates\./
    )
    assert.match(say({ silentMs: waitingAfterMs + 1, host: null })!, /^Lost the host/)
  })

  it("does not blame the host before the page's new node has reported on it", () => {
    assert.strictEqual(say({ told: false, silentMs: waitingAfterMs + 1 }), "Reconnecting…")
    assert.strictEqual(say({ told: false, silentMs: waitingAfterMs + 1, host: null }), "Reconnecting…")
  })

  it("names the old and new host, and says that nothing was lost only if that was checked", () => {
    assert.strictEqual(
      say({ changed: change({}) }),
      "Ada's machine went offline. Bo's machine is now the host. Nothing was lost."
    )
    assert.strictEqual(
      say({ changed: change({ nothingLost: false }) }),
      "Ada's machine went offline. Bo's machine is now the host."
    )
    assert.strictEqual(
      say({ changed: change({ cause: "silence" }, "This machine") }),
      "Ada's machine stopped responding. This machine is now the host. Nothing was lost."
    )
    assert.strictEqual(
      say({ changed: { ...change({ cause: "silence" }), wasOwnNode: true } }),
      "Your node lost contact with the others. Bo's machine is now the host. Nothing was lost."
    )
    assert.strictEqual(
      say({ changed: change({ cause: "handover" }) }),
      "Bo's machine took over as host without interruption."
    )
    assert.strictEqual(
      say({ changed: change({ from: null }) }),
      "The host went offline. Bo's machine is now the host. Nothing was lost."
    )
    assert.isNull(say({ changed: change({ cause: "start" }) }))
  })

  it("leaves out that nothing was lost until the page has seen its seat and its play again", () => {
    assert.notInclude(say({ changed: change({}), isIntact: false }), "Nothing was lost")
  })

  it("reports a lost seat in place of the host change, together with any undone play", () => {
    const gone = "Your seat was lost while you were away."
    const situation = { changed: change({}), seatLostAtMs: 0 }
    assert.strictEqual(say(situation), `${gone} You have joined as a new player, without your earlier score.`)
    assert.strictEqual(say({ ...situation, isSeated: false }), gone)
    assert.match(say({ ...situation, lost: loss() })!, /^Your seat was lost.*5 seconds of play here were undone\.$/)
    assert.isNull(say(situation, lossForMs))
  })

  it("reports what a healed partition undid, with the scores that changed", () => {
    const banner = bannerOf({ ...calm, changed: change({ cause: "heal" }), lost: loss() }, 1)!
    assert.strictEqual(banner.kind, "loss")
    assert.strictEqual(banner.detail, "The last 5 seconds of play here were undone.")
    assert.deepStrictEqual(banner.scores.map(({ name }) => name), ["Ada"])
    assert.match(bannerOf({ ...calm, lost: loss({ ticks: 20 }) }, 1)!.detail!, /last second of play here was undone/)
    assert.isNull(bannerOf({ ...calm, lost: loss({ ticks: 0 }) }, 1)!.detail)
  })

  it("explains a move to another node, and shows the host change instead if there was one", () => {
    const moved = { from: "Ada", to: "Bo", atMs: 0, epoch: 1 }
    assert.match(say({ moved: "arriving", link: { _tag: "connecting" }, silentMs: null })!, /^Reconnecting through/)
    const connected = "Lost the connection to Ada. You are now connected to Bo."
    assert.strictEqual(say({ moved }), `${connected} Nothing was lost.`)
    assert.strictEqual(say({ moved, isIntact: false }), connected)
    const afterDoubtfulChange = { moved: { ...moved, atMs: 1_000 }, changed: change({ nothingLost: false }) }
    assert.strictEqual(say(afterDoubtfulChange, goodForMs), connected)
    assert.strictEqual(say({ moved, changed: change({}) }), say({ changed: change({}) }))
    assert.isNull(say({ moved }, goodForMs))
  })

  it("disappears after a while", () => {
    assert.isNotNull(say({ changed: change({}) }, goodForMs - 1))
    assert.isNull(say({ changed: change({}) }, goodForMs))
    assert.isNull(say({ lost: loss() }, lossForMs))
  })

  it("gives a current stall priority over past events", () => {
    assert.match(say({ host: null, changed: change({}), lost: loss() })!, /^Lost the host/)
    assert.match(say({ link: { _tag: "lost" }, host: null })!, /^Lost the connection\. Reconnecting/)
    assert.match(say({ link: { _tag: "moving", to: "Bo" } })!, /Switching to Bo…/)
    assert.isNull(say({ link: { _tag: "ended", why: "gone" }, host: null }), "that is a halt")
  })

  it("compares equal until its text changes", () => {
    const situation = { ...calm, changed: change({}) }
    assert.isTrue(isSame(bannerOf(situation, 1), bannerOf(situation, 500)))
    assert.isFalse(isSame(bannerOf(situation, 1), null))
    const lost = { ...calm, lost: loss() }
    assert.isTrue(isSame(bannerOf(lost, 1), bannerOf(lost, 2)))
  })
})
