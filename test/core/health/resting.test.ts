import { expect, it } from "vitest"
import * as Health from "../../../src/core/election/health/State.ts"
import { step } from "../../../src/core/election/health/Step.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"

const from = "peer" as PeerId
const options = { beatEveryMs: 50, suspectAfterMs: 250, abandonAfterMs: 10_000, stalledAfterMs: 2_000 }

it.each([
  ["its next heartbeat", 20, false],
  ["one lost heartbeat", 40, false],
  ["a split of 7 s", 140, true]
])("renews the link to a resting peer only after a cut: %s", (_, gap, isRenewed) => {
  const node = Health.initial(options, null)
  step(node, { _tag: "up", now: 0, peer: { peerId: from, via: [] } })
  const hear = (number: number) => {
    const heartbeat = { number, echo: 0, echoAgeMs: 0, passed: 0, reign: null, rests: true as const }
    return step(node, { _tag: "heard", now: 50 * number, from, heartbeat, way: "datagram" })
  }
  hear(20)
  expect(hear(20 + gap).some(({ _tag }) => _tag === "renew")).toBe(isRenewed)
})
