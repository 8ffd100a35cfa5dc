/** The bully election without the head start. */
import { assert, describe, it } from "vitest"
import { election, follower, ok } from "./bully/Script.ts"
import { defaults } from "./bully/Simulation.ts"

const same = assert.deepStrictEqual
const textbook = { textbook: true }

describe("with the textbook algorithm, a node that loses its host", () => {
  it("sends ELECTION at once to all higher nodes, including that host", () => {
    const node = follower(2, 4, [1, 3, 4], textbook)
    same(node.down(4), ["3: election", "4: election"])
    same(node.hears(3, ok), [])
    same(node.waits(), defaults.coordinatorMs)
  })

  it("answers OK and waits for its timeout before it claims, even if it is the highest that is left", () => {
    const node = follower(3, 4, [1, 2, 4], textbook)
    same(node.silent(4), ["4: election"])
    same(node.down(4), [])
    same(node.hears(1, election), ["1: ok"])
    same(node.waits(), defaults.okMs)
    same(node.timeout(), ["1: coordinator 2.3 (silence)", "2: coordinator 2.3 (silence)"])
  })

  it("claims at once if there is no higher node to ask", () => {
    same(follower(3, 2, [1, 2], textbook).down(2), ["1: coordinator 2.3 (crash)"])
  })
})
