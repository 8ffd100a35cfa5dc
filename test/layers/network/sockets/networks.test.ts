import { assert, describe, it } from "@effect/vitest"
import { addressTowards, broadcastOf, everywhere, networksOf } from "../../../../src/layers/network/sockets/Networks.ts"

const info = (address: string, netmask: string, family: "IPv4" | "IPv6" = "IPv4") => ({
  address,
  netmask,
  family,
  internal: address.startsWith("127.") || address === "::1"
})
const home = info("192.168.1.9", "255.255.255.0")
const vpn = info("10.8.0.2", "255.255.0.0")
const machine = {
  lo: [info("127.0.0.1", "255.0.0.0"), info("::1", "ffff::", "IPv6")],
  tun0: [vpn],
  eth0: [home, info("fe80::1", "ffff:ffff:ffff:ffff::", "IPv6")]
}
const addresses = (address: string, interfaces: Parameters<typeof networksOf>[1] = machine) =>
  networksOf(address, interfaces).map((network) => network.address)

describe("a node's networks", () => {
  it("are all of its machine's, regardless of the default route", () => {
    assert.deepStrictEqual(addresses(everywhere), ["10.8.0.2", "192.168.1.9"])
  })
  it("are limited to that of a configured address", () => {
    assert.deepStrictEqual(addresses("192.168.1.9"), ["192.168.1.9"])
    assert.deepStrictEqual(addresses("127.0.0.55"), ["127.0.0.55"])
  })
  it("are empty while that address is unavailable", () => {
    assert.deepStrictEqual(addresses("192.168.1.9", { lo: machine.lo }), [])
  })
  it("are loopback until another appears", () => {
    assert.deepStrictEqual(addresses(everywhere, { lo: machine.lo }), ["127.0.0.1"])
    assert.deepStrictEqual(addresses(everywhere, {}), ["127.0.0.1"])
  })
})

describe("a network", () => {
  it("is reached at its broadcast address", () => {
    assert.strictEqual(broadcastOf(home), "192.168.1.255")
    assert.strictEqual(broadcastOf({ address: "10.1.2.3", netmask: "255.240.0.0" }), "10.15.255.255")
    assert.strictEqual(broadcastOf({ address: "127.0.0.55", netmask: "255.0.0.0" }), "127.255.255.255")
  })
  it("gives this machine's address on it", () => {
    assert.strictEqual(addressTowards(everywhere, "192.168.1.20", [vpn, home]), "192.168.1.9")
    assert.strictEqual(addressTowards(everywhere, "10.8.7.7", [vpn, home]), "10.8.0.2")
    assert.strictEqual(addressTowards(everywhere, "172.16.0.1", [vpn, home]), "10.8.0.2")
    assert.strictEqual(addressTowards("10.9.9.9", "172.16.0.1"), "10.9.9.9")
  })
})
