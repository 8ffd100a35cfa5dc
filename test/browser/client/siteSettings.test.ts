import { assert, it } from "vitest"
import { checkIce } from "../../../src/browser/webrtc/IceCheck.ts"
import { checkRelays } from "../../../src/browser/webrtc/ServerUrls.ts"
import { parseSite } from "../../../src/core/tab/SiteFile.ts"

const good = { urls: "stun:stun.example:3478" }

it.each([[null], [7], [{}], [{ URLs: "stun:a" }], [{ urls: 7 }], [{ urls: [null] }], [[]]])(
  "the ICE entry %j in hostless.json costs only itself",
  (entry) => {
    const { iceServers, problems } = checkIce(parseSite({ iceServers: [entry, good] }).iceServers)
    assert.deepEqual([iceServers, problems.length], [[good], 1])
  }
)

it.each([[[good.urls]], [[{ url: good.urls }]], [good], [good.urls]])("the ICE servers %j are understood", (given) => {
  assert.deepEqual(checkIce(parseSite({ iceServers: given }).iceServers).iceServers, [good])
})

it("a relay that is not a string costs only itself", () => {
  const { invalid, urls } = checkRelays(parseSite({ relays: [null, { url: "x" }, "wss://a"] }).relays, "https://b/")
  assert.deepEqual([urls, invalid.length], [["wss://a/"], 2])
})

it("misspelt keys are found", () => {
  const site = { game: "pong", relay: [], iceservers: [], relays: [], timeouts: {} }
  assert.deepEqual(parseSite(site).unknownKeys, ["relay", "iceservers"])
})
