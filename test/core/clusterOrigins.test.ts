import { assert, describe, it } from "vitest"
import { ClusterOrigins } from "../../src/core/network/admission/ClusterOrigins.ts"

const self = { name: "Ada", address: "10.0.0.1", self: true }

const admitted = (origins: ClusterOrigins, ...tried: ReadonlyArray<string>) => tried.map((one) => origins.has(one))

describe("the origins of a cluster's pages", () => {
  it("are none for a node that is alone", () => {
    const origins = new ClusterOrigins()
    origins.meet({ nodes: [self], pages: [] })
    assert.deepEqual(admitted(origins, "http://localhost:3000", "http://10.0.0.1:3000"), [false, false])
  })

  it("include a shared page and its owner's address for it, even after its node has died", () => {
    const origins = new ClusterOrigins()
    const bo = { name: "Bo", address: "10.0.0.2", self: false }
    origins.meet({ nodes: [self, bo], pages: [{ name: "Bo", page: "http://10.0.0.2:8081/#key=1" }] })
    origins.meet({ nodes: [self], pages: [] })
    assert.notInclude(
      admitted(origins, "http://10.0.0.2:8081", "http://localhost:8081", "http://127.0.0.1:8081"),
      false
    )
    assert.notInclude(admitted(origins, "http://10.0.0.2:80", "http://localhost:3000", "http://10.0.0.3:8081"), true)
  })

  it("include any port of a node that has not named its page, but no other machine", () => {
    const origins = new ClusterOrigins()
    origins.meet({ nodes: [self, { name: "Bo", address: "10.0.0.2", self: false }], pages: [] })
    assert.notInclude(admitted(origins, "http://10.0.0.2:8082", "http://127.0.0.1:8080"), false)
    assert.notInclude(admitted(origins, "http://10.0.0.20:8080", "https://10.0.0.2", "http://10.0.0.2:*", "null"), true)
  })
})
