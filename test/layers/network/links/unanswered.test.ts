import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { ofUnanswered } from "../../../../src/core/diagnosis/Advice.ts"
import * as Unanswered from "../../../../src/layers/network/links/Unanswered.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

it("a failed dial is not reported while another link exists, but repeated failures are", () => {
  let seconds = 0
  let linked = true
  const nowNanos = () => BigInt(seconds) * 1_000_000_000n
  const target: Unanswered.Dialled = {
    place: { address: "127.0.0.2", port: 1 },
    expected: idOf(2),
    name: "Ada",
    heardAtNanos: 0n,
    failingSinceNanos: null,
    isReached: false
  }
  const here = { address: "127.0.0.1", port: 43_234 }
  const unanswered = Unanswered.make(() => [target], { here, nowNanos, reaches: () => linked })
  const fails = (at: number, isReached = false) => {
    seconds = at
    target.heardAtNanos = nowNanos()
    Effect.runSync(unanswered.failed(target, nowNanos(), isReached))
    return unanswered.all()
  }
  assert.isEmpty(fails(0))
  linked = false
  assert.isEmpty(fails(20))
  assert.isEmpty(fails(24))
  assert.deepStrictEqual(fails(26), [{ name: "Ada", address: "127.0.0.2", here: "127.0.0.1:43234", connects: false }])
  unanswered.answered(idOf(2))
  assert.isEmpty(unanswered.all())
  // Connections succeed, so there is no firewall. The peer is assumed busy unless this persists.
  assert.isEmpty(fails(100, true))
  assert.isEmpty(fails(120, true))
  assert.deepStrictEqual(fails(131, true).map(ofUnanswered), [
    "Ada accepts connections at 127.0.0.2 but does not answer. The network may be dropping large packets, as some VPNs do, "
    + "or that machine may be overloaded."
  ])
})
