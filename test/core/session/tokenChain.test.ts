import { assert, describe, it } from "vitest"
import { advanced } from "../../../src/core/client/session/TokenChain.ts"
import type { SeatToken } from "../../../src/protocol/Ids.ts"
import { earlierMax, type TokenChain } from "../../../src/protocol/SeatTokens.ts"

const tokenOf = (n: number) => n.toString(16).padStart(32, "0") as SeatToken
const first = tokenOf(0)

describe("a client's tokens", () => {
  it("stay the same when it asks the same node again", () => {
    const chain = advanced(null, first, "a", tokenOf(1))
    assert.deepStrictEqual(advanced(chain, first, "a", tokenOf(2)), chain)
    assert.deepInclude(advanced(chain, first, "b", tokenOf(2)), { next: tokenOf(2), earlier: [tokenOf(1)] })
    assert.deepInclude(advanced(chain, tokenOf(5), "b", tokenOf(2)), { next: tokenOf(2), earlier: [] })
  })

  it("include every token that may be the seat's, however many nodes fail to answer", () => {
    let chain: TokenChain = { ...advanced(null, first, "a", tokenOf(1)), unconfirmed: 0 }
    const offered = new Set([chain.next])
    for (let n = 2; n < 4 * earlierMax; n++) {
      chain = advanced(chain, first, `node ${n}`, tokenOf(n))
      offered.add(chain.next)
    }
    assert.sameMembers([chain.next, ...chain.earlier], [...offered])
  })
})
