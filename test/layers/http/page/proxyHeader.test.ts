import { expect, test } from "vitest"
import * as Proxies from "../../../../src/layers/http/Proxies.ts"

const router = "100.64.0.2"
const player = "198.51.100.7"

test.each([
  [player, player],
  [`${player}:4711`, player],
  [`::ffff:${player}`, player],
  [`192.0.2.1, ${player}`, player],
  ["unknown", router],
  [undefined, router]
])("a request whose named header is %s counts against %s", (value, address) => {
  const headers = { "x-real-ip": value, "x-forwarded-for": "192.0.2.1, 203.0.113.1" }
  for (const proxyHops of [undefined, 1]) {
    expect(Proxies.make({ proxyHeader: "X-Real-IP", proxyHops })!.visitorOf(router, headers))
      .toMatchObject({ name: address, isHere: false })
  }
})

test("the header counts only from a listed proxy, if any are listed", () => {
  const { visitorOf } = Proxies.make({ proxyHeader: "X-Real-IP", proxies: ["100.64.0.0/10"] })!
  expect(visitorOf(router, { "x-real-ip": player }).name).toBe(player)
  expect(visitorOf("192.0.2.1", { "x-real-ip": player }).name).toBe("192.0.2.1")
})

test.each(["X-Forwarded-For", "forwarded", "X-Real-IP:", "two words", ""])("%j is refused as its name", (name) => {
  expect(Proxies.isHeaderName(name)).toBe(false)
})
