/** The fault `lies` falsifies only numbers that a host can check, or that cost no events. */
import { assert, it } from "vitest"
import { compareHeads } from "../../../src/core/room/Room.ts"
import { encodeFrame, lengthBytes } from "../../../src/protocol/Frame.ts"
import { decodeLinkBody } from "../../../src/protocol/LinkBody.ts"
import { Liars } from "../../../src/tools/simulation/faults/Lies.ts"
import { Chance } from "../../../src/tools/simulation/time/Chance.ts"
import { idOf } from "../../layers/node/mesh/cluster.ts"

it("a liar overstates its log to a new host, but never understates it", () => {
  const network = { tamper: null }
  new Liars(network, new Chance(1n)).add(idOf(1))
  const reign = { epoch: 6, host: idOf(2) }
  const head = { room: "main", reign, seq: 813 }
  const frame = encodeFrame(["progress", { _tag: "sync-answer", reign, forgot: false, heads: [head] }], "msgpack")
  const signs = Array.from({ length: 200 }, () => {
    const [, { heads }] = decodeLinkBody(network.tamper(idOf(1), frame).subarray(lengthBytes))
    return Math.sign(compareHeads(heads[0], head))
  })
  assert.sameMembers([...new Set(signs)], [0, 1])
})
