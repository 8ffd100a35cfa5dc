import { assert, describe, it } from "vitest"
import * as NodeLink from "../../../src/core/client/session/NodeLink.ts"

const broke: NodeLink.Input = { _tag: "broke", left: false }
const failed: NodeLink.Input = { _tag: "failed" }
const alone = (door: NodeLink.Door | null): NodeLink.Input => ({ _tag: "alone", door })

/** The outputs for these inputs, applied every half second. */
const after = (...inputs: ReadonlyArray<NodeLink.Input>): NodeLink.NodeLink =>
  inputs.reduce((link, input, i) => NodeLink.step(link, input, 500 * (i + 1)), NodeLink.initial(0))

const say = (...inputs: ReadonlyArray<NodeLink.Input>): string => {
  const { standing } = after(...inputs)
  return standing._tag === "ended" ? standing.why : standing._tag
}

const open: NodeLink.Input = { _tag: "opened" }

describe("a page's link to its node", () => {
  it("reconnects when it breaks, and may end at another node's page", () => {
    assert.strictEqual(say(), "connecting")
    assert.strictEqual(say(open), "open")
    assert.strictEqual(say(open, broke), "lost")
    assert.strictEqual(say(open, broke, failed, failed, { _tag: "refuge", name: "Bo" }), "moving")
    assert.strictEqual(say(open, broke, failed, failed, alone(null), open), "open")
  })

  it("ends at once if the node announced its shutdown and no other node answers", () => {
    const left: NodeLink.Input = { _tag: "broke", left: true }
    assert.strictEqual(say(open, left, alone(null)), "left")
    assert.strictEqual(say(open, left, { _tag: "refuge", name: "Bo" }), "moving")
    assert.strictEqual(say(open, left, alone(null), failed, alone("key")), "renewed", "somebody has started it since")
  })

  it("ends after a period without answers, and resumes if one arrives", () => {
    const tries = (times: number) => Array.from({ length: times }, () => [failed, alone(null)]).flat()
    const spentMs = (attempts: number) => 500 * (2 * attempts)
    const attempts = Math.ceil(NodeLink.goneAfterMs / 1_000)
    assert.isBelow(spentMs(attempts - 1), NodeLink.goneAfterMs)
    assert.strictEqual(say(open, broke, ...tries(attempts - 1)), "lost")
    assert.strictEqual(say(open, broke, ...tries(attempts + 1)), "gone")
    assert.strictEqual(say(open, broke, ...tries(attempts + 1), failed), "gone", "it does not flicker")
    assert.strictEqual(say(open, broke, ...tries(attempts + 1), open), "open")
  })

  it("distinguishes a key that never worked from one that has expired", () => {
    assert.strictEqual(say(failed, failed, alone("key")), "key")
    assert.strictEqual(say(open, broke, failed, failed, alone("key")), "renewed")
  })

  it("reports why it cannot connect to a node that answers", () => {
    assert.strictEqual(say(failed, failed, alone("full")), "full")
    assert.strictEqual(say(failed, failed, alone("full"), failed, alone("open")), "connecting", "there is room again")
    assert.strictEqual(say(failed, failed, alone("open"), failed, alone("open"), failed, alone("open")), "walled")
  })
})
