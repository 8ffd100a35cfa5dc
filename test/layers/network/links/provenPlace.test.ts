import { assert, describe, it } from "vitest"
import { pageAt, reached } from "../../../../src/layers/network/links/ProvenPlace.ts"
import { introductionOf } from "../../../../src/tools/transportkit/LinkNodes.ts"
import { fc } from "../../../setup/chance.ts"

const key = `#key=${"0a".repeat(16)}`
const seen = "192.0.2.7"
const behindProxy = `https://game.example/pong/${key}`

describe("a peer's advertised page", () => {
  it("is at the peer's observed address, whichever of its addresses it names", () => {
    const pages = {
      [`http://10.0.0.1:8080/${key}`]: `http://192.0.2.7:8080/${key}`,
      [`http://[fd00::1]:8080/${key}`]: `http://192.0.2.7:8080/${key}`,
      [`http://[::ffff:10.0.0.1]:8080/${key}`]: `http://192.0.2.7:8080/${key}`,
      [`https://10.0.0.1/pong/${key}`]: `https://192.0.2.7/pong/${key}`
    }
    for (const [named, page] of Object.entries(pages)) assert.strictEqual(pageAt(named, seen, null), page)
    assert.strictEqual(pageAt(`http://10.0.0.1:8080/${key}`, "fd00::2", null), `http://[fd00::2]:8080/${key}`)
  })

  it("is rejected if it is on another host or is not a node's page", () => {
    const lies = [
      `http://evil.example/${key}`,
      `http://localhost/${key}`,
      `http://a:b@evil.example/${key}`,
      `http://10.0.0.1@evil.example/${key}`,
      `http://:80@evil.example/${key}`,
      `http://a:b@10.0.0.1/${key}`,
      `http:/\\evil.example/${key}`,
      `http:///evil.example/${key}`,
      `https://game.example.evil.example/${key}`,
      `http://game.example/pong/${key}`,
      `https://game.example:444/pong/${key}`,
      `javascript:alert(1)//${key}`,
      `data:text/html,x${key}`,
      `http://10.0.0.1:99999/${key}`,
      `http://10.0.0.1:8080/`,
      `http://10.0.0.1:8080/?key=${"0a".repeat(16)}`,
      `http://10.0.0.1:8080/${key}&seat=${"0a".repeat(16)}`,
      "no address"
    ]
    for (const lie of lies) assert.isNull(pageAt(lie, seen, behindProxy), lie)
  })

  it("may use a host name that also fronts this node's page", () => {
    const beside = `https://game.example/other/${key}`
    assert.strictEqual(pageAt(beside, seen, behindProxy), beside)
    assert.isNull(pageAt(beside, seen, null))
  })

  it("leads either to the peer's observed address or nowhere", async () => {
    const piece = fc.constantFrom(
      "http:",
      "//",
      "/",
      "\\",
      "@",
      ":",
      "evil.example",
      "10.0.0.1",
      "[::1]",
      "%40",
      "?",
      "#",
      ".",
      "80"
    )
    await fc.assert(fc.property(fc.array(fc.oneof(piece, fc.string({ maxLength: 3 })), { maxLength: 10 }), (pieces) => {
      const page = pageAt(`http:${pieces.join("")}${key}`, seen, null)
      if (page !== null) assert.strictEqual(new URL(page).hostname, seen)
    }))
  })
})

it("a peer with no observed address gets no traffic, whatever it claims", () => {
  const said = introductionOf(1, {
    address: "203.0.113.7",
    beatPort: 53,
    clientPort: 53,
    page: `http://203.0.113.7/${key}`
  })
  assert.deepStrictEqual(reached(said, null, null), { address: "", beatPort: null, clientPort: 53, page: null })
})
