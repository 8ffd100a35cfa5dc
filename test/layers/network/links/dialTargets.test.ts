import { assert, it } from "@effect/vitest"
import {
  againAtOnce,
  againPerSecond,
  DialTargets,
  type Target,
  targetsMax
} from "../../../../src/layers/network/links/DialTargets.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

const make = () => {
  let seconds = 0
  const linked = new Set<Target>()
  const targets = new DialTargets(
    () => BigInt(Math.round(seconds * 1e9)),
    (target) => linked.has(target),
    () => true
  )
  return { targets, linked, pass: (more: number) => seconds += more }
}
const victim = "10.0.0.9"

it("an unresponsive address is redialled at a steady rate, however many nodes are announced there", () => {
  const { pass, targets } = make()
  let dials = 0
  const seconds = 50
  for (let turn = 0; turn < seconds * 10; turn++) {
    for (let n = 0; n < 8; n++) {
      const [target] = targets.hear({ address: victim, port: 80 }, idOf(n), "")
      if (targets.mayDial(target)) dials += 1
      target.hasFailed = true
      // Leaving and announcing again does not help.
      if (turn % 2 === 0) targets.left(target.place, idOf(n))
    }
    pass(0.1)
  }
  assert.isAtMost(dials, 8 + againAtOnce + seconds * againPerSecond)
  // This does not slow dials to other addresses, to configured addresses, or to untried ports.
  assert.isTrue(targets.mayDial(targets.hear({ address: "10.0.0.8", port: 80 }, idOf(9), "")[0]))
  assert.isTrue(targets.mayDial(targets.hear({ address: victim, port: 81 }, idOf(9), "")[0]))
  const [given] = targets.hear({ address: victim, port: 80 }, null, "")
  given.hasFailed = true
  assert.isTrue(targets.mayDial(given))
})

it("when there are too many addresses, unresponsive ones are evicted first and linked ones never", () => {
  const { linked, targets } = make()
  const [friend] = targets.hear({ address: "10.0.0.1", port: 1 }, idOf(1), "")
  linked.add(friend)
  const hear = (n: number) => targets.hear({ address: `10.1.${n >> 8}.${n & 255}`, port: 1 }, idOf(n), "")
  for (let n = 2; n <= targetsMax; n++) assert.isNull(hear(n)[1])
  const failed = hear(300)[0]
  failed.hasFailed = true
  assert.strictEqual(hear(2_000)[1], failed)
  for (let n = 2_001; n < 4_000; n++) assert.notStrictEqual(hear(n)[1], friend)
  assert.lengthOf(Array.from(targets.all()), targetsMax)
  assert.deepStrictEqual(targets.ofPeer(idOf(1)), [friend])
})
