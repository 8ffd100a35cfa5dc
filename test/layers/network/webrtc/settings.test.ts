/** The checks of relays' URLs, of ICE servers, and of what servers say about themselves. */
import { assert, expect, it } from "vitest"
import { readJson } from "../../../../src/browser/webrtc/Http.ts"
import { checkIce } from "../../../../src/browser/webrtc/IceCheck.ts"
import { checkRelays } from "../../../../src/browser/webrtc/ServerUrls.ts"
import { exceededIn } from "../../../../src/core/diagnosis/RelayLimits.ts"

it.each([
  ["stun:a.example:3478?transport=udp", ["stun:a.example:3478"]],
  ["stun://a.example/", ["stun:a.example"]],
  ["stun:a.example:99999", []],
  ["turn:no.login", []],
  ["turn:ada:secret@a.example", []],
  ["a.example:3478", []],
  [7, []]
])("repairs or drops the ICE entry %j, names it, and keeps the others", (urls, usable) => {
  const { iceServers, problems } = checkIce([{ urls }, { urls: "stun:b.example" }])
  assert.deepEqual(iceServers.flatMap((one) => one.urls), [...usable, "stun:b.example"])
  assert.lengthOf(problems, 1)
  assert.notInclude(JSON.stringify(problems), "secret")
  assert.deepEqual(checkIce(iceServers), { iceServers, problems: [] })
})

it("splits a list of relays, and does not take a host without a scheme for a path", () => {
  assert.deepEqual(checkRelays(["wss://a,wss://b", "relay.example", "./meet"], "https://site.example/game/"), {
    urls: ["wss://a/", "wss://b/", "wss://site.example/game/meet"],
    invalid: ["relay.example"]
  })
})

it("stops reading an endless answer", async () => {
  const endless = new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(1_024).fill(32)) })
  await expect(readJson(new Response(endless))).rejects.toThrow("is larger than 64 KB")
})

it("finds the published limits that a room would exceed", () => {
  for (const document of [null, "text", { limitation: { max_message_length: 0, max_subscriptions: 8 } }]) {
    assert.isEmpty(exceededIn(document))
  }
  assert.deepEqual(exceededIn({ limitation: { max_subscriptions: 1, payment_required: true } }), [
    "it allows 1 subscriptions, and a room needs up to 2",
    "it demands payment"
  ])
})
